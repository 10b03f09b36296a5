package dev.trimtab.southbound.service;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.observe.ResolvedEdit;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Finds what has to be imported before a change, since the change refers to nodes that a device has and the configuration lacks. It only
 * reads devices. Thread-safe. Source: ADR 153.
 */
public record PriorImports(Backends backends, ReadService reads, TransactionService transactions) {
    private static final int TARGETS_AT_ONCE = 50;
    /** A refusal reads at most this many devices to suggest an import. */
    private static final int OFFERS_MAX = 20;

    /** A warning names at most this many entries of each target. */
    private static final int ENTRIES_MAX = 5;

    /**
     * The import of one target.
     *
     * @param isEnforced whether the server will revert what others change there
     */
    public record Import(
            TargetId target, Revision revision, Lineage lineage, MissingNodes.Found found, boolean isEnforced) {
        /** The imported entries and leaf-lists. */
        public List<Path> places() {
            return found.places();
        }

        public List<Operation> operations() {
            return found.operations();
        }
    }

    /**
     * A warning about one target, for the answer to the change.
     *
     * @param isSkip whether it explains why an operation is left out there
     * @param entry the keys of the entry that is left out; empty if it is about the target
     */
    public record Remark(String text, boolean isSkip, TargetId target, String entry) {}

    /**
     * The imports that come before a change.
     *
     * @param skipped the very operations that a wildcard or a selector has led to, and that are left out
     */
    public record Plan(List<Import> imports, Set<Operation> skipped, List<Remark> remarks) {
        public static final Plan NONE = new Plan(List.of(), Set.of(), List.of());

        /** One sentence for each cause, with all its targets. */
        public List<String> warnings() {
            Map<String, SetMultimap<TargetId, String>> byCause = new LinkedHashMap<>();
            remarks.forEach(one -> byCause.computeIfAbsent(
                            one.text() + (one.isSkip() ? ". So nothing is changed at " : ", at "),
                            _ -> LinkedHashMultimap.create())
                    .put(one.target(), one.entry()));
            return byCause.entrySet().stream()
                    .map(cause -> cause.getValue().asMap().entrySet().stream()
                            .map(target -> named(target.getKey(), target.getValue()))
                            .collect(Collectors.joining(", ", cause.getKey(), "")))
                    .toList();
        }

        private static String named(TargetId target, Collection<String> entries) {
            String more = entries.size() > ENTRIES_MAX ? " and " + (entries.size() - ENTRIES_MAX) + " more" : "";
            return entries.contains("")
                    ? target.value()
                    : entries.stream().limit(ENTRIES_MAX).collect(Collectors.joining(", ", target + " (", more + ")"));
        }
    }

    /**
     * The imports that a change needs, and what it leaves out.
     *
     * @throws FailureException if an operation would do harm, or its meaning depends on a device that cannot be read
     */
    public Plan of(Principal principal, SmallEdits edits) {
        var all = new Plan(new ArrayList<>(), Sets.newIdentityHashSet(), new ArrayList<>());
        edits.alsoImporting(deletesOfPartialEntries(principal, edits.operations()))
                .byTarget()
                .gather(Gatherers.mapConcurrent(TARGETS_AT_ONCE, own -> of(principal, own.getKey(), own.getValue())))
                .flatMap(Optional::stream)
                .forEach(one -> {
                    all.imports().addAll(one.imports());
                    all.skipped().addAll(one.skipped());
                    all.remarks().addAll(one.remarks());
                });
        return all;
    }

    /** Selects the deletes of partly imported entries. Without an import, such a delete would remove only some values of an entry that stays. */
    private Predicate<Operation> deletesOfPartialEntries(Principal principal, List<Operation> operations) {
        Set<Operation> found = Sets.newIdentityHashSet();
        operations.stream()
                .filter(Operation.Delete.class::isInstance)
                .collect(Collectors.groupingBy(Operation::target))
                .forEach((target, deletes) -> device(target)
                        .flatMap(device -> reads.find(principal, Action.READ, target)
                                .map(reader -> ofPartialEntries(
                                        deletes, device.records(), reader.view().snapshot())))
                        .ifPresent(found::addAll));
        return found::contains;
    }

    private static List<Operation> ofPartialEntries(
            List<Operation> deletes, BackendRecords records, TargetSnapshot present) {
        Set<Path> partial = Set.copyOf(records.partial().paths());
        List<Path> shared = records.memory().paths(DeviceMemory.Kind.SHARED);
        return ResolvedEdit.all(partial.isEmpty() && shared.isEmpty() ? List.of() : deletes, present).stream()
                .filter(edit -> Nodes.isEntity(edit.at())
                        && present.read(edit.at().id()).isPresent())
                .filter(edit -> partial.contains(edit.at().path())
                        || shared.stream().anyMatch(edit.at().path()::contains))
                .map(ResolvedEdit::operation)
                .toList();
    }

    /** The imports that could help some refused operations. A device that cannot be read has none. */
    public List<Import> offers(Principal principal, List<Operation> operations) {
        return new SmallEdits(operations, _ -> true)
                .byTarget()
                .limit(OFFERS_MAX)
                .gather(Gatherers.mapConcurrent(OFFERS_MAX, own -> {
                    try {
                        return of(principal, own.getKey(), own.getValue());
                    } catch (FailureException _) {
                        return Optional.<Plan>empty();
                    }
                }))
                .flatMap(plan -> plan.stream().flatMap(one -> one.imports().stream()))
                .toList();
    }

    /**
     * Returns the deletes that would do nothing, although a device has their entry or value. A device that cannot be read has none. A
     * delete that comes with a new value for its node does not count.
     */
    public List<Operation> idleDeletes(Principal principal, List<Operation> all, Predicate<Operation> counts) {
        Map<TargetId, List<Operation>> byTarget =
                all.stream().collect(Collectors.groupingBy(Operation::target, TreeMap::new, Collectors.toList()));
        return byTarget.entrySet().stream()
                .filter(own -> own.getValue().stream().anyMatch(Operation.Delete.class::isInstance)
                        && device(own.getKey()).isPresent())
                .gather(Gatherers.mapConcurrent(
                        TARGETS_AT_ONCE,
                        own -> device(own.getKey())
                                .flatMap(device -> reads.find(principal, Action.READ, own.getKey())
                                        .map(reader -> idleDeletes(device, reader, own.getValue(), counts)))
                                .orElse(List.of())))
                .flatMap(List::stream)
                .toList();
    }

    private List<Operation> idleDeletes(
            BackendController device, VisibleTarget reader, List<Operation> own, Predicate<Operation> counts) {
        TargetSnapshot present = reader.view().snapshot();
        List<Operation> deletes = own.stream()
                .filter(one -> one instanceof Operation.Delete && counts.test(one))
                .toList();
        List<Operation> absent = ResolvedEdit.all(deletes, present).stream()
                .filter(edit -> (Nodes.isEntity(edit.at())
                                || Nodes.isValue(edit.at().schema()))
                        && present.read(edit.at().id()).isEmpty()
                        && device.sent().stream()
                                .allMatch(
                                        sent -> Nodes.at(sent, edit.at().path()).isEmpty())
                        && own.stream()
                                .noneMatch(other -> other.value() != null
                                        && Nodes.isWithin(
                                                other.path(), edit.operation().path())))
                .map(ResolvedEdit::operation)
                .toList();
        if (absent.isEmpty()) {
            return List.of();
        }
        try {
            TargetSnapshot shown = read(device, present).snapshot(present);
            return ResolvedEdit.all(absent, shown).stream()
                    .filter(edit -> shown.read(edit.at().id())
                            .filter(node -> !Nodes.isDefault(edit.at().schema(), node))
                            .isPresent())
                    .map(ResolvedEdit::operation)
                    .toList();
        } catch (FailureException _) {
            return List.of();
        }
    }

    /** Commits some imports. The entries that they take in part are marked first, so that no policy ever takes one for whole. */
    public CommitResult commit(List<Import> all, Supplier<CommitResult> commit) {
        all.stream()
                .filter(one -> !one.found().partial().isEmpty())
                .gather(Gatherers.mapConcurrent(TARGETS_AT_ONCE, this::markPartial))
                .forEach(_ -> {});
        CommitResult result = commit.get();
        all.stream()
                .filter(one -> !one.found().completed().isEmpty())
                .forEach(one -> device(one.target())
                        .ifPresent(device -> device.records()
                                .partial()
                                .forget(
                                        one.revision(),
                                        entry -> Nodes.isWithin(
                                                entry, one.found().completed()))));
        return result;
    }

    private Import markPartial(Import one) {
        device(one.target())
                .ifPresent(device -> device.records()
                        .partial()
                        .addParts(one.revision().next(), List.copyOf(one.found().partial())));
        return one;
    }

    private Optional<BackendController> device(TargetId target) {
        return backends.of(target).stream()
                .filter(one -> one.isDevice()
                        && !one.connection().isObserved()
                        && !ManagementPolicy.of(one.connection()).writesUnread())
                .findFirst();
    }

    private Optional<Plan> of(Principal principal, TargetId target, SmallEdits edits) {
        return reads.find(principal, Action.READ, target)
                .map(reader -> new PriorImport(
                                device(target).orElse(null),
                                reader,
                                reads.authorizer().decide(principal, Action.WRITE, target),
                                edits)
                        .plan(device -> read(device, reader.view().snapshot())));
    }

    private DeviceConfiguration read(BackendController device, TargetSnapshot present) {
        if (device.hold().isOn()) {
            throw new Failure.FailedPrecondition("it is held; see 'trimtab targets " + present.target() + "'")
                    .asException();
        }
        return device.imports()
                .discover(present)
                .withLearned(present)
                .beside(new ClaimIndex(transactions).of(present), present);
    }
}
