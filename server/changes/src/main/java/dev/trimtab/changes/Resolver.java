package dev.trimtab.changes;

import com.google.common.collect.Streams;
import dev.trimtab.changes.view.DeviceTimes;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.OperationsDigest;
import dev.trimtab.core.transaction.Expansion;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.service.PriorImports;
import dev.trimtab.southbound.service.SmallEdits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the command of some edits, and the imports that it needs. It reads devices, and stores nothing. Thread-safe. */
record Resolver(Kernel kernel, ChangeSets sets, DeviceViews devices, ImportFirst importFirst) {
    Resolved resolve(Change change, What.Edits edits) {
        return switch (edits) {
            case What.Operations(var operations, var expected, var lineages, var imports) -> {
                requireNoIdleDelete(change, operations, imports == null ? _ -> false : imports);
                yield plain(change, change.command(operations, expected).withLineages(lineages), imports);
            }
            case What.OfServer(Command command, var imports) -> {
                // Files and undos state a configuration. Only a workflow's own step asks for a delete.
                if (command.is(Source.Trait.REQUESTS_APPROVAL)
                        && !command.is(Source.Trait.FROM_FILES)
                        && !command.is(Source.Trait.UNDO)) {
                    requireNoIdleDelete(change, command.operations(), imports == null ? _ -> false : imports);
                }
                yield plain(change, command, imports);
            }
            case What.Transaction transaction -> transaction(change, transaction);
            case What.Back back -> back(change, back);
        };
    }

    /** Returns the transaction that the idempotency key of a change has led to. */
    Optional<CommitResult> earlier(Change change) {
        String key = change.terms().idempotencyKey();
        return key.isEmpty() ? Optional.empty() : kernel.transactions().earlier(change.principal(), key);
    }

    private Resolved plain(Change change, Command command, @Nullable Predicate<Operation> imports) {
        PriorImports.Plan plan =
                imports == null ? PriorImports.Plan.NONE : plan(change, new SmallEdits(command.operations(), imports));
        return new Resolved(command, command.operations(), null, plan.imports(), plan.warnings(), null);
    }

    private void requireNoIdleDelete(Change change, List<Operation> operations, Predicate<Operation> imports) {
        if (operations.stream().anyMatch(Operation.Delete.class::isInstance)
                && earlier(change).isEmpty()) {
            importFirst.requireNoIdleDelete(change.principal(), operations, imports);
        }
    }

    /** A repeated request has made its imports, so no device is read for it. */
    private PriorImports.Plan plan(Change change, SmallEdits edits) {
        return earlier(change).isPresent()
                ? PriorImports.Plan.NONE
                : importFirst.imports().of(change.principal(), edits);
    }

    private Resolved transaction(Change change, What.Transaction wanted) {
        Principal principal = change.principal();
        String draft = wanted.draft();
        List<Operation> drafts =
                draft == null ? List.of() : sets.require(principal, draft).operations();
        Expanded given = Expanded.of(wanted.written(), new Expansion(kernel.reads(), kernel.transactions(), principal));
        if (wanted.matched() != null
                && wanted.isWhole()
                && !OperationsDigest.of(given.all()).equals(wanted.matched())) {
            throw outdated("the selectors or wildcards match other targets or entries than in the dry run");
        }
        SmallEdits edits = given.edits(drafts);
        PriorImports.Plan plan = wanted.isWhole() ? plan(change, edits) : PriorImports.Plan.NONE;
        Expanded rest = given.after(plan);
        Command command = change.command(drafts, wanted.expected()).followedBy(rest.all());
        var resolved = new Resolved(command, edits.operations(), rest, plan.imports(), rest.warnings(), null);
        if (wanted.isWhole()) {
            requireNoIdleDelete(change, rest.all(), rest.from(Written::imports));
            return resolved;
        }
        try {
            kernel.transactions().examine(command);
        } catch (MistakesException e) {
            throw refusal(resolved, new MistakesException(RefusedEditsException.UNREADABLE, e.mistakes()));
        }
        throw new RefusedEditsException(RefusedEditsException.UNREADABLE, List.of(), null);
    }

    private Resolved back(Change change, What.Back wanted) {
        Way way = way(change, wanted.goal(), wanted.place());
        kernel.transactions().checkCount(way.operations().size());
        List<Written> written = Streams.mapWithIndex(
                        way.operations().stream(), (operation, index) -> new Written((int) index + 1, operation))
                .toList();
        Expanded edits = Expanded.asWritten(written);
        if (wanted.matched() != null && !Resolved.places(edits.all()).equals(wanted.matched())) {
            throw outdated("the device has changed since the dry run");
        }
        Map<TargetId, Revision> expected = new HashMap<>(way.expected());
        expected.putAll(wanted.expected());
        Command command = change.command(edits.all(), expected)
                .on(change.terms().orCommented(way.comment()))
                .withLineages(way.lineages());
        return new Resolved(command, command.operations(), edits, way.imports(), way.warnings(), way);
    }

    private Way way(Change change, What.Goal goal, Path place) {
        Principal principal = change.principal();
        var restores = new DeviceRestores(kernel, devices);
        var times = new DeviceTimes(devices);
        return switch (goal) {
            case What.Goal.Version(var target, var source, var time) ->
                restores.of(principal, target, source, time, place);
            case What.Goal.Selected(var selector, var time) -> restores.of(principal, selector, time, place);
            case What.Goal.OfRevision(var target, var revision)
            when times.isArchived(target) ->
                restores.of(principal, target, target, times.of(principal, target, revision), place);
            case What.Goal.OfRevision(var target, var revision) -> {
                Way way = new WayBack(kernel, devices.past()).find(principal, target, revision, place);
                if (change.options().how() instanceof How.Deferred) {
                    throw new Failure.FailedPrecondition("target " + target
                                    + " has no archive, so its way back cannot be verified, scheduled or made in waves;"
                                    + " use confirm-within")
                            .asException();
                }
                yield way;
            }
        };
    }

    private static FailureException outdated(String reason) {
        return new Failure.FailedPrecondition(reason + ". Preview the change again").asException();
    }

    /** Blames the mistakes of a command on its written operations, and offers an import if that could help. */
    FailureException refusal(Resolved resolved, MistakesException refused) {
        Expanded written = resolved.written();
        if (written == null) {
            return refused;
        }
        Set<TargetId> targets = refused.mistakes().stream().map(Mistake::target).collect(Collectors.toSet());
        List<Operation> invalid = refused.failure() instanceof Failure.Invalid
                ? unimported(resolved)
                        .filter(one -> !SmallEdits.isRelative(one) && targets.contains(one.target()))
                        .toList()
                : List.of();
        return new RefusedEditsException(
                refused.failure(),
                written.blame(
                        refused.mistakes(),
                        resolved.command().operations().size() - written.all().size()),
                importFirst.offer(resolved.command().principal(), invalid).orElse(null));
    }

    /** The written operations that could import, and do not. */
    private static Stream<Operation> unimported(Resolved resolved) {
        Expanded written = resolved.written();
        return written == null || resolved.back() != null
                ? Stream.empty()
                : written.all().stream().filter(written.from(Written::imports).negate());
    }
}
