package dev.trimtab.feature.sims.erasure;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.access.ownership.SecretFlows;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.SecretEraser;
import dev.trimtab.core.log.history.SecretHolder;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.diff.Nodes;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Erases secrets that have left a configuration from its history, its drafts, the copies of services and all later backups. Thread-safe. See ADR 104. */
public final class Erasures {
    private static final int ATTEMPTS = 10;
    private static final Principal SERVER = Principal.ofServer("erasure", Source.SERVER);

    private final ConfigStore store;
    private final Targets targets;
    private final Models models;
    private final Authorizer authorizer;
    private final TransactionService transactions;
    private final ChangeSets changeSets;
    private final ChangeRequests changeRequests;
    private final Ownership ownership;
    private final SecretHolder holder;

    /**
     * The places that had the secrets.
     *
     * @param transactions their indexes, the newest first
     * @param drafts the change sets, change requests and workflow instances that had them, in words
     * @param unread transactions in a model that is no longer served; what they have stays
     * @param copies the other places that had them, in words for the principal
     * @param isShared whether the target still has an identifying secret at another place, so that its copies stay
     */
    public record Found(
            List<Long> transactions, List<String> drafts, List<Long> unread, List<String> copies, boolean isShared) {}

    public Erasures(
            Kernel kernel,
            ChangeSets changeSets,
            ChangeRequests changeRequests,
            Ownership ownership,
            SecretHolder holder) {
        this.store = kernel.store();
        this.targets = kernel.targets();
        this.models = kernel.models();
        this.authorizer = kernel.authorizer();
        this.transactions = kernel.transactions();
        this.changeSets = changeSets;
        this.changeRequests = changeRequests;
        this.ownership = ownership;
        this.holder = holder;
    }

    /** Refuses with {@code Denied} all but those who may change and undo everything in a target. */
    public void requireRight(Principal principal, TargetId target) {
        if (target.equals(TargetId.SYSTEM)
                || !Stream.of(Action.WRITE, Action.ROLLBACK, Action.ADMIN)
                        .allMatch(action ->
                                authorizer.decide(principal, action, target).allows(Path.ROOT))) {
            throw new Failure.Denied(principal.subject() + " may not erase secrets of target " + target
                            + ": that is for its administrators")
                    .asException();
        }
    }

    /** Refuses with {@code FailedPrecondition} while a service or Git could write secrets to these places again. */
    public void requireNoOwner(Principal principal, TargetId target, List<Path> places) {
        requireRight(principal, target);
        TargetSnapshot present = targets.require(target).snapshot();
        ownership.requireNoSecrets(principal, present, canonical(present, places));
    }

    /** Finds what {@link #erase} would erase, once the secrets have left the configuration. */
    public Found find(Principal principal, TargetId target, List<Path> places, Predicate<Path> identifies) {
        requireNoOwner(principal, target, places);
        SecretSearch own = search(targets.require(target).snapshot(), places);
        var finder = new SecretCopies(store, targets, models, own, identifies);
        return found(principal, own, copies(own, finder), finder);
    }

    /**
     * Erases the secrets at and below some places, and their copies. The places need not exist any more. After a failure, do it again.
     *
     * @param identifies the leaves by whose values copies are recognised; no two owners share such a value
     * @throws FailureException with {@code FailedPrecondition} while a configuration or an owner has one of them, a backend may still have one, or a
     *     commit waits for its confirmation
     */
    public synchronized Found erase(
            Principal principal, TargetId target, List<Path> places, Predicate<Path> identifies) {
        requireNoOwner(principal, target, places);
        TargetSnapshot present = targets.require(target).snapshot();
        transactions.confirmedCommits().requireUnlocked(principal, target);
        firstSecret(present.model(), present.root(), canonical(present, places)).ifPresent(secret -> {
            throw refusal(secret.instance().path() + " is still configured; delete it before it is erased");
        });
        SecretSearch own = search(present, places);
        behind(own).ifPresent(backend -> {
            throw refusal("backend " + backend + " has not applied revision " + own.gone
                    + ", which removes the secrets, so it may still have them; erase again when the target is in sync");
        });
        var finder = new SecretCopies(store, targets, models, own, identifies);
        List<SecretSearch> copies = copies(own, finder);
        copies.forEach(copy -> requireErasable(principal, copy, finder));

        Found found = found(principal, own, copies, finder);
        // The copies go first, because only the original tells which values to look for.
        holder.erase(finder::masked, false);
        draftsWithCopies(finder, false);
        copies.forEach(this::erase);
        erase(own);
        copies.forEach(this::requireStillGone);
        requireStillGone(own);
        return found;
    }

    private static Set<Path> canonical(TargetSnapshot target, List<Path> places) {
        return places.stream()
                .map(place -> PathResolver.resolve(target.model(), place).path())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private SecretSearch search(TargetSnapshot present, List<Path> places) {
        return new SecretSearch(
                store,
                models,
                present.target(),
                Set.of(present.model().id().name()),
                canonical(present, places),
                present.transaction());
    }

    private List<SecretSearch> copies(SecretSearch own, SecretCopies finder) {
        SecretFlows flows = ownership.secretFlows(own.target);
        flows.addAll(own.flows);
        long last = transactions.shown();
        return finder.find(flows).entrySet().stream()
                .map(one -> new SecretSearch(
                        store,
                        models,
                        one.getKey(),
                        one.getValue().modelNames(),
                        one.getValue().leaves(),
                        last))
                .toList();
    }

    /** The history of a leaf is erased as a whole, so it must not have another secret now. */
    private void requireErasable(Principal principal, SecretSearch copy, SecretCopies finder) {
        Optional<TargetSnapshot> present = targets.find(copy.target).map(TargetView::snapshot);
        present.flatMap(snapshot -> firstSecret(snapshot.model(), snapshot.root(), copy.places))
                .ifPresent(secret -> {
                    throw refusal(
                            describe(principal, copy.target, secret.instance().path())
                                    + (finder.isCopy(secret)
                                            ? " has a copy of the secrets; delete it, then erase again"
                                            : " had a copy of the secrets, and has another secret now; delete that, erase again, and then set it again"));
                });
        String where = describe(principal, copy.target, copy.places.iterator().next());
        if (new RevisionMarks(store, targets).isPending(copy.target)) {
            throw refusal(
                    where
                            + " had a copy of the secrets, and a commit there waits for its confirmation; erase again when that is decided");
        }
        present.ifPresent(snapshot -> ownership.requireNoSecrets(principal, snapshot, copy.places));
        if (behind(copy).isPresent()) {
            throw refusal(
                    where
                            + " had a copy of the secrets, and its backend may still have it; erase again when that target is in sync");
        }
    }

    private String describe(Principal principal, TargetId target, Path leaf) {
        return authorizer.decide(principal, Action.READ, target).access(leaf) == PolicyDecision.Access.NONE
                ? "a path that you may not see"
                : leaf + " of target " + target;
    }

    private static Optional<Match> firstSecret(LoadedModel model, @Nullable NormalizedNode root, Set<Path> places) {
        return places.stream()
                .filter(place -> root != null && Nodes.isKnown(model, place))
                .map(place -> PathResolver.logged(model, place))
                .flatMap(at -> NormalizedNodes.findNode(root, at.id()).stream()
                        .flatMap(node -> SecretLeaves.byModel(at, node).stream()))
                .findFirst();
    }

    /** A backend that may still hold the secrets. What it holds is rebuilt from the history at a start; with masks, that could not be sent or compared. */
    private Optional<BackendId> behind(SecretSearch search) {
        Map<BackendId, Set<Revision>> held = store.held();
        return targets.backends(search.target).stream()
                .map(name -> new BackendId(search.target, name))
                .filter(backend -> held.getOrDefault(backend, Set.of()).stream()
                        .anyMatch(revision -> revision.compareTo(search.gone) < 0))
                .findFirst();
    }

    /** An undo may have passed its guard just before the erasure. A dry run sees it even if it is not in the log yet. */
    private void requireStillGone(SecretSearch search) {
        Operation.Check isGone = (at, root, _) -> targets.find(search.target)
                .flatMap(view -> firstSecret(view.model(), root, search.places))
                .map(_ -> new Failure.FailedPrecondition(
                        "the secrets were written again while they were being erased; erase again"));
        if (targets.find(search.target).isPresent()) {
            transactions.tryOut(new Command(
                    SERVER,
                    List.of(new Operation.Require(search.target, Path.ROOT, new Operation.Condition(0, isGone)))));
        }
    }

    /** It takes long to rewrite a large transaction, so the store may not answer in time. */
    private void erase(SecretSearch search) {
        for (SecretEraser eraser : search.erasers) {
            drafts(eraser, false);
            List<Long> left = search.transactions;
            for (int attempt = 1; !tryErase(eraser, left, attempt == ATTEMPTS); attempt++) {
                left = left.stream()
                        .filter(index ->
                                store.transaction(index).flatMap(eraser::erase).isPresent())
                        .toList();
            }
            drafts(eraser, false); // an undo may have become a change request meanwhile
        }
    }

    private boolean tryErase(SecretEraser eraser, List<Long> indexes, boolean isLast) {
        try {
            store.erase(eraser, indexes);
            return true;
        } catch (FailureException e) {
            if (isLast || !(e.failure() instanceof Failure.OutcomeUnknown)) {
                throw e;
            }
            return false;
        }
    }

    private List<String> drafts(SecretEraser eraser, boolean dryRun) {
        List<String> sets = changeSets.erase(
                (operation, json) ->
                        operation.target().equals(eraser.target()) ? eraser.erase(operation.path(), json) : json,
                dryRun);
        return Stream.concat(sets.stream(), changeRequests.erase(eraser::erase, dryRun).stream())
                .toList();
    }

    /** A draft can have the values at any place, also at one that no history has. */
    private List<String> draftsWithCopies(SecretCopies finder, boolean dryRun) {
        List<String> sets = changeSets.erase((_, json) -> finder.masked(json), dryRun);
        List<String> requests = changeRequests.erase(
                difference -> {
                    Transaction masked = SecretEraser.withValues(difference, finder::masked);
                    return Optional.of(masked).filter(one -> !one.equals(difference));
                },
                dryRun);
        return Stream.concat(sets.stream(), requests.stream()).toList();
    }

    private Found found(Principal principal, SecretSearch own, List<SecretSearch> copies, SecretCopies finder) {
        List<SecretSearch> all = Stream.concat(Stream.of(own), copies.stream()).toList();
        Stream<String> drafts = Stream.concat(
                        all.stream()
                                .flatMap(search -> search.erasers.stream())
                                .flatMap(eraser -> drafts(eraser, true).stream()),
                        draftsWithCopies(finder, true).stream())
                .distinct()
                .map(id -> "the draft or change request " + id);
        return new Found(
                all.stream()
                        .flatMap(search -> search.transactions.stream())
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .toList(),
                Stream.concat(drafts, holder.erase(finder::masked, true).stream())
                        .toList(),
                all.stream()
                        .flatMap(search -> search.unread.stream())
                        .distinct()
                        .toList(),
                copies.stream()
                        .flatMap(copy -> copy.places.stream().map(leaf -> describe(principal, copy.target, leaf)))
                        .distinct()
                        .sorted()
                        .toList(),
                finder.isShared());
    }

    private static FailureException refusal(String message) {
        return new Failure.FailedPrecondition(message).asException();
    }
}
