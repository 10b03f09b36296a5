package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.HttpSession;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** NetBox's REST API: pages, bulk writes and the token. Thread-safe. */
final class NetBoxApi implements AutoCloseable {
    static final int OBJECTS_MAX = 500_000;

    private static final int PAGE = 1000;
    private static final int BULK = 100;
    /** Gunicorn takes request lines of 4,094 bytes. */
    private static final int FILTER_BYTES_MAX = 2000;
    /** NetBox creates a repeated MAC address or VLAN twice, so no write is repeated before a look at what is there. */
    private static final HttpPatience PATIENCE = new HttpPatience(Duration.ofMinutes(2), 1, Duration.ZERO);

    private final NetBoxSettings settings;
    private final Access access;
    private final Fence fence;
    private final HttpSession http = new HttpSession(PATIENCE);

    private volatile String progress = "";

    NetBoxApi(NetBoxSettings settings, Access access, Fence fence) {
        this.fence = fence;
        this.settings = settings;
        this.access = access;
    }

    URI url() {
        return settings.url();
    }

    String tag() {
        return settings.tag();
    }

    /** What takes long at the moment, as a line for people; empty if nothing does. */
    String progress() {
        return progress;
    }

    void setProgress(String line) {
        progress = line;
    }

    boolean isTagged(JsonNode object) {
        return object.path("tags")
                .valueStream()
                .anyMatch(tag -> tag.path("slug").asText().equals(tag()));
    }

    static long id(JsonNode object) {
        return object.path("id").asLong();
    }

    /** Where an object of a collection is, below {@code /api/}. */
    static String place(String path, JsonNode object) {
        return path + id(object) + "/";
    }

    /** The objects for which a filter has one of these values, by ID. NetBox ignores a filter that it does not know: check the answer. */
    List<JsonNode> list(String path, String filter, Collection<?> values) throws BackendException {
        return list(path, filter, values, "");
    }

    /** The same, with more parameters from {@link #parameter}. */
    List<JsonNode> list(String path, String filter, Collection<?> values, String more) throws BackendException {
        Map<Long, JsonNode> found = new TreeMap<>();
        var query = new StringBuilder();
        for (Iterator<?> each = new LinkedHashSet<>(values).iterator(); each.hasNext(); ) {
            query.append(parameter(filter, each.next()));
            if (query.length() > FILTER_BYTES_MAX || !each.hasNext()) {
                pages(path, query + more).forEach(object -> found.put(id(object), object));
                query.setLength(0);
            }
        }
        return List.copyOf(found.values());
    }

    static String parameter(String name, Object value) {
        return "&" + name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    List<JsonNode> all(String path, String more) throws BackendException {
        return pages(path, more);
    }

    private List<JsonNode> pages(String path, String query) throws BackendException {
        List<JsonNode> objects = new ArrayList<>();
        for (long start = 0; objects.size() <= OBJECTS_MAX; start = id(objects.getLast()) + 1) {
            JsonNode page = send(
                            "GET",
                            path + "?start=" + start + "&limit=" + PAGE + "&exclude=config_context" + query,
                            null)
                    .orRefuse("reading " + path)
                    .json();
            if (!page.path("results").isArray()) {
                throw new BackendRefusedException(url() + " does not answer as NetBox does");
            }
            page.path("results").forEach(objects::add);
            if (page.path("results").isEmpty() || !page.path("next").isTextual()) {
                return objects;
            }
        }
        throw new BackendRefusedException(
                "NetBox has more than " + OBJECTS_MAX + " objects for one question to " + path);
    }

    /** One object of a bulk write, and what people call it. */
    record Write(String name, ObjectNode body) {}

    /** Sends the writes in requests of 100, each all or nothing, and returns the objects in their order. */
    List<JsonNode> write(String method, String path, List<Write> writes) throws BackendException {
        List<JsonNode> written = new ArrayList<>();
        int sent = 0;
        for (List<Write> part :
                writes.stream().gather(Gatherers.windowFixed(BULK)).toList()) {
            ArrayNode bodies = JsonNodeFactory.instance.arrayNode();
            part.forEach(write -> bodies.add(write.body()));
            Answer answer;
            progress = "writing " + path + ": " + sent + " of " + writes.size();
            try {
                answer = send(method, path, bodies);
            } finally {
                progress = "";
            }
            sent += part.size();
            if (!answer.isSuccess()) {
                throw refusal(answer, part);
            }
            if (answer.status() != 204) {
                answer.json().forEach(written::add);
            }
        }
        return written;
    }

    private static BackendRefusedException refusal(Answer answer, List<Write> writes) throws BackendException {
        JsonNode first = answer.status() == 400 && answer.reason().startsWith("{")
                ? answer.json().at("/errors/0")
                : MissingNode.getInstance();
        int index = first.has("id")
                ? writes.stream().map(write -> id(write.body())).toList().indexOf(id(first))
                : first.path("index").asInt(-1);
        if (index >= 0 && index < writes.size()) {
            return new BackendRefusedException(
                    "NetBox refuses " + writes.get(index).name() + ": " + first.path("errors"));
        }
        String name =
                writes.getFirst().name() + (writes.size() > 1 ? " or one of " + (writes.size() - 1) + " more" : "");
        return new BackendRefusedException(
                "NetBox refuses " + name + " with " + answer.status() + ": " + answer.reason());
    }

    Answer send(String method, String path, @Nullable JsonNode body) throws BackendException {
        access.requireHost(url());
        Credentials credentials = access.login(settings.credentials());
        if (!method.equals("GET")) {
            fence.check();
        }
        Answer answer = http.client(credentials)
                .send(method, URI.create(url() + "/api/" + path), body, Optional.of(authorization(credentials)));
        if (answer.status() == 401 || answer.status() == 403) {
            throw new BackendRefusedException(
                    BackendRefusedException.Cause.LOGIN,
                    "NetBox does not accept the token of the credentials " + settings.credentials() + " for " + method
                            + " " + path.replaceFirst("\\?.*", "") + ": " + answer.reason());
        }
        String version = answer.header("API-Version").orElse("");
        if (version.matches("[0-3]\\..*|4\\.[0-6]")) {
            throw new BackendRefusedException("this is NetBox " + version + "; the adapter needs 4.7 or later");
        }
        return answer;
    }

    /** Read for each request, so that a new token needs no restart. */
    private String authorization(Credentials credentials) throws BackendRefusedException {
        try {
            String token = credentials.require("token").token();
            return (token.startsWith("nbt_") ? "Bearer " : "Token ") + token;
        } catch (CredentialsException e) {
            throw new BackendRefusedException(e.getMessage());
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
