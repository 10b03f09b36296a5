package dev.trimtab.southbound;

import com.google.common.collect.Sets;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.drift.DeviceConfiguration;
import dev.trimtab.southbound.drift.Drift;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The users' operations on backends: wait for results, show and resolve drift, and import. Every edge calls it. Thread-safe. */
public final class BackendService {
    private static final Duration RETRY = Duration.ofSeconds(2);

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
     * A comparison, as one principal may see it.
     *
     * @param isCut whether there are more differences than are listed
     */
    public record VisibleDrift(
            Instant checked, List<Edit> edits, boolean isCut, List<Edit> additions, List<Path> unknown) {}

    /**
     * The previews of a dry run from a target's adapters. Empty unless the principal may read the whole target: a preview cannot be cut by
     * paths.
     */
    public List<BackendPreview> previews(Principal principal, TargetId target, TargetChange change, boolean isUndo) {
        boolean seesAll = backends.drives(target)
                && reads.find(principal, Action.READ, target)
                        .filter(visible -> visible.visibility().isUniform())
                        .isPresent();
        return seesAll && !(change.edits().isEmpty() && change.ownedLists().isEmpty())
                ? backends.previews(target, change, isUndo)
                : List.of();
    }

    /** Compares now; empty where that is not possible. */
    public Optional<VisibleDrift> drift(Principal principal, TargetId target) {
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        return backends.drift(target)
                .map(found -> new VisibleDrift(
                        found.checked(),
                        Stream.concat(
                                        VisibleEdits.of(visible.model(), found.edits(), visible.visibility()).stream(),
                                        found.unfit().stream().filter(edit -> isShown(visible, edit)))
                                .toList(),
                        found.count() > found.edits().size() + found.unfit().size(),
                        VisibleEdits.of(visible.model(), found.additions(), visible.visibility()),
                        found.unknown().stream()
                                .filter(visible.visibility()::visible)
                                .toList()));
    }

    /** A value that does not fit the model can be neither cut nor masked. */
    private static boolean isShown(VisibleTarget visible, Edit unfit) {
        return visible.visibility().seesAllOf(Path.ROOT)
                && !PathResolver.resolve(visible.model(), unfit.path()).schema().hasSecrets();
    }

    /** Gives the backends the configuration again. That changes no configuration, but needs the right to change all of it. */
    public void correct(Principal principal, TargetId target, boolean freesValues) {
        requireChangeOfAll(principal, target);
        requireBackend(target);
        backends.correct(target, freesValues);
    }

    /**
     * A change that the caller commits as any other.
     *
     * @param comment for a caller who gives none
     * @param remark what is not taken over; empty if all is
     */
    public record Takeover(
            List<Operation> operations, Map<TargetId, Revision> expected, String comment, String remark) {}

    /** The change that makes the drift the configuration. Secrets that the caller may not see are taken over too. */
    public Takeover adoption(Principal principal, TargetId target) {
        return adoption(principal, target, true);
    }

    /** The same. Unless {@code takesReset}, a backend that has lost most of its configuration is refused. */
    public Takeover adoption(Principal principal, TargetId target, boolean takesReset) {
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        requireBackend(target);
        Drift drift = backends.drift(target)
                .orElseThrow(() -> new Failure.Unavailable("what the backend has", RETRY).asException());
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
                drift.notAdopted(edits));
    }

    /**
     * The preview of an import: the nodes that it takes and those that it leaves out.
     *
     * @param json the configuration, with secrets masked as everywhere
     */
    public record ImportPreview(String json, List<Violation> foreign) {}

    /** For those who may read and change all of the target: no reader's rules have judged what a backend has. */
    public ImportPreview previewImport(Principal principal, TargetId target, String backend) {
        VisibleTarget visible = requireChangeOfAll(principal, target);
        if (!visible.visibility().seesAllOf(Path.ROOT)) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
        DeviceConfiguration found = read(visible, backend);
        return new ImportPreview(found.seen(visible.model(), visible.visibility()), found.foreign());
    }

    /**
     * Makes all that a backend has the target's configuration.
     *
     * @param commit commits the change, or throws. An adapter takes nothing over after a failure or a dry run
     */
    public <T> T importing(
            Principal principal, TargetId target, String backend, boolean isDryRun, Function<Takeover, T> commit) {
        DeviceConfiguration found = read(requireChangeOfAll(principal, target), backend);
        var value = new Value.Json(found.json().getBytes(StandardCharsets.UTF_8), true);
        Revision basis = found.basis();
        var change = new Takeover(
                List.of(new Operation.Replace(target, Path.ROOT, value)),
                basis == null ? Map.of() : Map.of(target, basis),
                "imported from the backend",
                found.foreign().isEmpty()
                        ? ""
                        : "nodes that do not fit the model stay on the backend: "
                                + found.foreign().size());
        if (isDryRun) {
            return commit.apply(change);
        }
        backends.prepareImport(target, backend, found.json());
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

    private DeviceConfiguration read(VisibleTarget target, String backend) {
        TargetSnapshot present = target.view().snapshot();
        return backends.read(present.target(), backend).beside(new ClaimIndex(transactions).of(present), present);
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

    private void requireBackend(TargetId target) {
        if (!backends.drives(target)) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend", List.of()).asException();
        }
    }
}
