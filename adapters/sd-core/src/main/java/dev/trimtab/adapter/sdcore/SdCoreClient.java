package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.BulkWriter;
import dev.trimtab.adapter.kit.objects.ChangeSource;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Speaks to the configuration interfaces of cores and user planes. Thread-safe; calls block. */
final class SdCoreClient implements SystemClient {
    /** The two forms in which a group gets its network; each core keeps the one that it knows. */
    private static final Set<String> NETWORKS = Set.of(Bodies.DNNS, Bodies.ONLY_DNN);

    private final JsonHttp http;
    private final Subscribers subscribers;
    private final ProvisioningTime provisioning;
    private final CoreObjects objects;
    private final Registrations registrations;
    private final ForeignSlices foreign;
    private final Listings listings;
    private final ForeignImsis foreignImsis;
    private volatile @Nullable Attached attached;

    /** The parts that need the kit's context. */
    private record Attached(
            ClientContext context, CoreKeys keys, OldSessions sessions, UsedMasks masks, SharedGroups groups) {}

    SdCoreClient(JsonHttp http, Subscribers subscribers, Listings listings, Duration timeoutPerSubscriber) {
        this.listings = listings;
        this.http = http;
        this.subscribers = subscribers;
        this.provisioning = new ProvisioningTime(http, timeoutPerSubscriber);
        this.objects = new CoreObjects(http);
        this.registrations = new Registrations(http, objects);
        this.foreign = new ForeignSlices(objects);
        this.foreignImsis = new ForeignImsis(objects, this::rewrite);
    }

    @Override
    public void attach(ClientContext context) {
        objects.attach(context);
        attached = new Attached(
                context,
                new CoreKeys(http, listings, context),
                new OldSessions(context.storage(), objects, subscribers),
                new UsedMasks(context.storage(), objects),
                new SharedGroups(context, objects));
    }

    private Attached attached() {
        return Objects.requireNonNull(attached, "not attached");
    }

    /** Returns empty unless the object is a device group and the client is attached. */
    private Optional<SharedGroups> sharedGroups(ObjectKey key) {
        return Optional.ofNullable(attached)
                .filter(_ -> key.kind().equals(Kinds.DEVICE_GROUP))
                .map(Attached::groups);
    }

    private CoreKeys keys() {
        return attached().keys();
    }

    @Override
    public Optional<BulkWriter> bulkWriter() {
        return Optional.of(keys().writer());
    }

    @Override
    public boolean usesProxies() {
        return true;
    }

    @Override
    public void reroute(Map<ObjectKey, ObjectKey> newKeys) throws BackendException {
        keys().known().reroute(newKeys);
        newKeys.forEach((from, to) -> {
            if (from.kind().equals(Kinds.NETWORK_SLICE)) {
                attached().sessions().reroute(from.endpoint(), to.endpoint());
            } else if (from.kind().equals(Kinds.DEVICE_GROUP)) {
                attached().groups().reroute(from, to);
            }
        });
    }

    @Override
    public List<ObjectKind> kinds() {
        return Kinds.ALL;
    }

    /** A team moves its slices and groups here by configuring them under their names. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    /** With its keys, the core deletes the sequence numbers of a card. */
    @Override
    public boolean isRestorable(ObjectKind kind) {
        return !kind.equals(Kinds.SIM_KEYS);
    }

    @Override
    public void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeSource source)
            throws BackendException {
        new CoreCheck(objects, endpoint, puts, deletes).run(new Takeover(objects, puts, source));
        attached().groups().check(puts);
        if (Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                .anyMatch(Takeover::isSliceOrGroup)) {
            attached().masks().note(endpoint);
            if (attached().sessions().note(endpoint, puts, deletes)) {
                attached().context().changed(endpoint);
            }
        }
    }

    @Override
    public void checkOtherTargets(Combination puts) {
        CardOwners.settle(puts);
    }

    @Override
    public Optional<String> preview(
            URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeInfo change, ChangeSource source)
            throws BackendException {
        for (WantedObject object : puts) {
            if (Takeover.isSliceOrGroup(object.key()) && objects.isOfOtherTarget(source.target(), object.key())) {
                throw new BackendRefusedException(object.key() + " belongs to another target");
            }
        }
        try {
            var takeover = new Takeover(objects, puts, source);
            new CoreCheck(objects, endpoint, puts, deletes).run(takeover);
            attached().groups().check(puts);
            return Optional.of(CorePreview.of(objects, endpoint, puts, deletes, takeover::preview));
        } catch (BackendUnavailableException e) {
            return Optional.of(CorePreview.of(objects, endpoint, puts, deletes, _ -> Optional.empty())
                    + "Not compared with the other slices of the core: " + e.reason() + "\n");
        }
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        ObjectKey key = object.key();
        if (key.kind().equals(Kinds.REGISTRATIONS)) {
            registrations.put(key, object.body());
            return;
        }
        http.forgetUnanswered(Kinds.uri(key));
        Duration longer = provisioning.ofWrite(object, isKnown);
        if (key.kind().equals(Kinds.NETWORK_SLICE)) {
            putSlice(object, isKnown, longer);
        } else if (key.kind().equals(Kinds.DEVICE_GROUP)) {
            putGroup(object, isKnown, longer);
        } else {
            write(key, object.body(), isKnown, longer);
        }
        provisioning.noteHeld(key, object.body());
        serveBystanders(key, object.body());
    }

    private void putSlice(WantedObject slice, boolean isKnown, Duration longer) throws BackendException {
        Inventory.register(http, slice, longer);
        boolean isThere = isKnown && !leaveOldNetwork(slice, longer);
        try {
            write(slice.key(), slice.body(), isThere, longer);
        } catch (BackendRefusedException e) {
            if (!foreignImsis.mendSlice(slice, e)) {
                throw e;
            }
            write(slice.key(), slice.body(), isThere, longer);
        }
    }

    private void putGroup(WantedObject group, boolean isKnown, Duration longer) throws BackendException {
        try {
            write(group.key(), group.body(), isKnown, longer);
            foreignImsis.forget(group.key());
        } catch (BackendRefusedException e) {
            if (!foreignImsis.mendGroup(group.key(), group.body())) {
                throw e;
            }
        }
        if (!SharedGroups.isTranslated(group.body())) {
            sharedGroups(group.key()).ifPresent(all -> all.forget(group.key())); // others have their group back
        }
    }

    @Override
    public void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
        SystemClient.super.release(key, original);
        sharedGroups(key).ifPresent(all -> all.forget(key));
    }

    private void serveBystanders(ObjectKey written, JsonNode body) throws BackendException {
        for (ObjectKey group : Bystanders.of(objects, written, body)) {
            serve(group);
        }
    }

    /** To write a group as the core has it serves its members, and changes nothing else. */
    private void serve(ObjectKey group) throws BackendException {
        if (objects.read(group).orElse(null) instanceof ObjectNode held) {
            rewrite(group, held);
        }
    }

    private void rewrite(ObjectKey key, ObjectNode body) throws BackendException {
        write(key, body, true, provisioning.ofWrite(new WantedObject(key, key.endpoint(), Path.ROOT, body), false));
    }

    /**
     * Deletes a slice that gets another MCC or MNC, and returns whether it did. The newest webconsole refuses that change, and older ones keep
     * the records under the old codes. The first write shows that the core takes the rest of the slice.
     */
    private boolean leaveOldNetwork(WantedObject slice, Duration longer) throws BackendException {
        JsonNode held = objects.read(slice.key()).orElse(MissingNode.getInstance());
        if (Bodies.plmn(held).isEmpty() || Bodies.plmn(held).equals(Bodies.plmn(slice.body()))) {
            return false;
        }
        ObjectNode empty = slice.body().deepCopy();
        empty.putArray(Bodies.GROUPS);
        empty.withObjectProperty("site-info").set("plmn", held.at("/site-info/plmn"));
        write(slice.key(), empty, true, longer);
        remove(slice.key(), longer);
        return true;
    }

    private void write(ObjectKey key, JsonNode body, boolean isKnown, Duration longer) throws BackendException {
        Optional<SharedGroups> groups = sharedGroups(key);
        if (groups.isPresent()) {
            groups.get().write(key, body, merged -> send(key, merged, isKnown, longer));
            keys().known().unserved(key.endpoint()).removeAll(Bodies.imsis(body));
        } else {
            send(key, body, isKnown, longer);
        }
    }

    private void send(ObjectKey key, JsonNode body, boolean isKnown, Duration longer) throws BackendException {
        boolean isReplaced = isKnown && key.kind().isReadable();
        Answer answer = http.sendSlow(isReplaced ? "PUT" : "POST", Kinds.uri(key), body, longer);
        if (isReplaced && (answer.status() == 404 || answer.status() == 405)) {
            answer = http.sendSlow("POST", Kinds.uri(key), body, longer);
        } else if (!isReplaced && answer.status() == 409 && key.kind().isReadable()) {
            answer = http.sendSlow("PUT", Kinds.uri(key), body, longer);
        }
        listings.expire(key.endpoint());
        answer.orRefuse(key.toString());
    }

    @Override
    public boolean mayArriveLate(ObjectKey key) {
        return http.mayArriveLate(Kinds.uri(key));
    }

    @Override
    public boolean canDelete(ObjectKind kind) {
        return !kind.equals(Kinds.USER_PLANE_SLICE);
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        if (key.kind().equals(Kinds.REGISTRATIONS)) {
            registrations.put(key, MissingNode.getInstance());
            return;
        }
        Optional<SharedGroups> groups = sharedGroups(key);
        Optional<ObjectNode> remainder = groups.isPresent() ? groups.get().remainder(key) : Optional.empty();
        if (remainder.isPresent()) {
            write(key, remainder.get(), true, provisioning.ofDelete(key));
        } else {
            remove(key, provisioning.ofDelete(key));
            groups.ifPresent(all -> all.forget(key));
        }
        foreignImsis.forget(key);
        provisioning.noteDeleted(key);
        listings.expire(key.endpoint());
        serveBystanders(key, MissingNode.getInstance());
    }

    private void remove(ObjectKey key, Duration longer) throws BackendException {
        Answer answer = http.sendSlow("DELETE", Kinds.uri(key), null, longer);
        if (answer.status() != 404) {
            answer.orRefuse(key.toString());
        }
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI core, Collection<ObjectKey> wanted) throws BackendException {
        Map<Boolean, List<ObjectKey>> areKeys = wanted.stream()
                .collect(Collectors.partitioningBy(key -> key.kind().equals(Kinds.SIM_KEYS)));
        Map<ObjectKind, Set<String>> names = new HashMap<>();
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : areKeys.getOrDefault(false, List.of())) {
            if (!names.containsKey(key.kind())) {
                names.put(key.kind(), objects.names(core, key.kind()));
            }
            Set<String> listed = names.getOrDefault(key.kind(), Set.of());
            if (listed.isEmpty() || listed.contains(key.name())) {
                objects.read(key).ifPresent(body -> held.put(key, body));
            }
        }
        held.forEach(provisioning::noteHeld);
        foreignImsis.complete(core, held);
        List<ObjectKey> cards = areKeys.getOrDefault(true, List.of());
        if (!cards.isEmpty()) {
            held.putAll(keys().known().read(core, cards));
        }
        return held;
    }

    @Override
    public Map<ObjectKey, JsonNode> probe(URI core, Collection<ObjectKey> wanted) throws BackendException {
        return wanted.stream().allMatch(key -> key.kind().equals(Kinds.SIM_KEYS))
                ? keys().known().probe(core, wanted)
                : read(core, wanted);
    }

    @Override
    public Collection<String> names(URI core, ObjectKind kind) throws BackendException {
        return kind.equals(Kinds.SIM_KEYS) ? listings.of(core).all() : objects.names(core, kind);
    }

    @Override
    public List<Path> suspensions(List<WantedObject> accepted, ConfigNode configuration) {
        Set<String> served = accepted.stream()
                .flatMap(object -> Bodies.imsis(object.body()).stream())
                .collect(Collectors.toSet());
        served.retainAll(SimCards.barred(configuration));
        return configuration.entries("onf-site:site", "site-id").stream()
                .flatMap(site -> site.entries("sim-card", "sim-id").stream())
                .filter(card -> served.contains(card.optionalText("imsi").orElse("")))
                .map(ConfigNode::path)
                .toList();
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return kind.equals(Kinds.SIM_KEYS);
    }

    @Override
    public List<WantedObject> withSuspensions(List<WantedObject> accepted, ConfigNode configuration) {
        Set<String> barred = SimCards.barred(configuration);
        return accepted.stream()
                .map(object -> {
                    if (Collections.disjoint(barred, Bodies.imsis(object.body()))) {
                        return object;
                    }
                    ObjectNode body = object.body().deepCopy();
                    body.withArrayProperty("imsis").removeIf(imsi -> barred.contains(imsi.asText()));
                    return object.with(body);
                })
                .toList();
    }

    /** The core has to show one of the wanted groups. Any other group may be somebody else's, so a card in it keeps its service. */
    @Override
    public Set<Path> suspendAsFound(URI core, List<WantedObject> wanted, ConfigNode configuration, Set<Path> nodes)
            throws BackendException {
        Set<ObjectKey> own = wanted.stream()
                .map(WantedObject::key)
                .filter(key -> key.kind().equals(Kinds.DEVICE_GROUP))
                .collect(Collectors.toSet());
        Map<String, Path> cards = SimCards.barredAmong(nodes, configuration);
        Set<Path> suspended = new HashSet<>(cards.values());
        boolean isRecognised = false;
        for (String name : own.isEmpty() ? Set.<String>of() : objects.names(core, Kinds.DEVICE_GROUP)) {
            var group = new ObjectKey(Kinds.DEVICE_GROUP, core, name);
            JsonNode held = objects.read(group).orElse(MissingNode.getInstance());
            Set<String> served = Bodies.imsis(held);
            served.retainAll(cards.keySet());
            isRecognised |= own.contains(group);
            if (!own.contains(group)) {
                served.forEach(imsi -> suspended.remove(cards.get(imsi)));
            } else {
                var _ = takeOut(group, held, served);
            }
        }
        return isRecognised ? suspended : Set.of();
    }

    @Override
    public boolean suspendBeforeTakeOver(URI core, List<WantedObject> wanted, ChangeSource source)
            throws BackendException {
        Set<String> barred = SimCards.barred(source.configuration());
        if (barred.isEmpty()) {
            return false;
        }
        boolean isWritten = false;
        for (var group : new Takeover(objects, wanted, source).groups().entrySet()) {
            isWritten |= takeOut(group.getKey(), group.getValue(), barred);
        }
        return isWritten;
    }

    /** Writes a group as the core has it, without some IMSIs. Returns false if it has none of them. */
    private boolean takeOut(ObjectKey group, JsonNode held, Set<String> imsis) throws BackendException {
        if (Collections.disjoint(imsis, Bodies.imsis(held))) {
            return false;
        }
        ObjectNode body = held.deepCopy();
        body.withArrayProperty("imsis").removeIf(imsi -> imsis.contains(imsi.asText()));
        attached().context().fence().check();
        rewrite(group, body);
        return true;
    }

    @Override
    public List<Inspector.Difference> revocations(URI system, List<WantedObject> wanted, ConfigNode configuration)
            throws BackendException {
        List<WantedObject> groups = wanted.stream()
                .filter(object -> object.key().kind().equals(Kinds.DEVICE_GROUP))
                .toList();
        Set<String> missing = new HashSet<>();
        groups.forEach(group -> missing.addAll(Bodies.imsis(group.body())));
        if (!missing.isEmpty()) {
            read(system, groups.stream().map(WantedObject::key).toList())
                    .values()
                    .forEach(held -> missing.removeAll(Bodies.imsis(held)));
        }
        return SimCards.suspending(missing, configuration);
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        if (held.path(KeysAtCores.FOREIGN).asBoolean()) {
            return true;
        }
        if (!(sent instanceof ObjectNode body) || NETWORKS.stream().noneMatch(held::has)) {
            return SystemClient.super.isHeld(sent, held);
        }
        Set<String> otherForms = new HashSet<>(NETWORKS);
        otherForms.removeIf(held::has);
        return SystemClient.super.isHeld(body.deepCopy().without(otherForms), SharedGroups.withDnnsOf(sent, held));
    }

    @Override
    public List<WantedObject> harmed(Map<ObjectKey, JsonNode> before, List<WantedObject> wanted) {
        return Membership.groupsToRepeat(before, wanted);
    }

    /** The SIM keys of a group's members may come after the group. */
    @Override
    public Set<ObjectKey> idle(URI core, List<WantedObject> wanted) throws BackendException {
        if (wanted.stream().allMatch(object -> object.body().path("imsis").isEmpty())) {
            return Set.of();
        }
        Set<String> unserved = subscribers.unserved(core);
        unserved.removeAll(foreignImsis.at(core));
        return wanted.stream()
                .filter(object -> Membership.hasMember(object, unserved))
                .map(WantedObject::key)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> notReady(URI core, List<WantedObject> wanted) throws BackendException {
        if (wanted.stream().noneMatch(object -> object.key().kind().isReadable())) {
            return Optional.empty(); // a user plane without a core
        }
        try {
            Optional<String> clashes = foreign.look(core, wanted);
            for (ObjectKey group : foreign.freed(core, wanted)) {
                serve(group);
                foreign.served(group);
            }
            serveNewMembers(core, wanted);
            listMembers(core, wanted);
            return Stream.of(clashes, keys().remarks().notReady(core, wanted))
                    .flatMap(Optional::stream)
                    .reduce((one, other) -> one + "; " + other);
        } catch (BackendRefusedException e) {
            return Optional.of(e.reason()); // no change was refused
        }
    }

    /** Keys that came after their group give no service until it is written again. */
    private void serveNewMembers(URI core, List<WantedObject> wanted) throws BackendException {
        Set<String> unserved = keys().known().unserved(core);
        unserved.removeAll(foreignImsis.at(core));
        for (WantedObject object : unserved.isEmpty() ? List.<WantedObject>of() : wanted) {
            if (Membership.hasMember(object, unserved)) {
                serve(object.key());
            }
        }
    }

    /** Lists the core's subscribers, for the remarks about devices whose keys nobody has. */
    private void listMembers(URI core, List<WantedObject> wanted) {
        try {
            if (!KeyRemarks.withoutKeys(wanted).isEmpty()) {
                listings.of(core);
            }
        } catch (BackendException e) {
            listings.forget(core); // an old list would name the wrong devices
        }
    }

    @Override
    public List<String> warnings(List<ObjectChange> changes) {
        return Stream.concat(CorePreview.warnings(changes).stream(), attached().masks().warnings(changes).stream())
                .toList();
    }

    @Override
    public List<Remark> remarks(URI core, Supplier<List<WantedObject>> accepted, ConfigNode configuration) {
        List<Remark> remarks = new ArrayList<>(foreign.remarks(core, accepted));
        List<WantedObject> own = accepted.get();
        remarks.addAll(foreignImsis.remarks(own, configuration));
        remarks.addAll(keys().remarks().remarks(core, own, configuration));
        return remarks;
    }

    @Override
    public void disconnect(URI core) {
        foreign.forget(core);
        listings.forget(core);
    }

    @Override
    public JsonNode report(URI core) {
        return subscribers.report(core, report -> {
            keys().annotate(core, report);
            Enterprises.annotate(attached().context(), core, report);
            attached().sessions().annotate(core, report);
        });
    }

    @Override
    public void close() {
        http.close();
    }
}
