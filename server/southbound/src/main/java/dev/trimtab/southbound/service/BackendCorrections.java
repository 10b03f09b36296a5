package dev.trimtab.southbound.service;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.drift.CorrectionPlan;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.HostKeys;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.preview.BackendEffects;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.service.BackendDrift.VisibleDrift;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.SystemHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans and requests corrections, which give backends their configuration again. That needs the right to change all of it. Thread-safe. */
public record BackendCorrections(Backends backends, ReadService reads, TransactionService transactions) {
    private static final String UNREAD =
            "the backend cannot be read now, so it is not known whom a correction would give access again. Wait until the backend can be read, or choose to restore the access. On the command line, give --restore-access";

    /** What a correction after a restore does with the access that the backend has revoked. */
    public enum Access {
        UNDECIDED,
        RESTORE,
        WITHHOLD
    }

    /**
     * What a caller asks for.
     *
     * @param backend the name of one; empty for all
     * @param freesValues whether pools may hand out again what the backends used at a restore
     * @param isOfMany whether the caller has not named the target. Only the holds after a restore or after observing end then
     * @param trusted the system behind an adapter, or the target's name for its device, that is accepted without an identity check; empty
     *     for none
     * @param consent to the effects for which delivery holds a change back
     */
    public record Request(
            String backend,
            boolean freesValues,
            Access access,
            boolean mayDeleteMost,
            boolean isOfMany,
            String trusted,
            Consent consent) {
        public static final Request OF_MANY = new Request("", false, Access.UNDECIDED, false, true);

        public Request(String backend, boolean freesValues, Access access, boolean mayDeleteMost, boolean isOfMany) {
            this(backend, freesValues, access, mayDeleteMost, isOfMany, "", Consent.NONE);
        }
    }

    /** A held backend. The correction skips it unless it {@code ends} the hold. */
    public record Held(String backend, String since, boolean ends) {}

    /** A requested correction, with the revoked access that was removed from the configuration too. */
    public record Requested(List<Held> holds, List<Path> withheld) {}

    /**
     * What a correction would do.
     *
     * @param revoked the access that it gives again, unless the request withholds that
     * @param effects of the changes that wait
     * @param refusal why the request would be refused; empty if it would not
     */
    public record Plan(
            List<VisibleDrift> drift,
            List<Held> holds,
            List<Path> revoked,
            List<DestructiveEffect> effects,
            boolean deletesMost,
            String refusal) {}

    /** Reads the backends, and changes nothing. */
    public Plan plan(Principal principal, TargetId target, Request request) {
        VisibleTarget visible = correctable(principal, target);
        TargetSnapshot present = visible.view().snapshot();
        List<Held> holds = holds(target, request);
        List<BackendController> chosen = chosen(target, request, holds);
        Optional<List<Revocation>> revocations = revocations(visible, chosen);
        List<Revocation> withheld = request.access() == Access.WITHHOLD ? revocations.orElse(List.of()) : List.of();
        List<CorrectionPlan> plans = chosen.stream()
                .map(one -> one.questions().correctionPlan(present, withheld).keeping(ownHostKeys(one, present)))
                .toList();
        boolean deletesMost = plans.stream().anyMatch(CorrectionPlan::deletesMost);
        Optional<List<Path>> revoked = revocations.map(all -> entries(visible, all));
        String refusal = "";
        if (!request.isOfMany() && chosen.isEmpty() && !holds.isEmpty()) {
            refusal = skipped(target, holds);
        } else if (deletesMost && !request.mayDeleteMost()) {
            refusal = Observed.Compared.tooManyDeletes(target);
        } else if (asksForAccess(request, chosen) && revoked.isEmpty()) {
            refusal = UNREAD;
        } else if (asksForAccess(request, chosen) && request.access() == Access.UNDECIDED) {
            refusal = revoked.filter(all -> !all.isEmpty())
                    .map(BackendCorrections::undecided)
                    .orElse("");
        }
        return new Plan(
                BackendDrift.visible(
                        visible, plans.stream().map(CorrectionPlan::checked).toList()),
                holds,
                revoked.orElse(List.of()),
                chosen.stream()
                        .flatMap(one -> BackendEffects.ofWaiting(one, present).stream())
                        .filter(effect -> visible.visibility().seesAllOf(effect.path()))
                        .toList(),
                deletesMost,
                refusal);
    }

    /**
     * Requests a correction. A backend that is away is corrected when it is back. For a device that has refused something, this waits for
     * its answer.
     */
    public Requested correct(Principal principal, TargetId target, Request request) {
        VisibleTarget visible = correctable(principal, target);
        List<Held> holds = holds(target, request);
        List<BackendController> chosen = chosen(target, request, holds);
        if (!request.isOfMany() && chosen.isEmpty() && !holds.isEmpty()) {
            throw new Failure.FailedPrecondition(skipped(target, holds)).asException();
        }
        if (!request.mayDeleteMost()
                && chosen.stream()
                        .filter(one -> ManagementPolicy.of(one.connection()).isExclusive() && one.isDevice())
                        .anyMatch(one -> one.questions()
                                .correctionPlan(visible.view().snapshot(), List.of())
                                .deletesMost())) {
            throw new Failure.FailedPrecondition(Observed.Compared.tooManyDeletes(target)).asException();
        }
        acceptEffects(principal, visible.view().snapshot(), request, chosen);
        List<Path> withheld =
                asksForAccess(request, chosen) ? withhold(principal, visible, request, chosen) : List.of();
        for (BackendController one : chosen) {
            keepHostKeys(principal, one, visible.view().snapshot());
            if (one.status().systems(_ -> true).contains(request.trusted())) {
                one.adapter().trust(request.trusted());
            }
        }
        List<BackendController> refusing = chosen.stream()
                .filter(one -> one.isDevice() && one.status().hasRefused())
                .toList();
        backends.correct(principal, target, chosen::contains, request.freesValues(), request.mayDeleteMost());
        if (refusing.stream().anyMatch(BackendController::refusesCorrection)) {
            throw new Failure.FailedPrecondition(
                            "the correction was sent with what the device had refused before, and it has refused both. 'trimtab targets "
                                    + target + "' says why; undo or fix that change, and then correct the device again")
                    .asException();
        }
        return new Requested(holds, withheld);
    }

    /** Requires consent to the effects for which changes are held back, since a correction would deliver those changes. */
    private void acceptEffects(
            Principal principal, TargetSnapshot present, Request request, List<BackendController> chosen) {
        Map<Drivers, List<DestructiveEffect>> heldBack = new LinkedHashMap<>();
        chosen.forEach(one -> one.drivers().ifPresent(drivers -> heldBack.put(drivers, drivers.heldBack(present))));
        heldBack.values().removeIf(List::isEmpty);
        transactions.requireConsent(
                principal,
                request.consent(),
                heldBack.values().stream().flatMap(List::stream).toList());
        heldBack.forEach((drivers, effects) -> drivers.acceptEffects(present, effects));
    }

    /** Names the backends that a correction skips; empty for none. */
    public static String skipped(TargetId target, List<Held> holds) {
        return holds.stream()
                .filter(one -> !one.ends())
                .map(one -> (one.backend().equals(BackendId.DEFAULT) ? "its backend" : "the backend " + one.backend())
                        + " is skipped, because it is held since " + one.since() + "; see 'trimtab targets " + target
                        + "'")
                .collect(Collectors.joining("; "));
    }

    /** The SIM cards and accounts that a correction would give access again, by the last comparison. */
    public List<Path> lastRevoked(Principal principal, TargetId target) {
        List<Revocation> all = backends.of(target).stream()
                .flatMap(backend -> backend.findings().stream())
                .flatMap(found -> found.revoked().stream())
                .toList();
        return all.isEmpty() ? List.of() : entries(reads.read(principal, Action.READ, target), all);
    }

    private VisibleTarget correctable(Principal principal, TargetId target) {
        VisibleTarget visible = reads.readToChangeAll(principal, target);
        backends.require(target);
        if (backends.isObserved(target)) {
            throw ReadOnlyBackend.refusal(target);
        }
        return visible;
    }

    private Stream<BackendController> named(TargetId target, Request request) {
        return request.backend().isEmpty()
                ? backends.of(target).stream()
                : backends.one(target, request.backend()).stream();
    }

    private List<Held> holds(TargetId target, Request request) {
        String trusted = request.trusted();
        if (!trusted.isEmpty()
                && (request.isOfMany()
                        || named(target, request)
                                .noneMatch(one -> one.isDevice()
                                        ? trusted.equals(target.value())
                                        : one.status().systems(_ -> true).contains(trusted)))) {
            throw new Failure.FailedPrecondition(
                            "only one target's device, by the target's name, or one of its systems can be trusted; 'trimtab targets "
                                    + target + "' lists them")
                    .asException();
        }
        return named(target, request)
                .flatMap(one -> Stream.concat(
                        one.hold().reason().stream()
                                .map(why -> new Held(
                                        one.id().name(),
                                        why.event(),
                                        why.endsOnRequest(request.isOfMany(), trusted.equals(target.value())))),
                        one.status().systems(SystemHealth::isAnother).stream()
                                .map(system ->
                                        new Held(system, Hold.Reason.EXCHANGED.event(), system.equals(trusted)))))
                .toList();
    }

    /** The host keys of a device that may be a replacement, where the configuration has others. Blocks. */
    private static List<Path> ownHostKeys(BackendController backend, TargetSnapshot present) {
        return backend.isDevice() && backend.hold().mayBeAnother() && HostKeys.mayBeIn(present)
                ? HostKeys.toKeep(present, backend.imports().discover(present).snapshot(present))
                : List.of();
    }

    private void keepHostKeys(Principal principal, BackendController backend, TargetSnapshot present) {
        List<Path> keys = ownHostKeys(backend, present);
        if (!keys.isEmpty()) {
            new BackendImports(backends, reads, transactions)
                    .importingFromAny(
                            principal,
                            present.target(),
                            backend.id().name(),
                            keys,
                            false,
                            change -> transactions.commit(new Command(
                                            principal,
                                            change.operations(),
                                            "the replacement keeps its host key",
                                            "",
                                            change.expected(),
                                            false)
                                    .withLineages(change.lineages())));
        }
    }

    private List<BackendController> chosen(TargetId target, Request request, List<Held> holds) {
        return named(target, request)
                .filter(one -> holds.stream()
                        .noneMatch(held -> held.backend().equals(one.id().name()) && !held.ends()))
                .toList();
    }

    private static boolean asksForAccess(Request request, List<BackendController> chosen) {
        return request.access() == Access.WITHHOLD
                || (request.access() == Access.UNDECIDED
                        && chosen.stream().anyMatch(BackendController::isHeldAfterRestore));
    }

    /** Read now from the backends that a restore holds, or from all if it holds none. Empty if one could not be read. */
    private static Optional<List<Revocation>> revocations(VisibleTarget visible, List<BackendController> chosen) {
        List<BackendController> held =
                chosen.stream().filter(BackendController::isHeldAfterRestore).toList();
        List<Optional<List<Revocation>>> all = (held.isEmpty() ? chosen : held)
                .stream()
                        .map(one -> one.drivers()
                                .flatMap(drivers ->
                                        drivers.revocations(visible.view().snapshot())))
                        .toList();
        return all.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : Optional.of(all.stream()
                        .flatMap(one -> one.orElseThrow().stream())
                        .distinct()
                        .toList());
    }

    private static List<Path> entries(VisibleTarget visible, List<Revocation> all) {
        return all.stream()
                .map(Revocation::entry)
                .distinct()
                .filter(visible.visibility()::visible)
                .toList();
    }

    private static String undecided(List<Path> revoked) {
        return "a correction would give access again to " + StateReport.listed(revoked)
                + ". Either withhold that access, which also removes it from the configuration, or restore it. On the command line, give --withhold-access or --restore-access";
    }

    private List<Path> withhold(
            Principal principal, VisibleTarget visible, Request request, List<BackendController> chosen) {
        TargetId target = visible.view().snapshot().target();
        List<Revocation> revoked =
                revocations(visible, chosen).orElseThrow(() -> new Failure.FailedPrecondition(UNREAD).asException());
        List<Path> named = entries(visible, revoked);
        if (revoked.isEmpty()) {
            return named;
        }
        if (request.access() == Access.UNDECIDED) {
            throw new Failure.FailedPrecondition(undecided(named)).asException();
        }
        transactions.commit(new Command(
                principal,
                revoked.stream().map(one -> one.operation(target)).toList(),
                "access that the backend had taken away is withheld",
                "",
                Map.of(target, visible.revision()),
                false));
        return named;
    }
}
