package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import java.net.ConnectException;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A system of named records with one number each, with its client and translation. It fails on demand. */
final class Registry implements SystemClient, Translation {
    static final URI ADDRESS = URI.create("http://registry");
    private static final ObjectKind RECORD = new ObjectKind(1, "record", true);

    final SortedMap<String, Integer> records = new TreeMap<>();

    /** Whether it refuses to write the record {@code a}. */
    boolean refuses;

    boolean failsReads;

    /** Whether reads get no answer at all. */
    boolean isAway;

    /** Whether the next write is carried out, and not answered. */
    boolean losesAnswer;

    static Configuration configuration(Map<String, Integer> values) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        values.forEach((name, value) ->
                root.withArrayProperty("r:record").addObject().put("name", name).put("value", value));
        return new Configuration(root);
    }

    private static ObjectNode body(int value) {
        return JsonNodeFactory.instance.objectNode().put("value", value);
    }

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.list("r:record", "name");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode part, Wanted wanted) throws UntranslatableException {
        var key = new ObjectKey(RECORD, ADDRESS, part.key("name"));
        wanted.add(new WantedObject(key, ADDRESS, part.path(), body(part.number("value"))));
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(RECORD);
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return false;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        admit(object.key());
        records.put(object.key().name(), object.body().path("value").asInt());
        answer();
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        records.remove(key.name());
        answer();
    }

    private void admit(ObjectKey key) throws BackendRefusedException {
        if (refuses && key.name().equals("a")) {
            throw new BackendRefusedException("the record is locked");
        }
    }

    private void answer() throws BackendUnavailableException {
        if (losesAnswer) {
            losesAnswer = false;
            throw new BackendUnavailableException("the answer is lost");
        }
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        if (isAway) {
            throw new BackendUnavailableException("no answer", new ConnectException());
        }
        if (failsReads) {
            throw new BackendUnavailableException("the read has failed");
        }
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : keys) {
            Integer value = records.get(key.name());
            if (value != null) {
                held.put(key, body(value));
            }
        }
        return held;
    }

    @Override
    public void close() {}
}
