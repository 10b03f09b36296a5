package dev.trimtab.adapter.sdcore;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.CacheFile;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.connections.AgeLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What each core says of its subscribers, and since when. The times are on the disk: a restarted adapter does not take everybody for new.
 * Thread-safe.
 *
 * <p>A core's report is an object with a member for each IMSI: {@code first-seen}; {@code connected}, {@code Yes}, {@code Idle} or
 * {@code No}; {@code ip-address} with its {@code session}; {@code last-connected}, when the device connected or left last; and
 * {@code served}, whether a group of some enterprise has the subscriber; and a {@code reason} where the core does not tell all of this.
 */
final class Subscribers {
    private static final Logger log = LoggerFactory.getLogger(Subscribers.class);

    /** Matches the IMSIs that the model can hold. A webconsole takes others too. */
    private static final Pattern IMSI = Pattern.compile("[0-9]{14,15}");

    static final String FILE = "subscribers.json";

    static final String SERVED = "served";

    static final String REASON = "reason";

    /** The core neither lists the subscriber nor has it registered. The member only keeps what is known of the past. */
    static final String ABSENT = "absent";

    /** This member is true if some target has keys for the subscriber, and false if the adapter has just deleted them. */
    static final String CONFIGURED = "configured";

    static final String OTHER_KEYS = "other-keys";

    /** The member that stands for everybody whom the core does not name. It has a reason if they may have sessions. */
    static final String OTHERS = "others";
    /** Tells the subscriber's present session from its other ones. */
    static final String SESSION_HASH = "session-hash";
    /** The session has other settings than a new one would get. */
    static final String OUTDATED = "outdated";

    /** The core did not answer this time. */
    static final String STALE = "stale";

    /** How long the last connection of a subscriber is remembered whom the core does not list any more. */
    private static final Duration REMEMBERED = Duration.ofDays(90);

    /** The session that the address is of, so that it is asked for once; empty if the address is of none that exists. */
    static final String SESSION = "session";

    private final JsonHttp http;
    private final Listings listings;
    private final Clock clock;
    private final AgeLimit age;
    private final CacheFile file;
    private final ObjectNode reports;

    private Subscribers(JsonHttp http, Listings listings, Clock clock, CacheFile file, ObjectNode reports) {
        this.http = http;
        this.listings = listings;
        this.clock = clock;
        this.age = new AgeLimit(clock);
        this.file = file;
        this.reports = reports;
    }

    static Subscribers open(CacheFile file, JsonHttp http, Listings listings, Clock clock) throws IOException {
        Optional<byte[]> written = file.read();
        ObjectNode reports =
                written.isPresent() ? (ObjectNode) JSON.readTree(written.get()) : JsonNodeFactory.instance.objectNode();
        return new Subscribers(http, listings, clock, file, reports);
    }

    /**
     * The IMSIs of the subscribers who are in no network: the core knows their SIM keys, but learned them after their group. None, when
     * the core does not tell.
     */
    Set<String> unserved(URI core) throws BackendException {
        Listings.Listing listing = listings.of(core);
        Set<String> unserved = new HashSet<>(listing.all());
        unserved.removeAll(listing.served());
        return unserved;
    }

    /** The member of a report for a subscriber, who is added as absent if there is none. */
    static ObjectNode entry(ObjectNode report, String imsi) {
        return report.get(imsi) instanceof ObjectNode known
                ? known
                : report.putObject(imsi).put(ABSENT, true);
    }

    /** Whether a report says of everybody whether they are served and connected. */
    static boolean isComplete(JsonNode report) {
        return report.has(OTHERS) && !report.path(OTHERS).has(REASON);
    }

    /** The hashes of the present sessions, by IMSI. A core that did not tell them last time is not asked, so that no change waits for it. */
    Map<String, String> sessions(URI core) {
        Map<String, String> sessions = new HashMap<>();
        if (!before(core).path(OTHERS).has(REASON)) {
            registered(core).contexts().forEach((imsi, context) -> {
                if (!session(context).isEmpty()) {
                    sessions.put(imsi, SessionSettings.hash(session(context)));
                }
            });
        }
        return sessions;
    }

    /** A core that does not answer still has its subscribers, but nobody knows who of them is connected. */
    JsonNode report(URI core, Consumer<ObjectNode> annotate) {
        try {
            return ask(core, annotate);
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("core does not report");
            JsonNode last = before(core).deepCopy();
            last.forEach(subscriber -> ((ObjectNode) subscriber)
                    .put(REASON, e.reason())
                    .put(STALE, true)
                    .remove(List.of("connected", OUTDATED)));
            return last;
        }
    }

    private JsonNode ask(URI core, Consumer<ObjectNode> annotate) throws BackendException {
        Registered registered = registered(core);
        Listings.Listing listing = listings.of(core);
        Set<String> known = new HashSet<>(listing.all());
        Set<String> served = listing.served();
        known.addAll(registered.contexts().keySet());
        JsonNode before = before(core);
        ObjectNode now = JsonNodeFactory.instance.objectNode();
        var sessions = new Sessions(core);
        for (String imsi : known) {
            if (!isImsi(imsi) && !before.has(imsi)) {
                log.atWarn()
                        .addKeyValue("core", core)
                        .addKeyValue("imsi", imsi)
                        .log("subscriber left out of the reports: an IMSI has 14 or 15 digits");
            }
            now.set(
                    imsi,
                    subscriber(sessions, before.path(imsi), registered, imsi).put(SERVED, served.contains(imsi)));
        }
        Instant limit = age.of(
                REMEMBERED,
                () -> before.findValuesAsText("last-connected").stream().map(Instant::parse));
        before.forEachEntry((imsi, was) -> remember(now, imsi, was, registered, limit));
        now.forEachEntry((imsi, subscriber) -> Enterprises.keep(before.path(imsi), (ObjectNode) subscriber));
        ObjectNode others = entry(now, OTHERS);
        if (!registered.problem().isEmpty() || !listing.isTold()) {
            others.put(REASON, registered.problem());
        }
        annotate.accept(now);
        keep(core, now);
        return now;
    }

    /** A subscriber who loses service leaves the core's list. */
    private void remember(ObjectNode now, String imsi, JsonNode was, Registered registered, Instant limit) {
        if (now.has(imsi) || !was.has("last-connected")) {
            return;
        }
        Instant last = was.path("connected").asText("No").equals("No")
                ? Instant.parse(was.path("last-connected").asText())
                : clock.instant().truncatedTo(ChronoUnit.SECONDS);
        if (last.isAfter(limit)) {
            ObjectNode absent = entry(now, imsi).put("last-connected", last.toString());
            if (!registered.problem().isEmpty()) {
                absent.put(REASON, registered.problem());
            }
        }
    }

    private ObjectNode subscriber(Sessions sessions, JsonNode before, Registered registered, String imsi) {
        String time = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode now = JsonNodeFactory.instance
                .objectNode()
                .put("first-seen", before.path("first-seen").asText(time));
        if (!registered.problem().isEmpty()) {
            return now.put(REASON, registered.problem());
        }
        Optional<JsonNode> context = Optional.ofNullable(registered.contexts().get(imsi));
        String connected = context.map(Subscribers::connected).orElse("No");
        now.put("connected", connected);
        String session = context.map(Subscribers::session).orElse("");
        if (!session.isEmpty()) {
            now.put(SESSION_HASH, SessionSettings.hash(session));
        }
        Optional<String> address =
                session.isEmpty() || session.equals(before.path(SESSION).asText())
                        ? text(before, "ip-address")
                        : sessions.address(session);
        address.ifPresent(last -> now.put("ip-address", last));
        now.put(SESSION, address.isPresent() ? session : "");
        if (address.isEmpty() && !session.isEmpty()) {
            now.put(REASON, sessions.problem);
        }
        boolean isSame = connected.equals(before.path("connected").asText("No"));
        Optional<String> last = isSame ? text(before, "last-connected") : Optional.of(time);
        last.ifPresent(moment -> now.put("last-connected", moment));
        return now;
    }

    private static Optional<String> text(JsonNode node, String leaf) {
        return node.has(leaf) ? Optional.of(node.path(leaf).asText()) : Optional.empty();
    }

    private static String connected(JsonNode context) {
        return context.path("CmState").asText().equals("CONNECTED") ? "Yes" : "Idle";
    }

    /**
     * Who is registered.
     *
     * @param contexts by IMSI
     * @param problem why the core does not tell; empty if it does
     */
    private record Registered(Map<String, JsonNode> contexts, String problem) {}

    private Registered registered(URI core) {
        try {
            URI uri = SubscriberApi.uri(core, "registered-ue-context");
            Map<String, JsonNode> contexts = new HashMap<>();
            http.send("GET", uri, null)
                    .orRefuse(uri.toString())
                    .json()
                    .forEach(context -> contexts.put(imsi(context.path("Supi")), context));
            return new Registered(contexts, "");
        } catch (BackendException e) {
            if (e instanceof BackendUnavailableException unavailable && unavailable.isSilence()) {
                listings.expire(core); // an old list would hide that the whole core is down
            }
            return new Registered(
                    Map.of(),
                    problem(
                            "who is connected",
                            e,
                            "The webconsole has to reach the AMF: set the AMF's registerIPv4 to an address, not a name."));
        }
    }

    /** @param help for a webconsole that answers, but cannot ask the network function */
    private static String problem(String question, BackendException e, String help) {
        boolean isPassedOn = e instanceof BackendUnavailableException unavailable && !unavailable.isSilence();
        return "The core does not say " + question + ": " + e.reason() + (isPassedOn ? ". " + help : "");
    }

    private static String session(JsonNode context) {
        return context.at("/PduSessions/0/SmContextRef").asText();
    }

    /** The sessions of a core, for one report: after a silence, the others are not asked for, which could take hours. */
    private final class Sessions {
        private final URI core;
        private boolean isSilent;

        /** Why the last address was not found. */
        private String problem = "";

        Sessions(URI core) {
            this.core = core;
        }

        /** The address of a session; empty if the core cannot look it up. */
        Optional<String> address(String session) {
            if (isSilent) {
                return Optional.empty();
            }
            try {
                Answer answer = http.send("GET", SubscriberApi.uri(core, "ue-pdu-session-info/" + session), null);
                problem = "The core names no address for the device's session.";
                return text(answer.orRefuse("the question").json(), "PDUAddress");
            } catch (BackendException e) {
                problem = problem(
                        "which address the device has", e, "The webconsole finds only an SMF that announces nsmf-oam.");
                isSilent = e instanceof BackendUnavailableException unavailable && unavailable.isSilence();
                return Optional.empty();
            }
        }
    }

    private synchronized JsonNode before(URI core) {
        return reports.path(core.toString());
    }

    private synchronized void keep(URI core, ObjectNode now) {
        if (now.equals(reports.replace(core.toString(), now))) {
            return;
        }
        try {
            file.write(JSON.writeValueAsBytes(reports));
        } catch (IOException e) {
            throw new UncheckedIOException("what is known of the subscribers cannot be written", e);
        }
    }

    static boolean isImsi(String id) {
        return IMSI.matcher(id).matches();
    }

    static String imsi(JsonNode id) {
        return id.asText().replaceFirst("^imsi-", "");
    }
}
