package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.CacheFile;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Logger log = LoggerFactory.getLogger(Subscribers.class);

    /** Those that the model has a place for; a webconsole takes others too. */
    private static final Pattern IMSI = Pattern.compile("[0-9]{14,15}");

    static final String FILE = "subscribers.json";

    static final String SERVED = "served";

    static final String REASON = "reason";

    /** The session that the address is of, so that it is asked for once; empty if the address is of none that exists. */
    static final String SESSION = "session";

    private final JsonHttp http;
    private final Clock clock;
    private final CacheFile file;
    private final ObjectNode reports;

    private Subscribers(JsonHttp http, Clock clock, CacheFile file, ObjectNode reports) {
        this.http = http;
        this.clock = clock;
        this.file = file;
        this.reports = reports;
    }

    static Subscribers open(CacheFile file, JsonHttp http, Clock clock) throws IOException {
        Optional<byte[]> written = file.read();
        ObjectNode reports =
                written.isPresent() ? (ObjectNode) JSON.readTree(written.get()) : JsonNodeFactory.instance.objectNode();
        return new Subscribers(http, clock, file, reports);
    }

    /**
     * The IMSIs of the subscribers who are in no network: the core knows their SIM keys, but learned them after their group. None, when
     * the core does not tell.
     */
    Set<String> unserved(URI core) throws BackendException {
        Set<String> unserved = new HashSet<>();
        Set<String> served = new HashSet<>();
        for (JsonNode subscriber : list(core)) {
            (subscriber.path("plmnID").asText().isEmpty() ? unserved : served).add(imsi(subscriber.path("ueId")));
        }
        unserved.removeAll(served);
        return unserved;
    }

    private JsonNode list(URI core) throws BackendException {
        Answer answer = http.send("GET", api(core, "subscriber"), null);
        return answer.isSuccess() ? answer.json() : JsonNodeFactory.instance.arrayNode();
    }

    /** A core that does not answer still has its subscribers, but nobody knows who of them is connected. */
    JsonNode report(URI core) {
        try {
            return ask(core);
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("core does not report");
            JsonNode last = before(core).deepCopy();
            last.forEach(subscriber ->
                    ((ObjectNode) subscriber).put(REASON, e.reason()).remove("connected"));
            return last;
        }
    }

    private JsonNode ask(URI core) throws BackendException {
        Set<String> known = new HashSet<>();
        Set<String> served = new HashSet<>();
        for (JsonNode subscriber : list(core)) {
            String imsi = imsi(subscriber.path("ueId"));
            known.add(imsi);
            if (!subscriber.path("plmnID").asText().isEmpty()) {
                served.add(imsi);
            }
        }
        Registered registered = registered(core);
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
        keep(core, now);
        return now;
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
            URI uri = api(core, "registered-ue-context");
            Map<String, JsonNode> contexts = new HashMap<>();
            http.send("GET", uri, null)
                    .orRefuse(uri.toString())
                    .json()
                    .forEach(context -> contexts.put(imsi(context.path("Supi")), context));
            return new Registered(contexts, "");
        } catch (BackendException e) {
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
                Answer answer = http.send("GET", api(core, "ue-pdu-session-info/" + session), null);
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

    private static String imsi(JsonNode id) {
        return id.asText().replaceFirst("^imsi-", "");
    }

    private static URI api(URI core, String call) {
        return URI.create(core.toString().replaceFirst("/config$", "") + "/api/" + call);
    }
}
