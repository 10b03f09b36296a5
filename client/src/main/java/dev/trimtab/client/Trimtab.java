package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a control app needs: read settings and measurements, commit a change, follow what happens. Thread-safe.
 *
 * <p>A call goes on at another node when one fails, for up to 30 seconds, and a change is made once however often it is sent. After
 * that it throws {@link NoAnswerException}. What the server refuses as a mistake is a {@link RefusedException}.
 */
public final class Trimtab implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration ROLLOUT_POLL = Duration.ofMillis(500);
    private static final long WAIT_SECONDS_MAX = 300;

    private final ApiClient api;

    /**
     * Something that happened; the REST reference lists the kinds.
     *
     * @param position for {@link #watch(String, Predicate)}, to resume after this event
     */
    public record Event(String kind, JsonNode data, String position) {}

    /** @param token of a service account */
    public Trimtab(List<URI> nodes, String token, TlsFiles tls) {
        this.api = new ApiClient(nodes, token, tls, PATIENCE);
    }

    /** From {@code TRIMTAB_SERVER} (URLs with commas between them), {@code TRIMTAB_TOKEN} and, optionally, {@code TRIMTAB_CA_FILE}. */
    public static Trimtab fromEnvironment() {
        String servers = System.getenv("TRIMTAB_SERVER");
        String token = System.getenv("TRIMTAB_TOKEN");
        String authorities = System.getenv("TRIMTAB_CA_FILE");
        if (servers == null || token == null) {
            throw new WrongInputException("set TRIMTAB_SERVER and TRIMTAB_TOKEN");
        }
        return new Trimtab(
                Stream.of(servers.split(","))
                        .map(String::strip)
                        .map(URI::create)
                        .toList(),
                token,
                authorities == null ? TlsFiles.NONE : new TlsFiles(Path.of(authorities), null, null));
    }

    /** A node with its settings and measurements, all of one revision. A node that does not exist is refused with 404. */
    public Snapshot read(String target, String path) {
        return read(target, path, data(target, path));
    }

    /** The settings of a node as they were at a revision, such as that of an earlier read. */
    public Snapshot read(String target, String path, long revision) {
        return read(target, path, data(target, path).query("revision", Long.toString(revision)));
    }

    private Snapshot read(String target, String path, ApiRequest request) {
        Answer answer = api.send(request);
        long revision = answer.headers()
                .firstValueAsLong("Trimtab-Revision")
                .orElseThrow(() -> new NoAnswerException("the server is too old to name the revision of a read"));
        return new Snapshot(target, revision, path, answer.body());
    }

    private static ApiRequest data(String target, String path) {
        return ApiRequest.get(url(target) + "/data").query("path", path);
    }

    private static String url(String target) {
        return "/api/v1/targets/" + ApiRequest.encode(target);
    }

    /** The dials at and below a path, each with {@code path}, {@code value}, {@code age} in seconds and {@code status}. */
    public JsonNode dials(String target, String path) {
        return api.send(ApiRequest.get(url(target) + "/dials").query("path", path))
                .body()
                .path("dials");
    }

    /** Makes a change, and returns when it is durable. With {@link Change#undoIfRefused}, the server's default wait applies. */
    public Outcome commit(Change change) {
        return send(
                change,
                change.request().longerBy(Duration.ofSeconds(change.waitsForBackends() ? WAIT_SECONDS_MAX : 0)));
    }

    /** Makes a change, and returns when the backends have answered or the time is over. */
    public Outcome commit(Change change, Duration wait) {
        long seconds = Math.clamp(wait.toSeconds(), 1, WAIT_SECONDS_MAX);
        return send(change, change.request().header("Prefer", "wait=" + seconds).longerBy(wait));
    }

    /** What the model and the guard rails say to a change. Nothing is changed. */
    public Outcome dryRun(Change change) {
        return send(change, change.request().query("dry-run", "true"));
    }

    private Outcome send(Change change, ApiRequest request) {
        try {
            return Outcome.of(
                    change.isEmpty() ? Json.object() : api.send(request).body());
        } catch (RefusedException e) {
            return Outcome.of(e);
        }
    }

    /** Waits until the backends have answered to a transaction, or the time is over. */
    public Outcome awaitApplied(long transaction, Duration wait) throws InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        while (true) {
            Outcome outcome = Outcome.of(api.send(ApiRequest.get("/api/v1/transactions/" + transaction))
                    .body());
            if (!outcome.isPending() || System.nanoTime() - deadline >= 0) {
                return outcome;
            }
            Thread.sleep(POLL);
        }
    }

    /**
     * Waits until the rollout of a change has ended or failed, or the time is over. The rollout goes on without the client.
     *
     * @param rollout from {@link Outcome#rollout}. It is empty if the change has started none, and that is a {@link WrongInputException}
     */
    public Verdict awaitVerdict(String rollout, Duration wait) throws InterruptedException {
        if (rollout.isEmpty()) {
            throw new WrongInputException("the change has started no rollout; look at the status of its outcome");
        }
        long deadline = System.nanoTime() + wait.toNanos();
        ApiRequest request = ApiRequest.get("/api/v1/rollouts/" + ApiRequest.encode(rollout));
        while (true) {
            Verdict verdict = Verdict.of(api.send(request).body());
            if (verdict.status() != Verdict.Status.PENDING || System.nanoTime() - deadline >= 0) {
                return verdict;
            }
            Thread.sleep(ROLLOUT_POLL);
        }
    }

    /** Gives the listener the present state and then every event, until it returns false or the thread is interrupted. */
    public void watch(Predicate<Event> listener) {
        watch("", listener);
    }

    /** The same, with every transaction after an earlier position. A broken connection is resumed in the same way. */
    public void watch(String position, Predicate<Event> listener) {
        var events = new ServerEvents(api).after(position);
        events.follow((kind, data) -> listener.test(new Event(kind, data, events.position())), _ -> {});
    }

    @Override
    public void close() {
        api.close();
    }
}
