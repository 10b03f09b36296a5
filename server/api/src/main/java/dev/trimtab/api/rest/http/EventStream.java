package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes server-sent events; waits while the client takes no more. Source: the HTML standard, section 9.2. Not thread-safe. */
public final class EventStream {
    public static final String TYPE = "text/event-stream";

    private final OutputStream out;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();

    private EventStream(OutputStream out) {
        this.out = out;
    }

    /** Sends the head of the answer. */
    public static EventStream begin(Context ctx) throws IOException {
        ctx.contentType(TYPE).header("Cache-Control", "no-store").header("X-Accel-Buffering", "no");
        ctx.res().flushBuffer();
        return new EventStream(ctx.res().getOutputStream());
    }

    public void add(String event, JsonNode data) {
        text("event: " + event + "\ndata: ");
        waiting.writeBytes(Json.bytes(data));
        text("\n\n");
    }

    /** Says which transaction a client knows then that got what is added next; alone it is no event. */
    public void position(long transaction) {
        text("id: " + transaction + "\n");
    }

    /** Shows that the stream is alive. */
    public void heartbeat(long transaction) {
        position(transaction);
        text("\n");
    }

    private void text(String text) {
        waiting.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends what was added. */
    public void flush() throws IOException {
        waiting.writeTo(out);
        waiting.reset();
        out.flush();
    }
}
