package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares objects with what their system holds. Changes neither the system nor the ledger.
 *
 * @param showsValues whether a difference may have the values that the system holds of an object
 */
record Comparison(SystemClient client, SecretMembers secrets, Predicate<ObjectKey> showsValues) {
    private static final int MEMBERS_MAX = 10;
    private static final int CHARACTERS_MAX = 300;

    Comparison(SystemClient client) {
        this(client, SecretMembers.BY_CLIENT, _ -> true);
    }

    /** The readable ones among the objects of an endpoint that differ. */
    List<Inspector.Difference> of(URI endpoint, List<WantedObject> objects) throws BackendException {
        Map<ObjectKey, JsonNode> held = read(endpoint, objects);
        return objects.stream()
                .filter(object -> object.key().kind().isReadable())
                .flatMap(object -> of(object, held.get(object.key())).stream())
                .toList();
    }

    /** What an endpoint holds of the readable ones among these objects. */
    Map<ObjectKey, JsonNode> read(URI endpoint, List<WantedObject> objects) throws BackendException {
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (List<ObjectKey> keys :
                reads(objects.stream().map(WantedObject::key).toList())) {
            held.putAll(client.read(endpoint, keys));
        }
        return held;
    }

    boolean isBulk(ObjectKey key) {
        return client.bulkWriter()
                .filter(bulk -> bulk.kind().equals(key.kind()))
                .isPresent();
    }

    /** Whether an update of an object is not sent if its system lacks it, under a policy that corrects no drift. */
    boolean staysDeleted(ObjectKey key) {
        return key.kind().isReadable() && client.canDrift(key.kind()) && !isBulk(key);
    }

    /** The reason why such an update waits. */
    static String waits(TargetId target, ObjectKey key) {
        return key + " is gone at the system, so its change is not sent. 'trimtab drift " + target
                + " --correct' writes it whole. To do without it, delete it from the configuration";
    }

    /** Splits the readable ones among these objects into requests. Those of a bulk writer are read together. */
    List<List<ObjectKey>> reads(Collection<ObjectKey> keys) {
        List<List<ObjectKey>> reads = new ArrayList<>(Lists.partition(
                keys.stream()
                        .filter(key -> key.kind().isReadable() && !isBulk(key))
                        .toList(),
                client.readsAtOnce()));
        reads.add(keys.stream().filter(this::isBulk).toList());
        reads.removeIf(List::isEmpty);
        return reads;
    }

    /** @param held null if the system lacks the object */
    Optional<Inspector.Difference> of(WantedObject object, @Nullable JsonNode held) {
        ObjectKey key = object.key();
        if (!client.canDrift(key.kind())) {
            return Optional.empty();
        }
        if (held == null) {
            return Optional.of(difference(object.origin(), "no " + key, key.toString()));
        }
        if (client.isHeld(object.body(), held)) {
            return Optional.empty();
        }
        if (!showsValues.test(key)) {
            return Optional.of(difference(object.origin(), key + " with other values", "as configured"));
        }
        if (held.isEmpty()) {
            return Optional.of(difference(object.origin(), key + ", empty or not understood", "as configured"));
        }
        List<JsonPointer> members = members(JsonPointer.empty(), object.body(), held)
                .limit(MEMBERS_MAX)
                .toList();
        if (members.isEmpty()) {
            members = held.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> !object.body().has(name))
                    .map(JsonPointer.empty()::appendProperty)
                    .limit(MEMBERS_MAX)
                    .toList();
        }
        if (members.isEmpty()
                || members.stream()
                        .anyMatch(member -> member.matches()
                                || secrets.hides(client, object, member.getMatchingProperty())
                                || SecretMembers.looksSecret(member, held)
                                || SecretMembers.looksSecret(member, object.body()))) {
            return Optional.of(difference(
                    object.origin(),
                    key + " with other values" + (members.isEmpty() ? "" : " at " + members),
                    "as configured"));
        }
        return Optional.of(
                difference(object.origin(), key + " with " + values(members, held), values(members, object.body())));
    }

    static Inspector.Difference difference(Path node, String found, String intended) {
        return new Inspector.Difference(node, new TextNode(found), new TextNode(intended));
    }

    private static Stream<JsonPointer> members(JsonPointer at, JsonNode sent, JsonNode held) {
        if (sent.has(ObjectKey.REFERENCE) || Holding.isHeld(sent, held)) {
            return Stream.empty();
        }
        if (sent.isArray() && sent.size() == held.size()) {
            return IntStream.range(0, sent.size())
                    .boxed()
                    .flatMap(i -> members(at.appendIndex(i), sent.path(i), held.path(i)));
        }
        return sent.isObject() && held.isObject()
                ? sent.propertyStream()
                        .filter(member -> !member.getKey().startsWith("@"))
                        .flatMap(member -> members(
                                at.appendProperty(member.getKey()), member.getValue(), held.path(member.getKey())))
                : Stream.of(at);
    }

    private static String values(List<JsonPointer> members, JsonNode body) {
        return members.stream()
                .map(member -> member + " = "
                        + (body.at(member).isMissingNode()
                                ? "nothing"
                                : Ascii.truncate(body.at(member).toString().replace('"', '\''), CHARACTERS_MAX, "...")))
                .collect(Collectors.joining(", "));
    }
}
