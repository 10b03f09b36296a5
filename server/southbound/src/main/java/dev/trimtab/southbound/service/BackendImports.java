package dev.trimtab.southbound.service;

import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Status;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.ImportRemarks;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.state.SystemHealth;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Takes a backend's values into the configuration: by an import, or by adopting its drift. Thread-safe. */
public record BackendImports(Backends backends, ReadService reads, TransactionService transactions) {
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final int COMPARISONS_MAX = 5;

    /**
     * An import or an adoption, which the caller commits like any other change.
     *
     * @param comment for a caller who gives none
     * @param remark what is not taken over; empty if all is
     */
    public record Takeover(
            List<Operation> operations,
            Map<TargetId, Revision> expected,
            String comment,
            String remark,
            Map<TargetId, Lineage> lineages) {}

    /**
     * The change that makes the drift the configuration. Secrets that the caller may not see are taken over too.
     *
     * @param takesReset whether a backend may have lost most of its configuration
     */
    public Takeover adoption(Principal principal, TargetId target, boolean takesReset) {
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        backends.require(target);
        backends.of(target).stream().filter(BackendController::isDevice).forEach(this::requireOwn);
        if (!takesReset
                && backends.of(target).stream().anyMatch(one -> one.hold().isAnother())) {
            throw new Failure.FailedPrecondition(
                            "the device identity check has found another device at this address. To adopt its configuration, name the target instead of using a selector")
                    .asException();
        }
        backends.of(target)
                .forEach(one ->
                        one.hold().requireAdoptable(one.log(), visible.view().snapshot()));
        if (backends.isObserved(target)) {
            return wholeAdoption(principal, target, takesReset);
        }
        List<Checked> all = driftAtRest(target);
        Checked source = all.stream()
                .max(Comparator.comparing((Checked one) -> one.drift()
                                .filter(found -> !found.edits().isEmpty())
                                .isPresent())
                        .thenComparingInt(Checked::count)
                        .thenComparing(one -> one.drift().isEmpty()))
                .orElse(Checked.unknown("", ""));
        if (source.drift().isEmpty()
                && backends.of(target).stream().anyMatch(one -> one.status().hasRefused())) {
            throw new Failure.FailedPrecondition(
                            "nothing is adopted, since the backend has refused a change. Undo that change first; 'trimtab targets "
                                    + target + "' says why it is refused")
                    .asException();
        }
        if (source.drift().filter(found -> !found.edits().isEmpty()).isEmpty()) {
            backends.of(target).forEach(this::requireOwn);
        }
        Drift drift =
                source.drift().orElseThrow(() -> new Failure.Unavailable("what the backend has", RETRY).asException());
        if (drift.edits().isEmpty() && drift.count() > 0) {
            throw new Failure.FailedPrecondition(Drift.NOT_ADOPTABLE).asException();
        }
        boolean isOnly = all.stream().filter(one -> one.count() > 0).count() <= 1;
        if (drift.hasLostMost() && !takesReset) {
            throw new Failure.FailedPrecondition(
                            "the backend has lost most of its configuration, as after a reset. To adopt that loss, name the target instead of using a selector")
                    .asException();
        }
        List<Edit> edits = VisibleEdits.of(
                visible.model(), drift.edits(), visible.visibility().revealing());
        return new Takeover(
                drift.adoption(visible.view().snapshot(), edits),
                Map.of(target, visible.revision()),
                source.authors().after(Adoption.COMMENT),
                joined(
                        visible.view()
                                .snapshot()
                                .masked(joined(
                                        drift.notAdopted(visible.view().snapshot(), edits),
                                        visible.isWhole() ? source.reason() : "")),
                        isOnly ? "" : "only the backend " + source.backend() + " is adopted, and others differ too"),
                Map.of(target, Lineage.importFrom(source.backend())));
    }

    /** An adapter's systems have the objects of others too, unless the adapter keeps them apart itself. */
    private void requireImportable(Principal principal, TargetId target, String backend) {
        backends.one(target, backend).ifPresent(source -> {
            requireOwn(source);
            if (!source.isDevice()
                    && !source.adapter().decidesTakeOvers()
                    && !reads.authorizer()
                            .decide(principal, Action.TAKE_OVER, target)
                            .allows(Path.ROOT)) {
                throw new Failure.Denied(
                                "an import from this adapter takes over what others have made. That needs the right take-over, which "
                                        + principal.subject() + " lacks")
                        .asException();
            }
        });
    }

    /**
     * Refuses to import from another target's device. With its values in the configuration, the identity check could no longer tell the two
     * devices apart.
     */
    private void requireOwn(BackendController backend) {
        TargetId target = backend.id().target();
        if (!backend.status().systems(SystemHealth::isAnother).isEmpty()
                || (backend.hold().reason().equals(Optional.of(Hold.Reason.EXCHANGED))
                        && !backends.isObserved(target))) {
            throw new Failure.FailedPrecondition("nothing is taken over, since another "
                            + (backend.isDevice() ? "target's device" : "system") + " answers; see 'trimtab targets "
                            + target + "'")
                    .asException();
        }
    }

    /**
     * Returns the drift from a comparison that no automatic correction has overlapped. Such a correction may have removed the drift that
     * was found.
     */
    private List<Checked> driftAtRest(TargetId target) {
        for (int i = 0; i < COMPARISONS_MAX; i++) {
            List<Long> before = correctingRounds(target);
            List<Checked> all = backends.drift(target);
            if (all.stream().allMatch(one -> one.count() == 0)
                    || (!before.contains(-1L) && before.equals(correctingRounds(target)))) {
                return all;
            }
        }
        throw new Failure.Unavailable("what the backend has, since it is being corrected", RETRY).asException();
    }

    private List<Long> correctingRounds(TargetId target) {
        return backends.of(target).stream()
                .filter(one -> one.isDevice()
                        && ManagementPolicy.of(one.connection()).correctsDrift()
                        && !one.hold().isOn())
                .map(BackendController::status)
                .map(status -> status.phase() == Status.Phase.PENDING ? -1 : status.rounds())
                .toList();
    }

    /**
     * The preview of an import: the nodes that it takes and those that it leaves out.
     *
     * @param json the configuration, with secrets masked as everywhere
     * @param deleted the configured nodes that the backend does not have, or has with an attribute
     * @param notices of its dry run, with the rules that the configuration then breaks
     * @param refusal why the import would be refused; empty if it would not
     * @param wrongRules the rules of the model that the whole device breaks wherever they apply
     * @param model that of the target
     */
    public record ImportPreview(
            String json,
            List<Violation> foreign,
            List<Path> deleted,
            Notices notices,
            String refusal,
            List<String> wrongRules,
            LoadedModel model) {}

    /** Previews an import. That needs the right to read and change the whole target, because no read rule filters the backend's values. */
    public ImportPreview previewImport(Principal principal, TargetId target, String backend, List<Path> paths) {
        VisibleTarget visible = reads.readToChangeAll(principal, target);
        if (!visible.isWhole()) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
        requireImportable(principal, target, backend);
        ImportPlan plan = plan(visible, backend, paths);
        var remarks = new ImportRemarks(plan, visible);
        Notices notices = Notices.NONE;
        String refusal = "";
        try {
            remarks.requireMatch();
            CommitResult tried = tryOut(principal, takeover(plan, visible, backend, ""));
            notices = tried.notices()
                    .withWarnings(Stream.concat(
                                    Stream.of(remarks.emptyPaths(), remarks.dueToPaths(tried.notices())),
                                    tried.objections().stream()
                                            .filter(one ->
                                                    one instanceof Objection.Diverted || one.check() == Check.LOCK)
                                            .map(one -> "it would not be made at once: " + one.message()))
                            .filter(text -> !text.isEmpty())
                            .toList());
            tried.requireNoDenialBut(Check.LOCK);
        } catch (FailureException e) {
            refusal = e.failure().message();
        }
        return new ImportPreview(
                plan.seen(visible.model(), visible.visibility()),
                plan.taken().foreign().stream()
                        .map(one -> masked(visible.model().root(), one))
                        .toList(),
                remarks.deleted(),
                notices,
                refusal,
                wrongRules(plan, visible, notices.brokenAt(target)),
                visible.model());
    }

    private static List<String> wrongRules(ImportPlan plan, VisibleTarget target, BrokenRules broken) {
        if (plan.whole() != null || broken.counts().isEmpty()) {
            return List.of();
        }
        TargetSnapshot device = plan.taken().snapshot(target.view().snapshot());
        return broken.byAllInstances(device.model(), device.root(), device.existence());
    }

    private CommitResult tryOut(Principal principal, Takeover change) {
        return transactions.tryOut(new Command(principal, change.operations()).withLineages(change.lineages()));
    }

    private static Violation masked(SchemaNode root, Violation foreign) {
        boolean isSecret = SecretKeys.areIn(root, foreign.path())
                || root.descendant(foreign.path()).filter(SchemaNode::hasMarks).isPresent();
        return new Violation(
                SecretKeys.masked(root, foreign.path()),
                foreign.rule(),
                isSecret ? null : foreign.value(),
                SecretKeys.masked(root, foreign.message()),
                foreign.appTag());
    }

    /**
     * Imports a backend's configuration into its target.
     *
     * @param paths none for everything. The configuration elsewhere stays as it is
     * @param commit commits the change, or throws. An adapter takes nothing over after a failure or a dry run
     */
    public <T> T importing(
            Principal principal,
            TargetId target,
            String backend,
            List<Path> paths,
            boolean isDryRun,
            Function<Takeover, T> commit) {
        reads.readToChangeAll(principal, target);
        requireImportable(principal, target, backend);
        return importingFromAny(principal, target, backend, paths, isDryRun, commit);
    }

    /** Like {@link #importing}, also from a backend that a person is about to trust. */
    <T> T importingFromAny(
            Principal principal,
            TargetId target,
            String backend,
            List<Path> paths,
            boolean isDryRun,
            Function<Takeover, T> commit) {
        VisibleTarget visible = reads.readToChangeAll(principal, target);
        ImportPlan plan = plan(visible, backend, paths);
        var remarks = new ImportRemarks(plan, visible);
        remarks.requireMatch();
        String advice = plan.whole() == null
                ? ""
                : remarks.dueToPaths(
                        tryOut(principal, takeover(plan, visible, backend, "")).notices());
        Takeover change = takeover(plan, visible, backend, joined(remarks.summary(), advice));
        if (isDryRun) {
            return commit.apply(change);
        }
        Optional<BackendController> source = backends.one(target, backend);
        source.ifPresent(one -> one.imports().prepareImport(plan.taken().json()));
        T result;
        try {
            result = commit.apply(change);
        } catch (FailureException e) {
            boolean awaitsApproval = e.failure() instanceof Failure.ApprovalRequired required
                    && !required.request().isEmpty();
            if (!awaitsApproval) {
                source.ifPresent(one -> one.imports().prepareImport("{}"));
            }
            throw e;
        }
        TargetSnapshot now = reads.read(principal, Action.READ, target).view().snapshot();
        source.filter(BackendController::isDevice)
                .ifPresent(one -> one.imports().noteImport(now, paths));
        backends.of(target).stream()
                .filter(one -> one.backend().flatMap(Backend::inspection).isPresent())
                .forEach(one -> one.submit(new Event.ImportedFromAdapter()));
        return result;
    }

    private static String joined(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    private Takeover takeover(ImportPlan plan, VisibleTarget visible, String backend, String remark) {
        TargetId target = visible.view().snapshot().target();
        // Only another import can have changed an observed target meanwhile.
        String source =
                backends.one(target, backend).map(one -> one.id().name()).orElse(backend);
        return new Takeover(
                plan.operations(),
                backends.isObserved(target)
                        ? Map.of()
                        : Map.of(target, Objects.requireNonNullElse(plan.taken().basis(), visible.revision())),
                "imported from the backend",
                remark,
                Map.of(target, Lineage.importFrom(source)));
    }

    private ImportPlan plan(VisibleTarget target, String backend, List<Path> paths) {
        TargetSnapshot present = target.view().snapshot();
        List<Instance> places = ImportPlan.places(present, paths);
        if (places.stream().anyMatch(at -> SecretKeys.areIn(present.model().root(), at.path()))) {
            // The answer would reveal whether a guessed secret is right.
            throw new Failure.Malformed(Path.ROOT, "a path has a secret key; import the whole list").asException();
        }
        return ImportPlan.of(
                backends.read(present.target(), backend, places)
                        .beside(new ClaimIndex(transactions).of(present), present),
                present,
                places);
    }

    /** How far an import is, as a line for people; empty if the backend does not tell. For those who may import. */
    public String importProgress(Principal principal, TargetId target, String backend) {
        reads.readToChangeAll(principal, target);
        return backends.one(target, backend)
                .map(one -> one.imports().importProgress())
                .orElse("");
    }

    /** Returns the import of all that an observed device has. Only this call accepts that most of the configuration is gone. */
    private Takeover wholeAdoption(Principal principal, TargetId target, boolean takesReset) {
        if (!takesReset) {
            return importing(principal, target, BackendId.DEFAULT, List.of(), true, change -> change);
        }
        Revision present = reads.readToChangeAll(principal, target).revision();
        DeviceConfiguration found = backends.read(target, BackendId.DEFAULT);
        if (found.json().equals("{}")) {
            throw new Failure.FailedPrecondition("the device shows nothing, so its last import is kept").asException();
        }
        return new Takeover(
                List.of(Operation.Replace.ofJson(target, Path.ROOT, found.json())),
                Map.of(target, present),
                Adoption.COMMENT,
                "",
                Map.of(target, Lineage.importFrom(BackendId.DEFAULT)));
    }
}
