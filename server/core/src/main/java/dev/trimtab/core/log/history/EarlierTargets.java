package dev.trimtab.core.log.history;

import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.TransactionPart;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Distinguishes a target from a removed one of the same name. Rights go by the name, and the new target may be somebody else's: what the log has from
 * before it was added is not its history.
 *
 * <p>The changes of {@code system} say when each target was added. They are read at the first question, and afterwards only the new ones.
 * Thread-safe.
 */
public final class EarlierTargets {
    /** So many new transactions are read one by one; of more only those that changed {@code system}. */
    private static final int READ_ALL_MAX = 100;

    private static final List<PathElement> LIST = TargetCatalog.TARGETS.elements();

    private final ConfigStore store;
    private final LoadedModel system;
    private final Map<String, NavigableMap<Long, Lives.Event>> events = new HashMap<>();
    private long read;

    /** The newest transaction that may have removed a target. */
    private long lastRemoval;

    public EarlierTargets(ConfigStore store, Models models) {
        this.store = store;
        this.system = models.system().model();
    }

    /** A reader of all of {@code system} has rights beyond single targets, and sees removed ones in the history. */
    public static boolean areShownTo(Principal principal, Authorizer authorizer) {
        return authorizer.decide(principal, Action.READ, TargetId.SYSTEM).allows(Path.ROOT);
    }

    /** Whether a reader is known to see every target of a transaction, without a look at each target. */
    public boolean showsAllOf(TransactionPart part, Principal reader, Authorizer authorizer) {
        return authorizer.readsEveryTarget(reader)
                && (areShownTo(reader, authorizer) || (!part.changesSystem() && lastRemoval() <= part.index()));
    }

    private synchronized long lastRemoval() {
        catchUp();
        return lastRemoval;
    }

    /** The transaction that last added a target of this name; 0 if the log has none. */
    public long addedBy(TargetId target) {
        return target.equals(TargetId.SYSTEM) ? 0 : addedBy(target.value());
    }

    private synchronized long addedBy(String name) {
        catchUp();
        for (Lives.Event event : eventsOf(name).reversed()) {
            if (event.adds()) {
                return event.index();
            }
        }
        return 0;
    }

    /** Unlike a target's history, its archive goes on after the undo of its removal. */
    public synchronized Lives lives(TargetId target) {
        catchUp();
        return new Lives(eventsOf(target.value()));
    }

    private SequencedCollection<Lives.Event> eventsOf(String name) {
        return events.getOrDefault(name, Collections.emptyNavigableMap()).sequencedValues();
    }

    private void catchUp() {
        long last = store.lastIndex();
        if (store.indexes().count(read, last) > READ_ALL_MAX) {
            for (var log = ReverseHistory.of(store, TargetId.SYSTEM, last + 1);
                    log.hasNext() && log.peek().index() > read; ) {
                note(log.next());
            }
            read = last;
        }
        while (read < last) {
            for (CommittedTransaction committed : store.read(read + 1, READ_ALL_MAX)) {
                if (committed.revisions().containsKey(TargetId.SYSTEM)) {
                    note(TransactionCodec.decode(committed));
                }
                read = committed.index();
            }
        }
    }

    private void note(Transaction transaction) {
        TargetChange change = Objects.requireNonNull(transaction.targets().get(TargetId.SYSTEM));
        for (Edit edit : change.edits()) {
            Set<String> before = names(edit.path(), edit.before());
            Set<String> after = edit instanceof Edit.Put put ? names(put.path(), put.json()) : Set.of();
            for (String name : Sets.symmetricDifference(before, after)) {
                var event = new Lives.Event(
                        transaction.index(),
                        transaction.time(),
                        after.contains(name),
                        change.revision(),
                        change.lineage());
                events.computeIfAbsent(name, _ -> new TreeMap<>()).put(event.index(), event);
            }
            if (edit.path().contains(TargetCatalog.TARGETS) || isEntry(edit.path())) {
                boolean isAddition = edit instanceof Edit.Put put && put.before() == null;
                lastRemoval = Math.max(lastRemoval, isAddition ? 0 : transaction.index());
            }
        }
    }

    /** The targets whose whole entry is in a value at {@code path}. */
    private Set<String> names(Path path, @Nullable String json) {
        Optional<String> entry = entryOf(path);
        if (json == null || (entry.isEmpty() && !path.contains(TargetCatalog.TARGETS))) {
            return Set.of();
        }
        if (entry.isPresent()) {
            return path.elements().size() == LIST.size() ? Set.of(entry.get()) : Set.of();
        }
        Instance at = PathResolver.logged(system, path);
        var steps = PathResolver.resolve(system, TargetCatalog.TARGETS).id().getPathArguments();
        return NormalizedNodes.findNode(
                        TreeEdits.decode(system, at, json),
                        steps.subList(at.id().getPathArguments().size(), steps.size()))
                .stream()
                .flatMap(list -> ((MapNode) list).body().stream())
                .flatMap(target -> target.name().values().stream())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    private static boolean isEntry(Path path) {
        return entryOf(path).isPresent() && path.elements().size() == LIST.size();
    }

    /** The name of the target in whose entry a path of {@code system} is. */
    private static Optional<String> entryOf(Path path) {
        return path.elements().size() >= LIST.size()
                        && TargetCatalog.TARGETS.parent().contains(path)
                ? Optional.ofNullable(
                        path.elements().get(LIST.size() - 1).keys().get("name"))
                : Optional.empty();
    }

    /** A reader's view of {@code system} in transaction {@code index}. It hides the entries of targets whose names were reused. */
    Visibility ofSystem(Visibility reader, long index) {
        return without(reader, name -> addedBy(name) > index);
    }

    /** The same for a past configuration of {@code system}. */
    public Visibility ofSystem(Visibility reader, TargetSnapshot past) {
        return without(
                reader,
                name -> addedBy(name) > past.transaction()
                        && past.read(PathResolver.resolve(system, TargetCatalog.entry(new TargetId(name)))
                                        .id())
                                .isPresent());
    }

    private static Visibility without(Visibility reader, Predicate<String> hidden) {
        return new Visibility() {
            @Override
            public boolean visible(Path path) {
                return reader.visible(path) && entryOf(path).filter(hidden).isEmpty();
            }

            @Override
            public boolean reveals(Path leaf) {
                return reader.reveals(leaf);
            }
        };
    }
}
