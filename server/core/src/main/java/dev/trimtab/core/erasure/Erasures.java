package dev.trimtab.core.erasure;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.changerequest.ChangeRequests;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.history.ReverseHistory;
import dev.trimtab.core.history.SecretEraser;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Erasure;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Erases secrets that have left a configuration from its history, its drafts and all later backups. Thread-safe. See ADR 104. */
public final class Erasures {

    private static final int ATTEMPTS = 10;

    private final ConfigStore store;
    private final Targets targets;
    private final Models models;
    private final Authorizer authorizer;
    private final ConfirmedCommits confirmedCommits;
    private final ChangeSets changeSets;
    private final ChangeRequests changeRequests;

    /**
     * Where the secrets stood.
     *
     * @param transactions their indexes, the newest first
     * @param drafts ids of change sets and change requests
     * @param unread transactions in a model that is no longer served; what they have stays
     */
    public record Found(List<Long> transactions, List<String> drafts, List<Long> unread) {}

    public Erasures(ConfigStore store, ChangeRequests.Services services, ChangeRequests changeRequests) {
        this.store = store;
        this.targets = services.targets();
        this.models = services.models();
        this.authorizer = services.authorizer();
        this.confirmedCommits = services.transactions().confirmedCommits();
        this.changeSets = services.changeSets();
        this.changeRequests = changeRequests;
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

    /** Finds what {@link #erase} would erase, once the secrets have left the configuration. */
    public Found find(Principal principal, TargetId target, List<Path> places) {
        requireRight(principal, target);
        return new Search(targets.require(target).snapshot(), places).found();
    }

    /**
     * Erases the secrets at and below some places. They need not exist any more. After a failure, do it again.
     *
     * @throws FailureException with {@code FailedPrecondition} while the configuration has one of them, a backend may still have one, or a
     *     commit waits for its confirmation
     */
    public synchronized Found erase(Principal principal, TargetId target, List<Path> places) {
        requireRight(principal, target);
        TargetSnapshot present = targets.require(target).snapshot();
        confirmedCommits.requireUnlocked(principal, target);
        places.forEach(place -> requireGone(present, place));
        var search = new Search(present, places);
        requireNotHeld(target, search.gone);
        Search left = search;
        for (int attempt = 1; !erase(left, attempt == ATTEMPTS); attempt++) {
            left = new Search(present, places);
        }
        return search.found();
    }

    /** Returns false if the store has not answered in time. It takes long to rewrite a large transaction. */
    private boolean erase(Search search, boolean isLast) {
        try {
            for (Erasure erasure : search.erasures) {
                var eraser = new SecretEraser(erasure);
                drafts(eraser, false);
                store.erase(eraser, search.transactions);
            }
            return true;
        } catch (FailureException e) {
            if (isLast || !(e.failure() instanceof Failure.OutcomeUnknown)) {
                throw e;
            }
            return false;
        }
    }

    private static void requireGone(TargetSnapshot present, Path place) {
        Instance at = PathResolver.resolve(present.model(), place);
        present.read(at.id())
                .flatMap(node -> SecretLeaves.in(at, node).stream().findFirst())
                .ifPresent(secret -> {
                    throw new Failure.FailedPrecondition(
                                    secret.instance().path() + " is still configured; delete it before it is erased")
                            .asException();
                });
    }

    /** A configuration that a backend may hold is rebuilt from the history at a start. With masks, it could no longer be sent or compared. */
    private void requireNotHeld(TargetId target, Revision gone) {
        Set<String> backends = targets.backends(target);
        store.held().forEach((backend, revisions) -> {
            if (backend.target().equals(target)
                    && backends.contains(backend.name())
                    && revisions.stream().anyMatch(revision -> revision.compareTo(gone) < 0)) {
                throw new Failure.FailedPrecondition(
                                "backend " + backend + " has not applied revision " + gone
                                        + ", which removes the secrets, so it may still have them; erase again when the target is in sync")
                        .asException();
            }
        });
    }

    private List<String> drafts(SecretEraser eraser, boolean dryRun) {
        return Stream.concat(changeSets.erase(eraser, dryRun).stream(), changeRequests.erase(eraser, dryRun).stream())
                .toList();
    }

    /** One walk through the history of a target. */
    private final class Search {

        final List<Erasure> erasures;
        final List<Long> transactions = new ArrayList<>();
        private final List<Long> unread = new ArrayList<>();
        private final List<String> drafts;

        /** The revision since which the configuration has none of the secrets. */
        Revision gone = Revision.NONE;

        Search(TargetSnapshot present, List<Path> places) {
            TargetId target = present.target();
            List<Path> canonical = places.stream()
                    .map(place -> PathResolver.resolve(present.model(), place).path())
                    .toList();
            erasures = models.all().stream()
                    .map(ServedModel::model)
                    .filter(model ->
                            model.id().name().equals(present.model().id().name())
                                    && model.root().hasSecrets())
                    .map(model ->
                            new Erasure(target, model.id(), canonical, masks(model.root()), present.transaction()))
                    .toList();
            List<SecretEraser> erasers =
                    erasures.stream().map(SecretEraser::new).toList();
            ReverseHistory.of(store, target, present.transaction() + 1).forEachRemaining(transaction -> {
                TargetChange change =
                        Objects.requireNonNull(transaction.targets().get(target));
                if (erasers.stream()
                        .anyMatch(eraser -> eraser.erase(transaction).isPresent())) {
                    transactions.add(transaction.index());
                    gone = transactions.size() == 1 ? change.revision() : gone;
                } else if (models.find(change.model()).isEmpty()) {
                    unread.add(transaction.index());
                }
            });
            drafts = erasers.stream()
                    .flatMap(eraser -> drafts(eraser, true).stream())
                    .distinct()
                    .toList();
        }

        Found found() {
            return new Found(List.copyOf(transactions), drafts, List.copyOf(unread));
        }
    }

    private static Map<String, String> masks(SchemaNode root) {
        Map<String, String> masks = new HashMap<>();
        addMasks(root, "", masks);
        return masks;
    }

    private static void addMasks(SchemaNode parent, String above, Map<String, String> masks) {
        for (SchemaNode node : parent.children()) {
            if (!node.config() || !node.hasSecrets()) {
                continue;
            }
            parent.ambiguity(node.name()).ifPresent(reason -> {
                throw new Failure.Unsupported("erasing secrets below a name that two modules have: " + reason)
                        .asException();
            });
            String names = above + "/" + node.name();
            switch (node.kind()) {
                case CONTAINER, LIST -> addMasks(node, names, masks);
                case LEAF_LIST -> masks.put(names, "[" + Mask.JSON + "]");
                default -> masks.put(names, Mask.JSON);
            }
        }
    }
}
