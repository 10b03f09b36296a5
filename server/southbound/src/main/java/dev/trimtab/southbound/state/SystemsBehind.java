package dev.trimtab.southbound.state;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.ReportListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the health of an adapter's systems from its reports in {@code /trimtab-adapter:systems}. Not thread-safe.
 *
 * <p>More than {@value #SYSTEMS_MAX} are not listed one by one.
 */
public final class SystemsBehind implements ReportListener {
    private static final String MODULE = "trimtab-adapter";
    static final Path SYSTEMS = Path.parse("/" + MODULE + ":systems");

    private static final Logger log = LoggerFactory.getLogger(SystemsBehind.class);
    private static final int SYSTEMS_MAX = 20_000;

    private final Map<String, ObjectNode> systems = new TreeMap<>();

    /** The decoded entries, cached so that an update of one system among thousands decodes only that one. */
    private final Map<String, SystemHealth> read = new HashMap<>();

    private final Consumer<List<SystemHealth>> listener;

    /** @param listener called with all of them after each change */
    SystemsBehind(Consumer<List<SystemHealth>> listener) {
        this.listener = listener;
    }

    /** Whether a backend with these modules is an adapter that reports its systems. */
    public static boolean areToldWith(List<Backend.Module> modules) {
        return modules.stream().anyMatch(module -> module.name().equals(MODULE));
    }

    @Override
    public void told(List<Path> gone, List<Reading> news) {
        gone.forEach(this::remove);
        news.forEach(this::add);
        listener.accept(systems.entrySet().stream()
                .map(system -> read.computeIfAbsent(system.getKey(), name -> SystemHealth.of(name, system.getValue())))
                .toList());
    }

    /** Marks the systems' health as unknown, so that none is in sync until the adapter reports again. */
    @Override
    public void ended(boolean refused) {
        listener.accept(systems.keySet().stream()
                .map(name -> new SystemHealth(
                        name,
                        SystemHealth.Status.WAITING,
                        Map.of("reason", "the adapter does not tell any more"),
                        List.of(),
                        List.of(),
                        "",
                        List.of()))
                .toList());
    }

    private void remove(Path path) {
        List<PathElement> elements = path.elements();
        String name = elements.size() < 2 ? null : elements.get(1).keys().get("name");
        read.remove(name);
        if (name == null || name.equals(PathElement.ANY)) {
            read.clear();
            systems.clear();
        } else if (elements.size() == 2) {
            systems.remove(name);
        } else if (systems.containsKey(name) && isAlarm(elements.get(2))) {
            boolean isWhole =
                    elements.size() == 3 || plain(elements.get(3).name()).equals("name");
            ObjectNode alarm = alarm(name, elements.get(2));
            if (isWhole) {
                leaves(name).withArrayProperty(SystemHealth.ALARM).removeIf(alarm::equals);
            } else {
                alarm.remove(plain(elements.get(3).name()));
            }
        } else if (systems.containsKey(name)) {
            systems.get(name).remove(plain(elements.get(2).name()));
        }
    }

    private void add(Reading reading) {
        List<PathElement> elements = reading.path().elements();
        String name = elements.size() < 2 ? null : elements.get(1).keys().get("name");
        if (name == null) {
            JsonNode json = json(reading.value());
            JsonNode list = elements.isEmpty() ? member(json, "systems") : json;
            (list.isArray() ? list : member(list, "system"))
                    .forEach(entry -> put(member(entry, "name").asText(), entry));
        } else if (elements.size() == 2) {
            put(name, json(reading.value()));
        } else if (isAlarm(elements.get(2))) {
            ObjectNode alarm = alarm(name, elements.get(2));
            if (elements.size() == 3) {
                json(reading.value()).forEachEntry((leaf, value) -> alarm.set(plain(leaf), value));
            } else {
                alarm.set(plain(elements.get(3).name()), json(reading.value()));
            }
        } else {
            leaves(name).set(plain(elements.get(2).name()), json(reading.value()));
        }
    }

    private static boolean isAlarm(PathElement element) {
        return plain(element.name()).equals(SystemHealth.ALARM)
                && element.keys().containsKey("name");
    }

    /** Returns one alarm of a system, and makes it if it is new. */
    private ObjectNode alarm(String system, PathElement entry) {
        String name = entry.keys().getOrDefault("name", "");
        ObjectNode leaves = leaves(system);
        ArrayNode list =
                leaves.get(SystemHealth.ALARM) instanceof ArrayNode known ? known : leaves.putArray(SystemHealth.ALARM);
        return list.valueStream()
                .filter(one -> one.isObject() && member(one, "name").asText().equals(name))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> (list.size() < SystemHealth.ALARMS_MAX ? list.addObject() : JSON.createObjectNode())
                        .put("name", name));
    }

    private void put(String name, JsonNode entry) {
        ObjectNode leaves = leaves(name).removeAll();
        entry.properties().forEach(leaf -> leaves.set(plain(leaf.getKey()), leaf.getValue()));
    }

    private ObjectNode leaves(String name) {
        read.remove(name);
        return systems.size() < SYSTEMS_MAX || systems.containsKey(name)
                ? systems.computeIfAbsent(name, _ -> JSON.createObjectNode())
                : JSON.createObjectNode();
    }

    private static JsonNode json(Value value) {
        if (value instanceof Value.Text(String text)) {
            return TextNode.valueOf(text);
        }
        if (value instanceof Value.Sequence(List<Value> elements)) {
            return JSON.createArrayNode()
                    .addAll(elements.stream().map(SystemsBehind::json).toList());
        }
        if (value instanceof Value.Json(byte[] text, boolean _)) {
            try {
                return JSON.readTree(new String(text, java.nio.charset.StandardCharsets.UTF_8));
            } catch (JsonProcessingException e) {
                log.atDebug().setCause(e).log("an adapter tells something that is no JSON");
            }
        }
        return JSON.missingNode();
    }

    static JsonNode member(JsonNode object, String name) {
        JsonNode plain = object.path(name);
        return plain.isMissingNode() ? object.path(MODULE + ":" + name) : plain;
    }

    private static String plain(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
