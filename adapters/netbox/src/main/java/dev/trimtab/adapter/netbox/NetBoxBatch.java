package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.netbox.NetBoxApi.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The writes of one change. It looks at everything that it would touch before it writes, and then sends each kind in bulk. */
final class NetBoxBatch implements Batch {
    private static final int MESSAGE_MAX = 200;

    private final NetBoxApi api;
    private final ClientContext context;
    private final Grants grants;
    private final Restoration restoration;
    private final String message;
    private final List<WantedObject> puts = new ArrayList<>();
    private final Map<ObjectKey, JsonNode> accepted = new HashMap<>();
    private final List<ObjectKey> deletes = new ArrayList<>();
    private final Map<ObjectKey, Optional<WantedObject>> releases = new TreeMap<>();
    private final Map<Kind, List<JsonNode>> released = new TreeMap<>();
    private final Map<ObjectKey, JsonNode> present = new HashMap<>();
    /** Where the objects are that had the tag before their adoption. Another target may need it. */
    private final Set<String> taggedBefore = new HashSet<>();

    private final List<String> takenOver = new ArrayList<>();

    NetBoxBatch(
            NetBoxApi api,
            ClientContext context,
            Grants grants,
            ReplacedValues replaced,
            Optional<TransactionInfo> transaction) {
        this.api = api;
        this.context = context;
        this.grants = grants;
        this.restoration = new Restoration(api, context, replaced);
        this.message = transaction
                .map(made -> "Trimtab transaction " + made.number() + " by " + made.author()
                        + (made.comment().isBlank() ? "" : ": " + made.comment()))
                .orElse("Trimtab: restoring the configuration")
                .replaceAll("\\p{Cc}+", " ")
                .codePoints()
                .limit(MESSAGE_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    @Override
    public void put(WantedObject object, boolean isKnown) {
        puts.add(object);
    }

    @Override
    public void update(WantedObject object, JsonNode before) {
        puts.add(object);
        accepted.put(object.key(), before);
    }

    @Override
    public void delete(ObjectKey key) {
        deletes.add(key);
    }

    @Override
    public void release(ObjectKey key, Optional<WantedObject> original) {
        releases.put(key, original);
    }

    @Override
    public void commit() throws BackendException {
        find(puts.stream().map(WantedObject::key).toList());
        present.forEach((key, there) -> {
            if (context.ownership(key).filter(Deletions::hadTag).isPresent()) {
                taggedBefore.add(NetBoxApi.place(Kind.of(key).path(), there));
            }
        });
        exchangeBlocks();
        for (WantedObject object : puts) {
            requireOwn(object);
        }
        Set<String> seen = written();
        leaving(releases.keySet(), seen)
                .forEach((kind, objects) ->
                        released.computeIfAbsent(kind, _ -> new ArrayList<>()).addAll(objects));
        NavigableMap<Kind, List<JsonNode>> doomed = leaving(deletes, seen);
        releases.forEach((key, original) -> original.filter(_ -> present.containsKey(key))
                .filter(_ -> api.isTagged(Objects.requireNonNull(present.get(key))))
                .ifPresent(puts::add));
        requireNoDependents(doomed, written());
        write(doomed);
        grants.remove(takenOver);
        restoration.finish();
    }

    /** Refuses the deletions that {@link #commit} would refuse in a change that also writes these objects. Writes nothing. */
    void checkDeletions(List<ObjectKey> written) throws BackendException {
        find(written);
        Set<String> changed = places(written);
        Set<String> seen = new HashSet<>(changed);
        leaving(releases.keySet(), seen);
        changed.addAll(places(releases.keySet().stream()
                .filter(key ->
                        context.ownership(key).filter(Deletions::hadTag).isPresent()) // it gets its original back
                .toList()));
        requireNoDependents(leaving(deletes, seen), changed);
    }

    private void find(List<ObjectKey> written) throws BackendException {
        present.putAll(Finder.of(api, context, puts)
                .find(Stream.of(written, deletes, releases.keySet())
                        .flatMap(Collection::stream)
                        .toList()));
    }

    /** @param changed where the objects of the writes are; gets the doomed ones */
    private void requireNoDependents(NavigableMap<Kind, List<JsonNode>> doomed, Set<String> changed)
            throws BackendException {
        doomed.forEach((kind, objects) -> objects.forEach(object -> changed.add(NetBoxApi.place(kind.path(), object))));
        for (var ofKind : doomed.entrySet()) {
            new Dependents(api, changed).requireNoneOfOthers(ofKind.getKey(), ofKind.getValue());
        }
    }

    /** Tags are taken off last, so that a change that is refused before can be taken back. */
    private void write(NavigableMap<Kind, List<JsonNode>> doomed) throws BackendException {
        if (!puts.isEmpty()) {
            Tags.createIfMissing(api, message);
        }
        deleteAll(
                Kind.CABLE,
                Objects.requireNonNullElse(doomed.remove(Kind.CABLE), List.of())); // their ports may get new ones
        vacate(doomed);
        for (var ofKind : Finder.byKind(puts, WantedObject::key).entrySet()) {
            var members = ofKind.getValue().stream()
                    .collect(Collectors.partitioningBy(
                            object -> object.body().path("lag").isObject()));
            for (boolean isInBond : List.of(false, true)) { // a bond is a port too, and its members refer to it
                putAll(ofKind.getKey(), members.getOrDefault(isInBond, List.of()));
            }
        }
        for (var ofKind : doomed.descendingMap().entrySet()) {
            deleteAll(ofKind.getKey(), ofKind.getValue());
        }
        for (var ofKind : released.entrySet()) {
            restore(ofKind.getKey(), ofKind.getValue());
            untag(ofKind.getKey(), ofKind.getValue());
        }
    }

    private void restore(Kind kind, List<JsonNode> objects) throws BackendException {
        List<Write> writes = new ArrayList<>();
        for (JsonNode object : objects) {
            ObjectNode earlier = restoration.ofReleased(kind, object);
            if (!earlier.isEmpty()) {
                writes.add(write(kind, object, body().setAll(earlier)));
            }
        }
        api.write("PATCH", kind.path(), writes);
    }

    private boolean isOwn(Kind kind, JsonNode object) {
        return api.isTagged(object) || grants.has(kind, object);
    }

    /** Whether this is an object as it was before an import that NetBox refused. */
    private static boolean isReturned(WantedObject object) {
        return !object.body().path(Fields.TAGGED).asBoolean(true);
    }

    private void requireOwn(WantedObject object) throws BackendRefusedException {
        Kind kind = Kind.of(object.key());
        JsonNode there = present.get(object.key());
        if (there != null && !isOwn(kind, there) && !kind.mayBeForeign() && !isReturned(object)) {
            throw new BackendRefusedException("NetBox has " + name(object.key()) + " (" + kind.path()
                    + NetBoxApi.id(there) + "/) without the tag " + api.tag()
                    + ". Import it if it is as the configuration describes it, or give it the tag there");
        }
    }

    /**
     * A site's new block may be somebody else's, and so may its old one. Neither is changed then: the site uses the new one, or gets one
     * of its own.
     */
    private void exchangeBlocks() throws BackendException {
        for (WantedObject block : puts) {
            JsonNode there = present.get(block.key());
            String cidr = Kind.BLOCK.localName(block.body());
            if (Kind.of(block.key()) != Kind.BLOCK
                    || there == null
                    || keyOf(there).equals(block.key())) {
                continue;
            }
            Optional<JsonNode> theirs = api.list(Kind.BLOCK.path(), "prefix", List.of(cidr)).stream()
                    .filter(other -> keyOf(other).equals(block.key()) && !api.isTagged(other))
                    .findFirst();
            if (theirs.isPresent() || !isOwn(Kind.BLOCK, there)) {
                present.compute(block.key(), (_, _) -> theirs.orElse(null));
                if (api.isTagged(there)) {
                    released.computeIfAbsent(Kind.BLOCK, _ -> new ArrayList<>()).add(there);
                }
            }
        }
    }

    private ObjectKey keyOf(JsonNode block) {
        return Kind.BLOCK.keyInVrf(api.url(), Kind.BLOCK.localName(block), Kind.vrfOf(block));
    }

    /** The objects of these keys that have the tag and are not in {@code seen}, which gets them. One object can have two keys. */
    private NavigableMap<Kind, List<JsonNode>> leaving(Collection<ObjectKey> keys, Set<String> seen) {
        NavigableMap<Kind, List<JsonNode>> leaving = new TreeMap<>();
        for (ObjectKey key : keys) {
            Kind kind = Kind.of(key);
            JsonNode there = present.get(key);
            boolean isOfOthers = context.ownership(key)
                    .filter(ownership -> Deletions.isOfOthers(kind, ownership))
                    .isPresent();
            if (there != null && api.isTagged(there) && !isOfOthers && seen.add(NetBoxApi.place(kind.path(), there))) {
                leaving.computeIfAbsent(kind, _ -> new ArrayList<>()).add(there);
            }
        }
        return leaving;
    }

    /** Where the objects of the writes are. */
    private Set<String> written() {
        return places(puts.stream().map(WantedObject::key).toList());
    }

    private Set<String> places(List<ObjectKey> keys) {
        Set<String> places = new HashSet<>();
        keys.forEach(key -> Optional.ofNullable(present.get(key))
                .ifPresent(there -> places.add(NetBoxApi.place(Kind.of(key).path(), there))));
        return places;
    }

    private void vacate(Map<Kind, List<JsonNode>> doomed) throws BackendException {
        Map<Kind, List<Write>> writes = new TreeMap<>();
        new Vacancies(context, puts, accepted, present)
                .needed(doomed)
                .forEach(one -> writes.computeIfAbsent(one.kind(), _ -> new ArrayList<>())
                        .add(write(one.kind(), one.object(), body().setAll(one.fields()))));
        for (var ofKind : writes.entrySet()) {
            api.write("PATCH", ofKind.getKey().path(), ofKind.getValue());
        }
    }

    private void putAll(Kind kind, List<WantedObject> objects) throws BackendException {
        List<ObjectKey> missing = new ArrayList<>();
        List<Write> creations = new ArrayList<>();
        List<Write> updates = new ArrayList<>();
        for (WantedObject object : objects) {
            JsonNode there = present.get(object.key());
            if (there != null) {
                context.identify(object.key(), there.path("id"));
                patch(kind, object, there).ifPresent(body -> updates.add(new Write(name(object.key()), body)));
            } else if (!isReturned(object)) {
                missing.add(object.key());
                creations.add(new Write(name(object.key()), creation(kind, object)));
            }
        }
        restoration.save();
        api.write("PATCH", kind.path(), updates);
        List<JsonNode> created = api.write("POST", kind.path(), creations);
        for (int i = 0; i < created.size(); i++) {
            context.identify(missing.get(i), created.get(i).path("id"));
        }
        if (kind == Kind.DEVICE) {
            tagTemplatedPorts(missing, created);
        } else if (kind.isMac()) {
            makePrimary(Objects.requireNonNull(kind.parent()).kind(), created);
        }
    }

    private ObjectNode creation(Kind kind, WantedObject object) throws BackendException {
        ObjectNode body = body().setAll(context.resolve(object.body()));
        body.remove(Fields.TAGGED);
        if (kind == Kind.ROLE) {
            body.put("name", object.key().name());
        } else if (kind == Kind.MANUFACTURER) {
            body.put("slug", slug(object.key().name()));
        }
        addMode(body, MissingNode.getInstance());
        return tagged(body, "tags");
    }

    /** Names that differ only in case or punctuation get different slugs. */
    private static String slug(String name) {
        String slug = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return name.matches("[A-Z][a-z0-9]*( [A-Z][a-z0-9]*)*")
                ? slug
                : slug.substring(0, Math.min(slug.length(), 90)) + "-" + Integer.toHexString(name.hashCode());
    }

    /** Only the fields that the change sets: what somebody has edited in another field stays, and is drift. */
    private Optional<ObjectNode> patch(Kind kind, WantedObject object, JsonNode there) throws BackendException {
        boolean isTagged = api.isTagged(there);
        if (!isOwn(kind, there) || (isReturned(object) && !isTagged)) {
            return Optional.empty();
        }
        JsonNode before = accepted.get(object.key());
        ObjectNode wanted = before == null ? object.body() : Fields.changed(before, object.body());
        ObjectNode patch = Fields.differing(context.resolve(wanted), Fields.flat(kind, there));
        if (!object.body().has(Fields.TAGGED)) { // an original has all fields
            ObjectNode earlier = restoration.of(object, before, there);
            earlier.fieldNames().forEachRemaining(patch::remove);
            patch.setAll(Fields.differing(earlier, Fields.flat(kind, there).set("mode", Item.plain(there, "mode"))));
        }
        addMode(patch, there);
        if (patch.path("rack").isNull()) {
            patch.put("face", "");
        }
        if (patch.has("scope_id") || patch.has("assigned_object_id")) { // NetBox wants both halves of such a reference
            String type = patch.has("scope_id") ? "scope_type" : "assigned_object_type";
            patch.set(type, object.body().get(type));
        }
        if (isReturned(object)) {
            tagged(patch, "remove_tags");
        } else {
            takenOver.add(grants.name(kind, there));
            if (!isTagged) {
                tagged(patch, "add_tags");
            }
        }
        return patch.isEmpty()
                ? Optional.empty()
                : Optional.of(write(kind, there, body().setAll(patch)).body());
    }

    /** NetBox keeps an interface's VLANs only in a mode that has them. */
    private static void addMode(ObjectNode body, JsonNode there) {
        if (!body.path("tagged_vlans").isEmpty()) {
            body.put("mode", "tagged");
        } else if (body.hasNonNull("untagged_vlan") && !there.hasNonNull("mode")) {
            body.put("mode", "access");
        }
    }

    /** NetBox gives a new device a port for each template of its type. Our request made them, so they get the tag. */
    private void tagTemplatedPorts(List<ObjectKey> keys, List<JsonNode> devices) throws BackendException {
        Map<Long, String> names = new HashMap<>();
        for (int i = 0; i < devices.size(); i++) {
            names.put(NetBoxApi.id(devices.get(i)), keys.get(i).name());
        }
        List<JsonNode> types = api.list(
                Kind.DEVICE_TYPE.path(),
                "id",
                devices.stream()
                        .map(device -> device.at("/device_type/id").asLong())
                        .toList());
        boolean hasPanels = types.stream()
                .anyMatch(type -> type.path("rear_port_template_count").asLong()
                                + type.path("front_port_template_count").asLong()
                        > 0);
        Map<String, JsonNode> made = new HashMap<>();
        for (Kind kind : hasPanels ? Kind.CABLED : List.of(Kind.PORT)) {
            List<Write> writes = new Finder(api, context)
                    .children(kind, names.keySet(), "").stream()
                            .map(port -> write(kind, port, tagged(body(), "add_tags")))
                            .toList();
            for (JsonNode port : api.write("PATCH", kind.path(), writes)) {
                made.put(
                        kind.path() + names.get(port.at("/device/id").asLong()) + Kind.SEPARATOR + kind.localName(port),
                        port);
            }
        }
        for (WantedObject object : made.isEmpty() ? List.<WantedObject>of() : puts) {
            Kind kind = Kind.of(object.key());
            String device = object.key().name().substring(0, object.key().name().lastIndexOf(Kind.SEPARATOR) + 1);
            Optional.ofNullable(made.get(kind.path() + device + kind.localName(object.body())))
                    .ifPresent(port -> present.put(object.key(), port));
        }
    }

    /** NetBox shows an interface's MAC address only if it is the primary one. */
    private void makePrimary(Kind interfaces, List<JsonNode> addresses) throws BackendException {
        Map<Long, Long> byInterface = addresses.stream()
                .collect(Collectors.toMap(
                        address -> address.path("assigned_object_id").asLong(), NetBoxApi::id));
        List<Write> writes = api.list(interfaces.path(), "id", byInterface.keySet()).stream()
                .filter(port -> api.isTagged(port) && byInterface.containsKey(NetBoxApi.id(port)))
                .map(port ->
                        write(interfaces, port, body().put("primary_mac_address", byInterface.get(NetBoxApi.id(port)))))
                .toList();
        api.write("PATCH", interfaces.path(), writes);
    }

    private void deleteAll(Kind kind, List<JsonNode> objects) throws BackendException {
        objects.forEach(object -> restoration.forget(kind, object));
        if (!kind.isShared()) {
            api.write(
                    "DELETE",
                    kind.path(),
                    objects.stream().map(object -> write(kind, object, body())).toList());
            return;
        }
        for (JsonNode object : objects) {
            if (Dependents.hasTemplates(object) || !deleteIfUnused(kind, object)) {
                untag(kind, List.of(object));
            }
        }
    }

    private void untag(Kind kind, List<JsonNode> objects) throws BackendException {
        api.write(
                "PATCH",
                kind.path(),
                objects.stream()
                        .filter(object -> !taggedBefore.contains(NetBoxApi.place(kind.path(), object)))
                        .map(object -> write(kind, object, tagged(body(), "remove_tags")))
                        .toList());
    }

    private boolean deleteIfUnused(Kind kind, JsonNode object) throws BackendException {
        var answer = api.send("DELETE", kind.path() + NetBoxApi.id(object) + "/", body());
        if (answer.status() != 409 && answer.status() != 404) {
            answer.orRefuse("deleting " + kind + " '" + object.path("display").asText() + "'");
        }
        return answer.status() != 409;
    }

    private ObjectNode body() {
        return JsonNodeFactory.instance.objectNode().put("changelog_message", message);
    }

    private ObjectNode tagged(ObjectNode body, String field) {
        body.putArray(field).addObject().put("slug", api.tag());
        return body;
    }

    private static Write write(Kind kind, JsonNode object, ObjectNode body) {
        return new Write(kind + " '" + object.path("display").asText() + "'", body.put("id", NetBoxApi.id(object)));
    }

    static String name(ObjectKey key) {
        return key.kind() + " '" + key.name() + "'";
    }
}
