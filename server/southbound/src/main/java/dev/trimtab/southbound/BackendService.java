package dev.trimtab.southbound;

import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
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
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.ImportRemarks;
import dev.trimtab.southbound.observe.ReportedDrift;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.state.StateReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The users' operations on backends: wait for results, show and resolve drift, and import. Every edge calls it. Thread-safe. */
public final class BackendService {
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration RETRY_POLL = Duration.ofMillis(50);

    private final Backends backends;
    private final ReadService reads;
    private final TransactionService transactions;

    public BackendService(Backends backends, ReadService reads, TransactionService transactions) {
        this.backends = backends;
        this.reads = reads;
        this.transactions = transactions;
    }

    /**
     * The results that a transaction's backends gave in time.
     *
     * @param isComplete whether every target with a backend has a result
     */
    public record Awaited(List<TargetResult> results, boolean isComplete) {
        /** The failure to tell if a backend has refused. */
        public Optional<Failure.Refused> refusal() {
            return results.stream()
                    .filter(TargetResult::wasRefused)
                    .findFirst()
                    .map(result -> new Failure.Refused(result.target(), result.index(), result.message(), 0));
        }
    }

    /**
     * Waits for the backends of a transaction. When the server stops, the wait ends without results; the transaction stays committed.
     *
     * @param undoing who wants the whole transaction undone if a backend refuses it; null if it is to stay
     * @throws dev.trimtab.engine.failure.FailureException with {@code Refused} when it was to be undone
     */
    public Awaited await(CommitResult commit, Duration wait, @Nullable Principal undoing) {
        Map<TargetId, Revision> revisions = new HashMap<>(commit.revisions());
        revisions.putAll(commit.hidden());
        List<TargetResult> results;
        try {
            results = backends.awaitResults(commit.index(), revisions, wait);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Awaited(new HiddenResults(commit).of(List.of(), revisions.keySet()), false);
        }
        Set<TargetId> missing = new HashSet<>(Sets.filter(revisions.keySet(), backends::drives));
        results.forEach(result -> missing.remove(result.target()));
        List<TargetResult> shown = new HiddenResults(commit).of(results, missing);
        for (TargetResult result : shown) {
            if (undoing != null && result.wasRefused()) {
                throw transactions.rollbacks().undo(undoing, result).asException();
            }
        }
        return new Awaited(shown, missing.isEmpty());
    }

    /**
     * Waits for the present revisions of the targets that a command has named and not changed.
     *
     * @return the results that are no success: pending, refused, or different still
     */
    public List<TargetResult> awaitUnchanged(Principal principal, CommitResult commit, Duration wait) {
        long end = System.nanoTime() + wait.toNanos();
        return commit.named().stream()
                .filter(target -> !commit.targets().containsKey(target) && backends.drives(target))
                .sorted()
                .flatMap(target -> reads.find(principal, Action.READ, target).stream())
                .filter(target -> target.view().snapshot().transaction() > 0)
                .map(target -> awaitPresent(target, Duration.ofNanos(end - System.nanoTime())))
                .map(this::asOfNow)
                .filter(result -> switch (result.status()) {
                    case PENDING, REFUSED -> true;
                    case DIFFERS ->
                        backends.drift(result.target()).stream()
                                .anyMatch(one -> one.drift().isEmpty() || one.count() > 0);
                    case APPLIED, NOT_VERIFIED, SUPERSEDED -> false;
                })
                .toList();
    }

    /** The last transaction may have arrived while an earlier one is refused, or before the backend has drifted. */
    private TargetResult asOfNow(TargetResult last) {
        TargetId target = last.target();
        boolean isRefusing = backends.isRefusing(target);
        if (last.status() != TargetResult.Status.APPLIED || !(isRefusing || backends.hasDrifted(target))) {
            return last;
        }
        return new TargetResult(
                target,
                last.index(),
                last.revision(),
                isRefusing ? TargetResult.Status.REFUSED : TargetResult.Status.DIFFERS,
                last.time(),
                isRefusing
                        ? "an earlier change is still refused; see 'trimtab targets " + target + "'"
                        : "the backend has drifted; see 'trimtab drift " + target + "'");
    }

    /** The transaction may be somebody else's, so its reason is for readers of the whole target. */
    private TargetResult awaitPresent(VisibleTarget target, Duration wait) {
        TargetSnapshot now = target.view().snapshot();
        var last = new CommitResult(
                now.transaction(),
                now.time(),
                Map.of(now.target(), new TargetChange(now.model().id(), now.revision(), List.of())));
        long end = System.nanoTime() + wait.toNanos();
        Awaited awaited = await(last, wait, null);
        // A refusal that is being retried may be out of date.
        while (awaited.results().stream().anyMatch(one -> one.wasRefused() && !one.isIsolated())
                && !backends.isRefusing(now.target())
                && end - System.nanoTime() > 0) {
            Uninterruptibles.sleepUninterruptibly(RETRY_POLL);
            awaited = await(last, Duration.ofNanos(end - System.nanoTime()), null);
        }
        return awaited.results().stream()
                .findFirst()
                .map(result -> target.isWhole() ? result.saying(now.masked(result.message())) : result.saying(""))
                .orElse(new TargetResult(
                        now.target(), now.transaction(), now.revision(), TargetResult.Status.PENDING, now.time(), ""));
    }

    /**
     * The comparison of one backend, as one principal may see it.
     *
     * @param checked empty if it could not be compared
     * @param reason why it, or a part of it, could not
     * @param isCut whether there are more differences than are listed
     */
    public record VisibleDrift(
            String backend,
            Optional<Instant> checked,
            String reason,
            List<Edit> edits,
            boolean isCut,
            List<Edit> additions,
            List<Path> unknown) {}

    /**
     * The previews of a dry run from a target's adapters. Empty unless the principal may read the whole target: a preview cannot be cut by
     * paths.
     */
    public List<BackendPreview> previews(
            Principal principal, TargetId target, Map<TargetId, TargetChange> changes, boolean isUndo) {
        TargetChange change = Objects.requireNonNull(changes.get(target));
        TargetChange system = changes.get(TargetId.SYSTEM);
        if (system != null
                && !target.equals(TargetId.SYSTEM)
                && !change.edits().isEmpty()
                && !backends.drives(target)
                && system.edits().stream().anyMatch(edit -> connects(edit, target))) {
            return List.of(
                    BackendPreview.unknown(
                            new BackendId(target, BackendId.DEFAULT),
                            "the backend is new, so it is not known what this overwrites there; add the target by itself first"));
        }
        VisibleTarget whole = backends.drives(target)
                ? reads.find(principal, Action.READ, target)
                        .filter(visible -> visible.visibility().isUniform())
                        .orElse(null)
                : null;
        if (whole != null
                && change.edits().stream().anyMatch(edit -> VisibleEdits.isPlaceholder(whole.model(), edit))) {
            return List.of(BackendPreview.unknown(BackendId.of(target), "the change has secrets that you may not see"));
        }
        return whole != null
                        && !(change.edits().isEmpty() && change.ownedLists().isEmpty())
                ? backends
                        .previews(target, isUndo && !change.lineage().isUndo() ? change.with(Lineage.UNDO) : change)
                        .stream()
                        .map(one -> new BackendPreview(
                                one.backend(),
                                one.system(),
                                one.outcome(),
                                whole.view().snapshot().masked(one.text())))
                        .toList()
                : List.of();
    }

    private static boolean connects(Edit edit, TargetId target) {
        Path entry = Path.of(
                new PathElement("system"),
                new PathElement("targets"),
                new PathElement("target", Map.of("name", target.value())));
        return edit instanceof Edit.Put put
                && Stream.of("connection", "backend")
                        .anyMatch(node -> Nodes.isWithin(put.path(), entry.child(node))
                                || (Nodes.isWithin(entry, put.path())
                                        && put.json().contains(node + "\":")));
    }

    /** Compares each backend now, and changes nothing. A reason may name any place, so it is for readers of the whole target. */
    public List<VisibleDrift> drift(Principal principal, TargetId target) {
        return visible(reads.read(principal, Action.READ, target), backends.drift(target));
    }

    /** The results of the last comparisons, which asks no backend. */
    public List<VisibleDrift> lastDrift(Principal principal, TargetId target) {
        return visible(reads.read(principal, Action.READ, target), backends.lastDrift(target));
    }

    /** The SIM cards and accounts that a correction would give access again, by the last comparison. */
    public List<Path> revoked(Principal principal, TargetId target) {
        return visible(principal, target, backends.lastRevocations(target));
    }

    private List<Path> visible(Principal principal, TargetId target, List<Revocation> all) {
        if (all.isEmpty()) {
            return List.of();
        }
        return all.stream()
                .map(Revocation::entry)
                .distinct()
                .filter(reads.read(principal, Action.READ, target).visibility()::visible)
                .toList();
    }

    private static List<VisibleDrift> visible(VisibleTarget visible, List<Checked> all) {
        Visibility visibility = visible.visibility();
        return all.stream()
                .map(one -> {
                    Drift found = one.drift().orElse(new Drift(Instant.EPOCH, List.of(), 0));
                    return new VisibleDrift(
                            one.backend(),
                            one.drift().map(Drift::checked),
                            visible.isWhole() ? visible.view().snapshot().masked(one.reason()) : "",
                            Stream.concat(
                                            VisibleEdits.told(visible.model(), found.edits(), visibility).stream(),
                                            found.unfit().stream().filter(edit -> isShown(visible, edit)))
                                    .toList(),
                            found.count() > found.edits().size() + found.unfit().size(),
                            VisibleEdits.told(visible.model(), found.additions(), visibility),
                            found.unknown().stream().filter(visibility::visible).toList());
                })
                .toList();
    }

    /** A value that does not fit the model can be neither cut nor masked. */
    private static boolean isShown(VisibleTarget visible, Edit unfit) {
        SchemaNode node = PathResolver.resolve(visible.model(), unfit.path()).schema();
        return visible.isWhole()
                && visible.visibility().visible(unfit.path())
                && (!node.hasSecrets() || ReportedDrift.isDescription(unfit, node));
    }

    /** What a correction after a restore does with the access that the backend has taken away. */
    public enum Access {
        UNDECIDED,
        RESTORE,
        WITHHOLD
    }

    /** Gives the backends the configuration again. That needs the right to change all of it. Returns the access that is withheld. */
    public List<Path> correct(Principal principal, TargetId target, boolean freesValues, Access access) {
        VisibleTarget visible = requireChangeOfAll(principal, target);
        requireBackend(target);
        if (backends.isObserved(target)) {
            throw ReadOnlyBackend.refusal(target);
        }
        boolean asks = access == Access.WITHHOLD || (access == Access.UNDECIDED && backends.isHeldAfterRestore(target));
        List<Path> withheld = asks ? withhold(principal, visible, access) : List.of();
        backends.correct(principal, target, freesValues);
        return withheld;
    }

    private List<Path> withhold(Principal principal, VisibleTarget visible, Access access) {
        TargetId target = visible.view().snapshot().target();
        List<Revocation> revoked = backends.revocations(target)
                .orElseThrow(() -> new Failure.FailedPrecondition(
                                "the backend cannot be read now, so it is not known whom a correction would give access again. Wait for it, or accept that with --restore-access")
                        .asException());
        List<Path> named = visible(principal, target, revoked);
        if (revoked.isEmpty()) {
            return named;
        }
        if (access == Access.UNDECIDED) {
            throw new Failure.FailedPrecondition(
                            "a correction would give access again to " + StateReport.listed(named)
                                    + ". Leave that out with --withhold-access, which takes it away in the configuration too, or allow it with --restore-access")
                    .asException();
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

    /**
     * A change that the caller commits as any other.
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

    /** The change that makes the drift the configuration. Secrets that the caller may not see are taken over too. */
    public Takeover adoption(Principal principal, TargetId target) {
        return adoption(principal, target, true);
    }

    /** The same. Unless {@code takesReset}, a backend that has lost most of its configuration is refused. */
    public Takeover adoption(Principal principal, TargetId target, boolean takesReset) {
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        requireBackend(target);
        if (backends.isObserved(target)) {
            return wholeAdoption(principal, target, takesReset);
        }
        List<Checked> all = backends.drift(target);
        Checked source = all.stream()
                .max(Comparator.comparing((Checked one) -> one.drift()
                                .filter(found -> !found.edits().isEmpty())
                                .isPresent())
                        .thenComparingInt(Checked::count)
                        .thenComparing(one -> one.drift().isEmpty()))
                .orElse(Checked.unknown("", ""));
        Drift drift =
                source.drift().orElseThrow(() -> new Failure.Unavailable("what the backend has", RETRY).asException());
        if (drift.edits().isEmpty() && drift.count() > 0) {
            throw new Failure.FailedPrecondition(Drift.NOT_ADOPTABLE).asException();
        }
        boolean isOnly = all.stream().filter(one -> one.count() > 0).count() <= 1;
        if (drift.hasLostMost() && !takesReset) {
            throw new Failure.FailedPrecondition(
                            "the backend has lost most of its configuration, as after a reset; that is adopted only by the target's name")
                    .asException();
        }
        List<Edit> edits = VisibleEdits.of(
                visible.model(), drift.edits(), visible.visibility().revealing());
        return new Takeover(
                drift.adoption(visible.view().snapshot(), edits),
                Map.of(target, visible.revision()),
                "taken over from the backend",
                joined(
                        visible.view()
                                .snapshot()
                                .masked(joined(drift.notAdopted(visible.view().snapshot(), edits), visible.isWhole() ? source.reason() : "")),
                        isOnly ? "" : "only the backend " + source.backend() + " is adopted, and others differ too"),
                Map.of(target, Lineage.importFrom(source.backend())));
    }

    /**
     * The preview of an import: the nodes that it takes and those that it leaves out.
     *
     * @param json the configuration, with secrets masked as everywhere
     * @param deleted the configured nodes that the backend does not have, or has with an attribute
     * @param notices of its dry run, with the rules that the configuration then breaks
     * @param refusal why the import would be refused; empty if it would not
     */
    public record ImportPreview(
            String json, List<Violation> foreign, List<Path> deleted, Notices notices, String refusal) {}

    /** For those who may read and change all of the target: no reader's rules have judged what a backend has. */
    public ImportPreview previewImport(Principal principal, TargetId target, String backend, List<Path> paths) {
        VisibleTarget visible = requireChangeOfAll(principal, target);
        if (!visible.isWhole()) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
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
                refusal);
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
     * Makes all that a backend has the target's configuration.
     *
     * @param commit commits the change, or throws. An adapter takes nothing over after a failure or a dry run
     */
    public <T> T importing(
            Principal principal, TargetId target, String backend, boolean isDryRun, Function<Takeover, T> commit) {
        return importing(principal, target, backend, List.of(), isDryRun, commit);
    }

    /** The same for some paths, or without any for everything. The configuration elsewhere stays as it is. */
    public <T> T importing(
            Principal principal,
            TargetId target,
            String backend,
            List<Path> paths,
            boolean isDryRun,
            Function<Takeover, T> commit) {
        VisibleTarget visible = requireChangeOfAll(principal, target);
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
        backends.prepareImport(target, backend, plan.taken().json());
        T result;
        try {
            result = commit.apply(change);
        } catch (FailureException e) {
            boolean awaitsApproval = e.failure() instanceof Failure.ApprovalRequired required
                    && !required.request().isEmpty();
            if (!awaitsApproval) {
                backends.prepareImport(target, backend, "{}");
            }
            throw e;
        }
        backends.imported(target);
        return result;
    }

    private static String joined(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    private Takeover takeover(ImportPlan plan, VisibleTarget visible, String backend, String remark) {
        TargetId target = visible.view().snapshot().target();
        // Only another import can have changed an observed target meanwhile.
        return new Takeover(
                plan.operations(),
                backends.isObserved(target)
                        ? Map.of()
                        : Map.of(target, Objects.requireNonNullElse(plan.taken().basis(), visible.revision())),
                "imported from the backend",
                remark,
                Map.of(target, Lineage.importFrom(backends.named(target, backend))));
    }

    private ImportPlan plan(VisibleTarget target, String backend, List<Path> paths) {
        TargetSnapshot present = target.view().snapshot();
        List<Instance> places = ImportPlan.places(present, paths);
        if (places.stream().anyMatch(at -> SecretKeys.areIn(present.model().root(), at.path()))) {
            // The answer would tell whether a guess is right.
            throw new Failure.Malformed(Path.ROOT, "a path has a secret key; import the whole list").asException();
        }
        return ImportPlan.of(
                backends.read(present.target(), backend).beside(new ClaimIndex(transactions).of(present), present),
                present,
                places);
    }

    /** How far an import is, as a line for people; empty if the backend does not tell. For those who may import. */
    public String importProgress(Principal principal, TargetId target, String backend) {
        requireChangeOfAll(principal, target);
        return backends.importProgress(target, backend);
    }

    public VisibleTarget requireChangeOfAll(Principal principal, TargetId target) {
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        if (!reads.mayChangeAll(principal, target)) {
            throw new Failure.Denied(principal.subject() + " may not change all of target " + target).asException();
        }
        return visible;
    }

    public boolean drives(TargetId target) {
        return backends.drives(target);
    }

    /** An observed target takes all that its device has. Only this way accepts that most of it is gone. */
    private Takeover wholeAdoption(Principal principal, TargetId target, boolean takesReset) {
        if (!takesReset) {
            return importing(principal, target, BackendId.DEFAULT, true, change -> change);
        }
        Revision present = requireChangeOfAll(principal, target).revision();
        DeviceConfiguration found = backends.read(target, BackendId.DEFAULT);
        if (found.json().equals("{}")) {
            throw new Failure.FailedPrecondition("the device shows nothing, so its last import is kept").asException();
        }
        return new Takeover(
                List.of(Operation.Replace.ofJson(target, Path.ROOT, found.json())),
                Map.of(target, present),
                "taken over from the backend",
                "",
                Map.of(target, Lineage.importFrom(BackendId.DEFAULT)));
    }

    private void requireBackend(TargetId target) {
        if (!backends.drives(target)) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend", List.of()).asException();
        }
    }
}
