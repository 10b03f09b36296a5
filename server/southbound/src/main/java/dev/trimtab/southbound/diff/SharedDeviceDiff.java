package dev.trimtab.southbound.diff;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendChange.Update;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private final List<TargetSnapshot> held;
    private final TargetSnapshot intended;
    /** Whether the backend has one of {@link #held}, node by node; otherwise it may have lost any of it. */
    private final boolean hasHeld;

    private final OwnDeletes deletes;
    private final List<Match> restored;
    private final List<Path> moved = new ArrayList<>();
    private final List<Update> updates = new ArrayList<>();

    private SharedDeviceDiff(
            Backend backend,
            List<TargetSnapshot> held,
            TargetSnapshot intended,
            PriorValues.Basis basis,
            List<Path> places,
            boolean hasHeld)
            throws BackendRefusedException, BackendUnavailableException {
        this.device = new DeviceReads(backend);
        var prior = new PriorState(basis, intended, places, device);
        this.restored = prior.restored();
        var leafLists = new SharedLeafLists(device, held, prior.released());
        this.held = held;
        this.intended = leafLists.addTo(intended, basis.claims(), places);
        this.hasHeld = hasHeld;
        this.deletes = new OwnDeletes(device, held, this.intended, leafLists, prior.released());
        for (Path place : places) {
            add(place);
        }
    }

    /**
     * Everything that is intended, since the backend may have lost any of it.
     *
     * @param held every configuration of which the backend may have something
     * @throws BackendRefusedException when entries cannot be moved without losing what others have configured
     */
    public static SharedDeviceDiff whole(
            List<TargetSnapshot> held, TargetSnapshot intended, PriorValues.Basis basis, Backend backend)
            throws BackendRefusedException, BackendUnavailableException {
        return new SharedDeviceDiff(backend, held, intended, basis, List.of(Path.ROOT), false);
    }

    /**
     * The difference at the nodes that changed since.
     *
     * @param held the configurations that the server has sent; several where it is not known which changes reached it
     * @param touched paths of every edit from one of them to {@code intended}
     * @throws BackendRefusedException as {@link #whole}
     */
    public static SharedDeviceDiff between(
            List<TargetSnapshot> held,
            TargetSnapshot intended,
            PriorValues.Basis basis,
            List<Path> touched,
            Backend backend)
            throws BackendRefusedException, BackendUnavailableException {
        List<Path> places = ChangedPaths.places(intended.model(), touched, list -> placesEntries(held, intended, list));
        return new SharedDeviceDiff(backend, held, intended, basis, ChangedPaths.outermost(places), true);
    }

    /** The values of others are written back first, so that another case of their choice wins. Those in moved entries come after the entry. */
    public BackendChange change(long term) {
        List<Update> first = new ArrayList<>();
        List<Update> last = new ArrayList<>();
        for (Match theirs : Iterables.concat(deletes.rests(), restored)) {
            boolean isMoved = moved.stream()
                    .anyMatch(entry -> entry.contains(theirs.instance().path()));
            (isMoved ? last : first).add(Updates.of(theirs.instance(), theirs.node()));
        }
        return new BackendChange(
                term,
                ImmutableList.copyOf(Iterables.concat(deletes.paths(), moved)),
                List.of(),
                ImmutableList.copyOf(Iterables.concat(first, updates, last)));
    }

    /** The entries that are deleted here and stay on the device, because others have configured something in them. */
    public List<Path> leftBehind() {
        return deletes.leftBehind();
    }

    private void add(Path place) throws BackendRefusedException, BackendUnavailableException {
        deletes.add(place);
        Instance at = PathResolver.resolve(intended.model(), place);
        Optional<NormalizedNode> node = intended.read(at.id());
        if (node.isPresent()) {
            send(new Match(at, node.get()));
        }
    }

    private void send(Match node) throws BackendRefusedException, BackendUnavailableException {
        Instance at = node.instance();
        if (hasHeld
                && held.stream()
                        .allMatch(one ->
                                UserOrder.isSame(node.node(), one.read(at.id()).orElse(null)))) {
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
        for (Match child : Nodes.below(intended, parent.instance())) {
            if (child.instance().isEntry() && child.instance().schema().orderedByUser()) {
                lists.add(Nodes.list(child.instance().path()));
            } else {
                sendListsIn(child);
            }
        }
        for (Path list : lists) {
            sendList(PathResolver.resolve(intended.model(), list));
        }
    }

    private static boolean placesEntries(List<TargetSnapshot> held, TargetSnapshot intended, Path list) {
        return held.stream().anyMatch(one -> UserOrder.placesEntries(one, intended, list));
    }

    /** The entries that are in their place are updated one by one. The others are deleted and appended. */
    private void sendList(Instance list) throws BackendRefusedException, BackendUnavailableException {
        List<Match> entries = Nodes.at(intended, list.path());
        if (entries.stream().anyMatch(entry -> entry.instance().path().hasWildcard())) {
            updates.add(Updates.ofEntries(list, entries)); // a key whose value is "*" has no path
            return;
        }
        Optional<ListOnDevice> present =
                !hasHeld || placesEntries(held, intended, list.path()) ? read(list) : Optional.empty();
        int inPlace = present.map(one -> one.inPlace(entries)).orElse(entries.size());
        for (Match entry : entries.subList(0, inPlace)) {
            send(entry);
        }
        if (present.isPresent() && inPlace < entries.size()) {
            append(list, entries.subList(inPlace, entries.size()), present.get());
        }
    }

    private Optional<ListOnDevice> read(Instance list) throws BackendRefusedException, BackendUnavailableException {
        Optional<PresentTree> present = device.ofList(list, intended);
        if (present.isEmpty() && held.stream().anyMatch(one -> UserOrder.differs(one, intended, list.path()))) {
            throw ListOnDevice.cannotMove(list.path(), "the device does not tell what its entries hold");
        }
        return present.map(tree -> new ListOnDevice(intended.model(), list.path(), tree));
    }

    private void append(Instance list, List<Match> entries, ListOnDevice present) throws BackendRefusedException {
        updates.add(Updates.ofEntries(list, entries));
        List<TargetSnapshot> ours =
                Stream.concat(held.stream(), Stream.of(intended)).toList();
        for (Match entry : entries) {
            Path path = entry.instance().path();
            if (present.has(path)) {
                moved.add(path);
                updates.addAll(present.ofOthers(path, ours));
            }
        }
    }
}
