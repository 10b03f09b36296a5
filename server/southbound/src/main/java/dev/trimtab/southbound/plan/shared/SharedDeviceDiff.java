package dev.trimtab.southbound.plan.shared;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendChange.Update;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.Updates;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.Additions;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.KeptNodes;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.order.ListOnDevice;
import dev.trimtab.southbound.plan.route.Migrations;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Overwritten.Node;
import dev.trimtab.southbound.records.PriorPositions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Computes the change for a backend that others configure too: deletes of the nodes that this server has set and no longer wants, and
 * updates that leave everything else as it is.
 *
 * <p>An ordered list never travels inside an update of its parent while the device has some of its entries. Devices built on ygot append
 * such entries and refuse them as duplicates, and others would keep their old order. Source: ADR 15.
 */
public final class SharedDeviceDiff {
    private final DeviceReads device;
    private final List<TargetSnapshot> from;
    private final TargetSnapshot intended;

    /** The configuration without the passwords whose hash the device has already. Each write would make another hash. */
    private final TargetSnapshot unwritten;

    private final List<Path> places;
    /** Whether each node at the backend is as in one of {@link #from}. Otherwise the backend may have lost any of them. */
    private final boolean hasFrom;

    private final PriorState prior;
    private final OwnDeletes deletes;
    private final SharedLeafLists leafLists;
    private final List<Match> restored;
    private final Set<Path> unwanted = new LinkedHashSet<>();

    /** Where owned lists lose what others have in them. */
    private final Set<Path> cleared;

    /** These are all the nodes that are deleted, but for the entries that move. */
    private final Set<Path> deleted = new LinkedHashSet<>();

    private final ServiceLists serviceLists;

    /** The ordered lists that are sent already. */
    private final Set<Path> sentLists = new HashSet<>();

    /** The entries of others that are restored at their position. */
    private final Set<Path> appended = new HashSet<>();

    private final List<Path> moved = new ArrayList<>();
    private final List<Update> updates = new ArrayList<>();

    private SharedDeviceDiff(
            DeviceReads device,
            List<TargetSnapshot> sent,
            List<TargetSnapshot> from,
            TargetSnapshot intended,
            Basis basis,
            List<Path> places,
            boolean hasFrom)
            throws BackendRefusedException, BackendUnavailableException {
        this.device = device;
        this.places = places;
        boolean writesOldValues = basis.options().writesOldValues();
        PriorPositions positions = basis.prior().positions();
        this.prior = new PriorState(basis, intended, places, device, positions);
        this.serviceLists = new ServiceLists(
                basis,
                intended,
                device,
                positions,
                writesOldValues ? prior.restoredEntries() : ImmutableListMultimap.of());
        this.restored = prior.restored().stream()
                .filter(saved ->
                        writesOldValues && !basis.options().cannotReturn().test(saved))
                .toList();
        unwanted.addAll(basis.options().unwanted());
        this.leafLists = new SharedLeafLists(device, from, prior.released(), basis, positions);
        this.from = from;
        this.intended = leafLists.addTo(intended, places, hasFrom);
        this.unwritten = withoutAttributed(Nodes.edited(
                hasFrom ? this.intended : Nodes.edited(this.intended, hashed(basis.memory())), leafLists.unread()));
        this.cleared = prior.unwanted();
        if (!hasFrom) {
            unwanted.addAll(unwanted(basis));
            unwanted.addAll(kept(basis.memory()));
        }
        cleared.stream().filter(path -> Nodes.at(intended, path).isEmpty()).forEach(unwanted::add);
        this.hasFrom = hasFrom;
        this.deletes = new OwnDeletes(device, basis, sent, this.intended, leafLists, prior.released());
        // What a migration drops has no place in the new model.
        for (Path place : Route.haveModel(sent, intended) ? places : List.of(Path.ROOT)) {
            deletes.add(place);
        }
        deletes.requireNoPartialRule(unwanted);
        deleted.addAll(deletes.paths());
        deleted.addAll(unwanted);
        for (Path place : places) {
            add(place);
        }
        for (Path list : serviceLists.rebuilt()) {
            if (!sentLists.contains(list) && !ChangedPaths.isWithin(list, Set.copyOf(moved))) {
                sendList(PathResolver.resolve(intended.model(), list));
            }
        }
        serviceLists.noteLeaving(deleted);
        unwanted.addAll(hashesOfDeleted(basis.memory()));
        cleared.stream()
                .flatMap(path -> Nodes.at(intended, path).stream())
                .map(leafList -> Updates.of(leafList.instance(), leafList.node()))
                .filter(update ->
                        updates.stream().noneMatch(other -> other.path().equals(update.path())))
                .toList()
                .forEach(updates::add);
    }

    /**
     * Sends the whole intended configuration, since the backend may have lost any of it.
     *
     * @param from every configuration of which the backend may have something
     * @throws BackendRefusedException when entries cannot be moved without losing what others have configured
     */
    public static SharedDeviceDiff whole(
            List<TargetSnapshot> from, TargetSnapshot intended, Basis basis, DeviceReads device)
            throws BackendRefusedException, BackendUnavailableException {
        return new SharedDeviceDiff(device, from, from, intended, basis, List.of(Path.ROOT), false);
    }

    /**
     * The difference at the nodes that changed since.
     *
     * @param from the configurations that the server has sent; several where it is not known which changes reached it
     * @param touched paths of every edit from one of them to {@code intended}
     * @throws BackendRefusedException as {@link #whole}
     */
    public static SharedDeviceDiff between(
            List<TargetSnapshot> from, TargetSnapshot intended, Basis basis, List<Path> touched, DeviceReads device)
            throws BackendRefusedException, BackendUnavailableException {
        List<TargetSnapshot> converted =
                from.stream().map(one -> Migrations.inModelOf(intended, one)).toList();
        List<Path> changed = Route.haveModel(from, intended)
                ? touched
                : Route.between(converted, intended).touched();
        List<Path> places =
                ChangedPaths.places(intended.model(), changed, list -> placesEntries(converted, intended, list));
        return new SharedDeviceDiff(device, from, converted, intended, basis, ChangedPaths.outermost(places), true);
    }

    /** Returns the leaf-lists that users have configured, and that the change writes with their drift included. */
    public List<Node> keptDrift() {
        return leafLists.keptDrift();
    }

    /** Leaves out the nodes that have an attribute at the device, such as Junos' {@code inactive}. A write might remove that attribute. */
    private TargetSnapshot withoutAttributed(TargetSnapshot configuration) {
        return Nodes.written(
                configuration,
                device.attributed().stream()
                        .filter(path ->
                                Nodes.instance(configuration.model(), path).isPresent())
                        .<Edit>map(path -> new Edit.Delete(path, ""))
                        .toList());
    }

    /** The deletes of the leaves whose hash the device still has from the time when it got their present value. */
    private List<Edit> hashed(DeviceMemory memory) {
        List<Match> leaves = memory.within(Path.ROOT).stream()
                .filter(fact -> fact.kind() == DeviceMemory.Kind.HASHED)
                .flatMap(fact -> Nodes.at(intended, fact.path()).stream())
                .filter(leaf -> from.stream().allMatch(one -> Nodes.isIn(one, leaf)))
                .toList();
        if (leaves.isEmpty()) {
            return List.of();
        }
        return device.optional(() -> device.all(ours(), intended)).stream()
                .flatMap(present -> leaves.stream()
                        .map(leaf -> leaf.instance().path())
                        .filter(leaf -> hasItsHash(leaf, memory, present)))
                .<Edit>map(leaf -> new Edit.Delete(leaf, ""))
                .toList();
    }

    /**
     * Whether the device has the hash of a password's current value. A password that is never shown may have its hash in a leaf beside it.
     */
    private boolean hasItsHash(Path leaf, DeviceMemory memory, PresentTree present) {
        Optional<String> shown = present.json(intended.model(), leaf);
        List<Path> beside = hashesBeside(leaf, memory);
        return memory.knows(DeviceMemory.Kind.HASHED, leaf, shown.orElse(null))
                && (shown.isPresent()
                        || (!beside.isEmpty()
                                && beside.stream()
                                        .allMatch(hash -> memory.knows(
                                                DeviceMemory.Kind.ADDED,
                                                hash,
                                                present.json(intended.model(), hash)
                                                        .orElse(null)))));
    }

    private static List<Path> hashesBeside(Path password, DeviceMemory memory) {
        return memory.within(password.parent()).stream()
                .filter(fact -> fact.kind() == DeviceMemory.Kind.ADDED)
                .map(DeviceMemory.Fact::path)
                .filter(path -> path.parent().equals(password.parent()) && HashedLeaves.namesHash(path))
                .toList();
    }

    /** Returns the leaves with the hashes of deleted passwords. If its hash stayed, a deleted password would go on working. */
    private List<Path> hashesOfDeleted(DeviceMemory memory) {
        List<Path> hashes = deletes.paths().stream()
                .filter(path -> memory.knows(DeviceMemory.Kind.HASHED, path, null)
                        && Nodes.at(intended, path).isEmpty())
                .flatMap(password -> hashesBeside(password, memory).stream())
                .filter(hash -> Nodes.at(intended, hash).isEmpty())
                .toList();
        return hashes.stream()
                .filter(hash -> device.optional(() -> device.at(hashes, intended))
                        .filter(present -> memory.knows(
                                DeviceMemory.Kind.ADDED,
                                hash,
                                present.json(intended.model(), hash).orElse(null)))
                        .isPresent())
                .toList();
    }

    /** What others have added at strict paths. A leaf-list loses their values by being written. */
    private Set<Path> unwanted(Basis basis) throws BackendUnavailableException {
        if (basis.strictPaths().isEmpty()) {
            return Set.of();
        }
        try {
            return new Additions(intended.model(), ours(), device.all(ours(), intended), device.areExact())
                    .ofOthers(Path.ROOT, basis.memory()).stream()
                            .map(Edit::path)
                            .filter(path -> basis.isStrict(path)
                                    && !path.hasWildcard()
                                    && Nodes.at(intended, path).isEmpty())
                            .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (BackendRefusedException _) {
            return Set.of();
        }
    }

    private List<Path> kept(DeviceMemory memory) throws BackendUnavailableException {
        try {
            return KeptNodes.of(memory, device, intended).stream()
                    .map(Edit::path)
                    .toList();
        } catch (BackendRefusedException _) {
            return List.of();
        }
    }

    private List<TargetSnapshot> ours() {
        return Stream.concat(from.stream(), Stream.of(intended)).toList();
    }

    public PriorState prior() {
        return prior;
    }

    /** The nodes at which the change writes or deletes. */
    public List<Path> places() {
        return places;
    }

    /** Returns our deleted nodes at which no saved value is written back. */
    public List<Path> removed() {
        List<Path> written = Stream.concat(deletes.rests().stream(), restored.stream())
                .map(theirs -> theirs.instance().path())
                .toList();
        return deletes.paths().stream()
                .filter(path -> Nodes.at(intended, path).isEmpty()
                        && written.stream().noneMatch(theirs -> Nodes.overlap(theirs, path)))
                .toList();
    }

    /** Returns the entries of ours that are deleted with values of others. */
    public List<Path> takenFromOthers() {
        return deletes.takenFromOthers();
    }

    /** The entries that are deleted and written again. */
    public List<Path> moved() {
        return List.copyOf(moved);
    }

    private Stream<Match> writtenBack() {
        return Stream.concat(
                deletes.rests().stream()
                        .filter(rest -> !cleared.contains(rest.instance().path())),
                restored.stream());
    }

    /** The values of others that it writes back, so that they are read back too. Entries are left out, since they have no place in our order. */
    public List<Node> ofOthers() {
        return Stream.concat(leafLists.shared().stream(), writtenBack())
                .filter(one -> !one.instance().isEntry())
                .map(one -> new Node(
                        one.instance().path(),
                        Overwritten.Kind.VALUE,
                        JsonWriter.text(one.instance().schema(), one.node()),
                        one.instance().path()))
                .toList();
    }

    /**
     * Returns the operations. The values of others are written back first, so that another case of their choice wins. Those in moved
     * entries come after the entry.
     */
    public BackendChange change(long term) {
        List<Update> first = new ArrayList<>();
        List<Update> last = new ArrayList<>();
        for (Match theirs : writtenBack()
                .filter(one -> !appended.contains(one.instance().path()))
                .toList()) {
            boolean isMoved = Stream.concat(moved.stream(), appended.stream())
                    .anyMatch(entry -> entry.contains(theirs.instance().path()));
            (isMoved ? last : first).add(Updates.of(theirs.instance(), theirs.node()));
        }
        return new BackendChange(
                term,
                ImmutableList.copyOf(Iterables.concat(
                        Iterables.filter(deletes.paths(), path -> !ChangedPaths.isWithin(path, unwanted)),
                        unwanted,
                        moved)),
                List.of(),
                ImmutableList.copyOf(Iterables.concat(first, updates, last)));
    }

    /** The entries that are deleted here and stay on the device. */
    public Map<Path, LeftBehind> leftBehind() {
        return Maps.filterKeys(deletes.leftBehind(), path -> !ChangedPaths.isWithin(path, unwanted));
    }

    /** Adds the operations for one path. A list that gets entries of others back is sent as a whole. */
    private void add(Path place) throws BackendRefusedException, BackendUnavailableException {
        if (serviceLists.rebuilt().stream().anyMatch(list -> Nodes.isWithin(place, list))) {
            return;
        }
        Instance at = PathResolver.resolve(intended.model(), place);
        Optional<NormalizedNode> node = unwritten.read(at.id());
        if (node.isPresent()) {
            send(new Match(at, node.get()));
        }
    }

    private void send(Match node) throws BackendRefusedException, BackendUnavailableException {
        Instance at = node.instance();
        NormalizedNode wanted = intended.read(at.id()).orElse(null);
        if (hasFrom
                && from.stream()
                        .allMatch(one -> UserOrder.isSame(
                                        node.node(), one.read(at.id()).orElse(null))
                                || UserOrder.isSame(wanted, one.read(at.id()).orElse(null)))) {
            return;
        }
        if (UserOrder.isList(at)) {
            sendList(at);
            return;
        }
        NormalizedNode rest = UserOrder.without(node.node());
        if (!(rest instanceof ContainerNode container
                && container.isEmpty()
                && !at.schema().presence())) {
            updates.add(Updates.of(at, rest));
        }
        sendListsIn(node);
    }

    private void sendListsIn(Match parent) throws BackendRefusedException, BackendUnavailableException {
        if (!UserOrder.isIn(parent.node())) {
            return;
        }
        Set<Path> lists = new LinkedHashSet<>();
        for (Match child : Nodes.below(unwritten, parent.instance())) {
            if (UserOrder.isEntry(child.instance())) {
                lists.add(Nodes.list(child.instance().path()));
            } else {
                sendListsIn(child);
            }
        }
        for (Path list : lists) {
            sendList(PathResolver.resolve(intended.model(), list));
        }
    }

    public static boolean placesEntries(List<TargetSnapshot> from, TargetSnapshot intended, Path list) {
        return from.stream().anyMatch(one -> UserOrder.placesEntries(one, intended, list));
    }

    /** Sends an ordered list. The entries that are in the right position are updated one by one. The others are deleted and appended. */
    private void sendList(Instance list) throws BackendRefusedException, BackendUnavailableException {
        List<Match> entries = Nodes.at(intended, list.path());
        if (entries.stream().anyMatch(entry -> entry.instance().path().hasWildcard())) {
            updates.add(Updates.ofEntries(list, entries)); // a key whose value is "*" has no path
            return;
        }
        sentLists.add(list.path());
        boolean isPlaced = !hasFrom
                || placesEntries(from, intended, list.path())
                || serviceLists.rebuilt().contains(list.path());
        ListOnDevice present = isPlaced ? read(list, entries).orElse(null) : null;
        if (present == null) {
            sendAll(Nodes.at(unwritten, list.path()));
            return;
        }

        List<Match> order = serviceLists.order(list.path(), entries, present, deleted).stream()
                .filter(entry -> !Nodes.isWithin(entry.instance().path(), device.attributed()))
                .toList();
        int inPlace = present.inPlace(order, deleted);
        sendAll(order.subList(0, inPlace).stream()
                .flatMap(entry -> Nodes.at(unwritten, entry.instance().path()).stream())
                .toList());
        if (inPlace < order.size()) {
            append(list, order.subList(inPlace, order.size()), present);
        }
    }

    private void sendAll(List<Match> entries) throws BackendRefusedException, BackendUnavailableException {
        for (Match entry : entries) {
            send(entry);
        }
    }

    private Optional<ListOnDevice> read(Instance list, List<Match> entries)
            throws BackendRefusedException, BackendUnavailableException {
        Optional<PresentTree> present = device.ofList(list, intended);
        if (present.isEmpty()
                && (serviceLists.hasReturning(list.path(), entries)
                        || from.stream().anyMatch(one -> UserOrder.differs(one, intended, list.path())))) {
            throw ListOnDevice.cannotMove(list.path(), "the device does not tell what its entries hold");
        }
        return present.map(tree -> new ListOnDevice(
                intended.model(), list.path(), tree, serviceLists.basis().memory()));
    }

    private void append(Instance list, List<Match> entries, ListOnDevice present)
            throws BackendRefusedException, BackendUnavailableException {
        Set<Path> saved = serviceLists.restored().get(list.path()).stream()
                .map(entry -> entry.instance().path())
                .collect(Collectors.toSet());

        List<Match> written = new ArrayList<>();
        List<Update> inOurs = new ArrayList<>();
        for (Match entry : entries) {
            Path path = entry.instance().path();
            boolean isOurs = !Nodes.at(intended, path).isEmpty();
            written.add(isOurs || saved.contains(path) ? entry : present.copy(entry, deleted));
            if (saved.contains(path)) {
                appended.add(path);
            }
            if (present.has(path) && !unwanted.contains(path)) {
                moved.add(path);
                inOurs.addAll(isOurs ? present.ofOthers(path, ours(), unwanted) : List.of());
            }
        }
        present.requireNoSkippedAfter(Set.copyOf(moved), device);
        updates.add(Updates.ofEntries(list, written));
        updates.addAll(inOurs);
    }
}
