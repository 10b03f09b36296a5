package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Splits the writes of a change into batches. Cards that lose their service come first. Used once. */
final class BatchOrder {
    private final ClientContext context;
    private final Map<ObjectKey, JsonNode> wanted = new HashMap<>();
    private final Set<ObjectKey> left = new LinkedHashSet<>();
    /** The cards that have or get each fixed address. They are written together, since they may swap it. */
    private final Map<String, List<ObjectKey>> holders = new HashMap<>();

    BatchOrder(ClientContext context, List<WantedObject> puts, List<ObjectKey> deletes) {
        this.context = context;
        puts.forEach(object -> wanted.put(object.key(), object.body()));
        Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                .sorted(Comparator.comparing(this::urgency))
                .forEach(left::add);
        left.forEach(key -> addresses(key)
                .forEach(address ->
                        holders.computeIfAbsent(address, _ -> new ArrayList<>()).add(key)));
    }

    private enum Urgency {
        CONNECT,
        SUSPEND,
        DELETE,
        CHANGE,
        DISCONNECT
    }

    private Urgency urgency(ObjectKey key) {
        JsonNode body = wanted.get(key);
        if (key.kind().equals(Core.CONNECTION)) {
            return body == null ? Urgency.DISCONNECT : Urgency.CONNECT;
        }
        if (body == null) {
            return Urgency.DELETE;
        }
        return body.has("suspended")
                        && context.accepted(key)
                                .filter(was -> was.has("suspended"))
                                .isEmpty()
                ? Urgency.SUSPEND
                : Urgency.CHANGE;
    }

    private Stream<String> addresses(ObjectKey key) {
        return Stream.concat(Stream.ofNullable(wanted.get(key)), context.accepted(key).stream())
                .flatMap(body -> body.findValuesAsText("address").stream());
    }

    List<List<ObjectKey>> split(int size) {
        List<List<ObjectKey>> batches = new ArrayList<>();
        while (!left.isEmpty()) {
            List<ObjectKey> batch = new ArrayList<>(left.stream().limit(size).toList());
            batch.forEach(left::remove);
            for (int i = 0; i < batch.size(); i++) {
                addresses(batch.get(i))
                        .flatMap(address -> holders.getOrDefault(address, List.of()).stream())
                        .filter(left::remove)
                        .forEach(batch::add);
            }
            batches.add(batch);
        }
        return batches;
    }
}
