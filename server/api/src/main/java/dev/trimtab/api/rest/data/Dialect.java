package dev.trimtab.api.rest.data;

import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Match;
import io.javalin.http.Context;
import java.io.IOException;

/** What an earlier API for the same models does differently at the URLs of their nodes. Thread-safe. */
public interface Dialect {
    /** Only what the model says. */
    Dialect NONE = new Dialect() {};

    /** The body of a write, as the model has it. */
    default byte[] body(Context ctx, ModelRequest request, byte[] sent) {
        return sent;
    }

    /** Writes the answer to a read. */
    default void write(Context ctx, VisibleTarget visible, Match match, JsonWriter.Options options) throws IOException {
        visible.json(match, options, ctx.outputStream());
    }

    /** The handler of GET at the URLs of models, given the one for their nodes. */
    default ForPrincipal get(ForPrincipal ofNodes) {
        return ofNodes;
    }
}
