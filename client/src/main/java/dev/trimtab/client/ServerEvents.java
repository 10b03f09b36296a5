package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows what happens on the server. */
public final class ServerEvents {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** Four times as long as the server takes to say that it is alive. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    private final ApiClient api;
    private final Duration silenceMax;
    private String lastId = "";

    public ServerEvents(ApiClient api) {
        this(api, SILENCE_MAX);
    }

    /** @param silenceMax after which a connection that brings nothing is taken for broken */
    ServerEvents(ApiClient api, Duration silenceMax) {
        this.api = api;
        this.silenceMax = silenceMax;
    }

    /** Continues after an earlier {@link #position}: every transaction since then comes first. */
    public ServerEvents after(String position) {
        lastId = position;
        return this;
    }

    /** How far it has read, including the event that the reader is being given; empty before the first. */
    public String position() {
        return lastId;
    }

    /**
     * Reads events until the server refuses it, such as when the token has expired, or the reader has had enough. A connection that breaks
     * is made again, and no transaction is missed by it.
     *
     * @param reader takes the name and the data of each event, and says whether it wants more
     * @param lost called with the reason when the connection has broken
     * @throws RefusedException when the caller may not, or no longer
     * @throws NoAnswerException when the first connection fails
     */
    public void follow(BiPredicate<String, JsonNode> reader, Consumer<String> lost) {
        boolean goesOn = read(reader);
        while (goesOn && !Thread.currentThread().isInterrupted()) {
            lost.accept("the stream of events has ended; connecting again");
            pause();
            try {
                goesOn = read(reader);
            } catch (NoAnswerException e) {
                lost.accept(String.valueOf(e.getMessage()));
            } catch (RefusedException e) {
                if (!e.problem().undecided()) {
                    throw e;
                }
                lost.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Reads one connection to its end, and says whether the reader wants more. */
    private boolean read(BiPredicate<String, JsonNode> reader) {
        ApiRequest request = ApiRequest.get("/api/v1/events").header("Accept", "text/event-stream");
        try (InputStream stream = api.open(lastId.isEmpty() ? request : request.header("Last-Event-ID", lastId))) {
            var lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
            String name = "";
            String id = lastId;
            String data = "";
            for (String line = line(lines); line != null; line = line(lines)) {
                if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("event: ")) {
                    name = line.substring(7);
                } else if (line.startsWith("data: ")) {
                    data = line.substring(6);
                } else if (line.isEmpty()) {
                    lastId = id;
                    if (!data.isEmpty() && !reader.test(name, Json.parse(data))) {
                        return false;
                    }
                    data = "";
                }
            }
        } catch (IOException _) {
            // It ended in the middle of something, which comes again.
        }
        return true;
    }

    /** The next line, which a thread of its own waits for: the stream knows no limit of time. Null at the end. */
    private @Nullable String line(BufferedReader lines) throws IOException {
        var line = new FutureTask<>(lines::readLine);
        Thread.ofVirtual().start(line);
        try {
            return line.get(silenceMax.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the stream is broken", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the stream is not needed any more", e);
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
