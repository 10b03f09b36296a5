package dev.trimtab.southbound.service;

import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds what has to be imported before a change, since the change refers to nodes that a device has and the configuration lacks. It reads
 * devices, and changes nothing. Thread-safe. Source: ADR 153.
 */
public record PriorImports(Backends backends, ReadService reads, TransactionService transactions) {
    private static final int TARGETS_AT_ONCE = 50;
    /** A refusal waits for so many devices at most. */
    private static final int OFFERS_MAX = 20;

    /**
     * The import of one target.
     *
     * @param places the imported entries and leaf-lists
     * @param isEnforced whether the server will revert what others change there
     */
    public record Import(
            TargetId target,
            Revision revision,
            Lineage lineage,
            List<Path> places,
            List<Operation> operations,
            boolean isEnforced) {}

    /**
     * The imports that some operations need. Adding, removing and moving always import what they refer to.
     *
     * @param isRequested selects the other operations that do
     * @throws FailureException if a device cannot be read, and the meaning of an operation depends on it
     */
    public List<Import> of(Principal principal, List<Operation> operations, Predicate<Operation> isRequested) {
        return byTarget(operations.stream().filter(one -> isRelative(one) || isRequested.test(one)))
                .gather(Gatherers.mapConcurrent(TARGETS_AT_ONCE, own -> of(principal, own)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The imports that could help some refused operations. A device that cannot be read has none. */
    public List<Import> offers(Principal principal, List<Operation> operations) {
        return byTarget(operations.stream())
                .limit(OFFERS_MAX)
                .gather(Gatherers.mapConcurrent(OFFERS_MAX, own -> {
                    try {
                        return of(principal, own);
                    } catch (FailureException _) {
                        return Optional.<Import>empty();
                    }
                }))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * A wildcard stands for the leaf-lists that are configured. This refuses the edits of which a device has further ones.
     *
     * @param patterns edits of leaf-lists with wildcards in their paths, each for one target
     */
    public void requireAllReached(Principal principal, List<Operation> patterns) {
        patterns.stream()
                .gather(Gatherers.mapConcurrent(TARGETS_AT_ONCE, edit -> unreached(principal, edit)))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(reason -> {
                    throw new Failure.FailedPrecondition(reason).asException();
                });
    }

    private Optional<String> unreached(Principal principal, Operation edit) {
        BackendController device = device(edit.target()).orElse(null);
        VisibleTarget reader = device == null
                ? null
                : reads.find(principal, Action.READ, edit.target()).orElse(null);
        if (device == null || reader == null) {
            return Optional.empty();
        }
        TargetSnapshot present = reader.view().snapshot();
        TargetSnapshot shown;
        try {
            shown = read(device, present).snapshot(present);
        } catch (FailureException e) {
            return Optional.of("nothing is changed, because * depends on what the device of target " + edit.target()
                    + " has, and that cannot be read: " + e.failure().message());
        }
        return Nodes.at(shown, edit.path()).stream()
                .map(list -> list.instance().path())
                .filter(list -> Nodes.at(present, list).isEmpty()
                        && reader.visibility().withSecretEntries().seesAllOf(list))
                .findFirst()
                .map(list -> "nothing is changed, because * reaches only imported leaf-lists, and the device of target "
                        + edit.target() + " also has " + list + ". Name the entries, or first run: trimtab import "
                        + edit.target() + " --path '"
                        + Path.of(new PathElement(list.elements().getFirst().name()))
                        + "' (or with -l, for many targets)");
    }

    private Optional<BackendController> device(TargetId target) {
        return backends.of(target).stream()
                .filter(one -> one.isDevice()
                        && !one.connection().isObserved()
                        && !ManagementPolicy.of(one.connection()).writesUnread())
                .findFirst();
    }

    /** Whether an operation is about some values or entries among those that a list has. */
    public static boolean isRelative(Operation operation) {
        return operation instanceof Operation.Values || operation instanceof Operation.Move;
    }

    private Stream<List<Operation>> byTarget(Stream<Operation> operations) {
        return operations
                .filter(one ->
                        !(one instanceof Operation.Require) && !one.path().hasWildcard())
                .collect(Collectors.groupingBy(Operation::target, TreeMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    private Optional<Import> of(Principal principal, List<Operation> operations) {
        TargetId target = operations.getFirst().target();
        BackendController device = device(target).orElse(null);
        VisibleTarget reader = device == null
                ? null
                : reads.find(principal, Action.READ, target).orElse(null);
        if (device == null || reader == null) {
            return Optional.empty();
        }
        TargetSnapshot present = reader.view().snapshot();
        PolicyDecision writer = reads.authorizer().decide(principal, Action.WRITE, target);
        // No rule has judged what a device has, and a secret key would confirm a guess.
        Predicate<Path> isAllowed = place -> writer.allows(place)
                && reader.visibility().withSecretEntries().seesAllOf(place)
                && !SecretKeys.areIn(present.model().root(), place);
        var missing = new MissingNodes(present, isAllowed);
        operations.forEach(missing::add);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        DeviceConfiguration found;
        try {
            found = read(device, present);
        } catch (FailureException e) {
            if (missing.areOnlyLeafLists()
                    && operations.stream()
                            .allMatch(one -> one instanceof Operation.Values values && !values.isRemoval())) {
                return Optional.empty(); // delivery merges the added values when the device answers
            }
            throw new Failure.FailedPrecondition(
                            "nothing is changed, because the change depends on what the device of target " + target
                                    + " has, and that cannot be read: "
                                    + e.failure().message())
                    .asException();
        }
        missing.mistake(found.snapshot(present), operations).ifPresent(reason -> {
            throw new Failure.FailedPrecondition("nothing is changed, because at target " + target + " " + reason)
                    .asException();
        });
        // What was deleted here and has not left the device yet is no colleague's.
        MissingNodes.Found shown = missing.at(found, device.sent());
        return Optional.of(new Import(
                        target,
                        present.revision(),
                        Lineage.importFrom(device.id().name()).merging(shown.merged()),
                        shown.places(),
                        shown.operations(),
                        ManagementPolicy.of(device.connection()).correctsDrift()))
                .filter(one -> !one.operations().isEmpty());
    }

    private DeviceConfiguration read(BackendController device, TargetSnapshot present) {
        if (device.hold().isOn()) {
            throw new Failure.FailedPrecondition("it is held; see 'trimtab targets " + present.target() + "'")
                    .asException();
        }
        return device.discover(present).beside(new ClaimIndex(transactions).of(present), present);
    }
}
