package dev.trimtab.api.rest.data;

import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.apigen.Resource;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.queries.list.KeyOrder;
import java.util.List;
import java.util.Optional;

/** A read of one node of one target, after its backends have been asked for the state that the read needs. */
record NodeRead(ModelRequest request, JsonWriter.Options options, FetchedState fetched) {
    /** The value of a list for which {@link #match} is empty. */
    static final String NO_ENTRIES = "[]";

    private static final int DEPTH_MAX = 65_535;

    /** Reads the query parameters {@code content}, {@code defaults}, {@code depth} and {@code ordered}. */
    static JsonWriter.Options options(Query query, Media media, boolean mayShowDefaults) {
        int depth = (int) query.number("depth", 0, DEPTH_MAX, 0);
        return new JsonWriter.Options(
                        media.strict(), query.truth("defaults", true) && mayShowDefaults, content(query), depth)
                .withAnnotations()
                .orderedBy(query.truth("ordered", false) ? KeyOrder::new : null);
    }

    private static Content content(Query query) {
        String text = query.text("content");
        return switch (text == null ? "all" : text) {
            case "all" -> Content.ALL;
            case "config" -> Content.CONFIG;
            case "state" -> Content.STATE;
            default -> throw Json.malformed("content is '" + text + "', not config, state or all");
        };
    }

    /** @param shown the paths whose state the answer needs */
    static NodeRead of(ReadService reads, ModelRequest request, JsonWriter.Options options, List<Path> shown) {
        FetchedState fetched = reads.fetch(request.visible(), shown, options.content(), options.depth());
        return new NodeRead(request.with(reads.with(request.visible(), fetched)), options, fetched);
    }

    /** The node; empty for a list that could have entries and has none. */
    Optional<Match> match() {
        VisibleTarget visible = request.visible();
        List<Match> matches = visible.find(request.path(), options.content(), options.defaults());
        if (!matches.isEmpty()) {
            return Optional.of(matches.getFirst());
        }
        if (request.place().kind() == Resource.Kind.LIST
                && entryAboveExists()
                && !fetched.hides(visible, request.path(), options.content())) {
            return Optional.empty();
        }
        throw fetched.nothingAt(visible, request.path(), options.content());
    }

    /** A list without entries is there when the entry it belongs to is, or when it belongs to the target itself. */
    private boolean entryAboveExists() {
        Path above = request.path().parent();
        while (!above.isRoot() && above.elements().getLast().keys().isEmpty()) {
            above = above.parent();
        }
        return request.visible().visibility().visible(request.path())
                && (above.isRoot()
                        || !request.visible()
                                .find(above, options.content(), false)
                                .isEmpty());
    }

    Optional<String> hiddenEntriesWarning() {
        return request.visible().hasHiddenEntries(request.instance())
                ? Optional.of("entries whose keys are secrets that you may not see are left out; a replace keeps them")
                : Optional.empty();
    }
}
