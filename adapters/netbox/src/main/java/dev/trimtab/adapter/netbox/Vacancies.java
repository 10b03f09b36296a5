package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * NetBox checks each write by itself. So an object first gives up what another gets in the same change: rack units, an asset tag, an
 * address, a prefix or a port. Used once.
 */
final class Vacancies {
    private static final List<String> ENDS = List.of("a_terminations", "b_terminations");

    private final ClientContext context;
    private final List<WantedObject> puts;
    private final Map<ObjectKey, JsonNode> accepted;
    private final Map<ObjectKey, JsonNode> present;
    private final List<Vacancy> vacancies = new ArrayList<>();

    /** The fields that an object gets for a moment. */
    record Vacancy(Kind kind, JsonNode object, ObjectNode fields) {}

    /** The values of {@code accepted} and {@code present} are changed to what NetBox has once the vacancies are written. */
    Vacancies(
            ClientContext context,
            List<WantedObject> puts,
            Map<ObjectKey, JsonNode> accepted,
            Map<ObjectKey, JsonNode> present) {
        this.context = context;
        this.puts = puts;
        this.accepted = accepted;
        this.present = present;
    }

    /** @param doomed what the change deletes after its other writes */
    List<Vacancy> needed(Map<Kind, List<JsonNode>> doomed) {
        devices(doomed.getOrDefault(Kind.DEVICE, List.of()));
        numbers(doomed, Kind.BLOCK, Kind.PREFIX);
        numbers(doomed, Kind.ADDRESS);
        cables();
        return vacancies;
    }

    private List<WantedObject> puts(Kind... kinds) {
        List<Kind> wanted = List.of(kinds);
        return puts.stream()
                .filter(object -> wanted.contains(Kind.of(object.key())))
                .toList();
    }

    private void devices(List<JsonNode> doomed) {
        if (puts.isEmpty() || puts(Kind.DEVICE, Kind.RACK, Kind.DEVICE_TYPE).size() + doomed.size() < 2) {
            return;
        }
        doomed.forEach(device -> vacancies.add(
                new Vacancy(Kind.DEVICE, device, fields().putNull("position").putNull("asset_tag"))));
        for (WantedObject object : puts(Kind.DEVICE)) {
            ObjectNode vacated = fields();
            if (accepted.containsKey(object.key())) {
                if (Stream.of("position", "face", "rack", "device_type").anyMatch(field -> sets(object, field))) {
                    vacated.putNull("position");
                }
                if (sets(object, "asset_tag")) {
                    vacated.putNull("asset_tag");
                }
            }
            vacate(object, vacated);
        }
    }

    /** An address or prefix that another object gets. */
    private void numbers(Map<Kind, List<JsonNode>> doomed, Kind... kinds) {
        Set<String> taken = puts(kinds).stream()
                .map(object -> kinds[0].localName(object.body()))
                .collect(Collectors.toSet());
        for (Kind kind : kinds) {
            doomed.getOrDefault(kind, List.of()).stream()
                    .filter(object -> taken.contains(kind.localName(object)))
                    .forEach(object -> vacancies.add(new Vacancy(kind, object, reserved(kind, object))));
            for (WantedObject object : puts(kind)) {
                JsonNode there = present.get(object.key());
                if (there != null
                        && sets(object, kind.nameField())
                        && taken.contains(kind.localName(there))
                        && !kind.localName(there).equals(kind.localName(object.body()))) {
                    vacate(object, reserved(kind, there));
                }
            }
        }
    }

    /** A place of the object's own in 240.0.0.0/4, which RFC 1112 reserves, or in 100::/64 (RFC 6666). */
    private static ObjectNode reserved(Kind kind, JsonNode object) {
        long id = NetBoxApi.id(object);
        if (kind.localName(object).contains(":")) {
            return fields().put(kind.nameField(), "100::%x:%x/128".formatted(id >> 16 & 0xffff, id & 0xffff));
        }
        return fields().put(
                        kind.nameField(),
                        "%d.%d.%d.%d/32".formatted(240 + (id >> 24 & 7), id >> 16 & 255, id >> 8 & 255, id & 255));
    }

    /** A port that another cable gets. */
    private void cables() {
        Map<String, ObjectKey> taken = new HashMap<>();
        for (WantedObject cable : puts(Kind.CABLE)) {
            ports(cable.body()).forEach(port -> {
                ObjectKey key = Kind.referredTo(port, cable.key().endpoint());
                if (key != null) {
                    context.identifier(key)
                            .ifPresent(id -> taken.put(
                                    CableItems.place(
                                            Fields.termination(Kind.of(key).objectType(), id)),
                                    cable.key()));
                }
            });
        }
        for (WantedObject cable : puts(Kind.CABLE)) {
            ObjectNode vacated = fields();
            JsonNode there = present.get(cable.key());
            for (String end : ENDS) {
                if (there != null
                        && sets(cable, end)
                        && there.path(end)
                                .valueStream()
                                .map(termination -> taken.get(CableItems.place(termination)))
                                .anyMatch(taker -> taker != null && !taker.equals(cable.key()))) {
                    vacated.putArray(end);
                }
            }
            vacate(cable, vacated);
        }
    }

    private static Stream<JsonNode> ports(JsonNode cable) {
        return ENDS.stream().flatMap(end -> cable.path(end).valueStream()).map(end -> end.path("object_id"));
    }

    /** Whether the write of an object has this field. */
    private boolean sets(WantedObject object, String field) {
        JsonNode before = accepted.get(object.key());
        return before == null
                || !Objects.equals(before.get(field), object.body().get(field));
    }

    private void vacate(WantedObject object, ObjectNode fields) {
        if (present.get(object.key()) instanceof ObjectNode there
                && !Fields.differing(fields, there).isEmpty()) {
            there.setAll(fields);
            accepted.computeIfPresent(
                    object.key(), (_, before) -> before.<ObjectNode>deepCopy().setAll(fields));
            vacancies.add(new Vacancy(Kind.of(object.key()), there, fields));
        }
    }

    private static ObjectNode fields() {
        return JsonNodeFactory.instance.objectNode();
    }
}
