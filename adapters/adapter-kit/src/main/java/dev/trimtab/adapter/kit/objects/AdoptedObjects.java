package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The objects of one target that an earlier version of the adapter made, on their way into the ledger. Not thread-safe. */
final class AdoptedObjects {
    private final Map<ObjectKey, @Nullable ObjectNode> sent = new TreeMap<>();

    void add(ObjectKey key, @Nullable ObjectNode body) {
        sent.put(key, body);
    }

    /**
     * Writes them into the ledger as the adapter's own, with their content in doubt, so that each is sent once more.
     *
     * @param wanted the translation of the configuration that was accepted last
     */
    void save(TargetId target, Collection<SystemContent> wanted, Ledgers ledgers) {
        Map<ObjectKey, WantedObject> objects = new TreeMap<>();
        wanted.stream()
                .filter(part -> part.violations().isEmpty())
                .forEach(part -> part.objects().forEach(object -> objects.put(object.key(), object)));
        Ledger ledger = ledgers.of(target);
        sent.forEach((key, body) -> {
            var asSent = new WantedObject(
                    key, key.endpoint(), Path.ROOT, body == null ? JsonNodeFactory.instance.objectNode() : body);
            ledgers.recover(target, objects.getOrDefault(key, asSent), body != null || objects.containsKey(key));
            ledger.doubt(key);
        });
        ledger.save();
    }
}
