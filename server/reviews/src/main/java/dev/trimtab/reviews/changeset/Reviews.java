package dev.trimtab.reviews.changeset;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.secret.SecretForms;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out what change sets lead to, and remembers it as long as it is true. Thread-safe. */
final class Reviews {
    /** Each holds trees that others may have left behind. */
    private static final int REMEMBERED_MAX = 100;

    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    private final TransactionService transactions;
    private final ReadService reads;
    private final Cache<Key, Review> reviews = CacheBuilder.newBuilder()
            .softValues()
            .maximumSize(REMEMBERED_MAX)
            .expireAfterAccess(REMEMBERED)
            .build();

    /** @param version of the record, which no other one has */
    private record Key(Principal principal, long version) {}

    Reviews(TransactionService transactions, ReadService reads) {
        this.transactions = transactions;
        this.reads = reads;
    }

    Review of(Principal principal, Drafts.Draft draft) {
        var key = new Key(principal, draft.record().version());
        Review known = reviews.getIfPresent(key);
        if (known != null && transactions.previews().isCurrent(known.preview())) {
            return known;
        }
        ChangeSet set = draft.set();
        Preview preview = transactions
                .previews()
                .preview(new Command(principal, set.operations())
                        .withLineages(set.lineages())
                        .asDryRun());
        var review = new Review(set, preview, conflicts(principal, set, preview));
        if (review.mistakes().stream().noneMatch(mistake -> mistake.failure() instanceof Failure.Unavailable)) {
            reviews.put(key, review);
        }
        return review;
    }

    /** The draft without those values of before that its owner may no longer read. */
    Drafts.Draft seen(Principal owner, Drafts.Draft draft) {
        return draft.as(set -> {
            Map<TargetId, Optional<VisibleTarget>> present = present(owner, set);
            return set.with(change -> change.shown(
                    change.operation(),
                    seen(
                            change,
                            Objects.requireNonNull(
                                    present.get(change.operation().target())))));
        });
    }

    private static @Nullable String seen(ChangeSet.Change change, Optional<VisibleTarget> present) {
        String before = change.before();
        if (before == null || present.isEmpty()) {
            return null;
        }
        var whole = new Edit.Delete(change.operation().path(), before);
        try {
            return VisibleEdits.of(
                            present.get().model(), List.of(whole), present.get().visibility())
                    .stream()
                    .findFirst()
                    .map(Edit::before)
                    .orElse(null);
        } catch (FailureException | IllegalStateException _) {
            return null; // the target has got another model, in which the rules say nothing about it
        }
    }

    Preview preview(Principal principal, List<Operation> operations) {
        return transactions.previews().preview(new Command(principal, operations, "", "", Map.of(), true));
    }

    /** The path as the model writes it; as it is for a target that the preview does not know. */
    Path canonical(Principal principal, TargetId target, Path path, Preview preview) {
        Path spelled = present(principal, target)
                .map(seen -> seen.view().snapshot().canonical(path))
                .orElse(path);
        return after(target, preview)
                .map(snapshot -> PathResolver.canonical(snapshot.model(), spelled))
                .orElse(path);
    }

    /**
     * The operations that restore the present value at a path; empty where the operations of the preview do not change it.
     *
     * @throws FailureException with {@code NotFound} for a target that neither is there nor comes, {@code UnknownNode} or {@code Malformed}
     */
    Optional<Operation> restoration(Principal principal, TargetId target, Path path, Preview preview) {
        // What the owner may not read comes back too: a change set does not show the secrets in its operations.
        VisibleTarget present = present(principal, target)
                .map(seen -> new VisibleTarget(seen.view(), seen.visibility().revealing()))
                .orElse(null);
        if (present == null || after(target, preview).isEmpty()) {
            return Optional.empty(); // without the operations there is nothing
        }
        Instance at = present.resolve(path);
        Optional<String> now =
                present.view().snapshot().read(at.id()).flatMap(node -> ResolvedOperation.text(present, at, node));
        if (now.equals(after(present, at.path(), preview)) && !showsChangeOfSecret(target, at, preview)) {
            return Optional.empty();
        }
        return Optional.of(now.<Operation>map(json -> new Operation.Replace(
                        target, path, new Value.Json(json.getBytes(StandardCharsets.UTF_8), true)))
                .orElseGet(() -> new Operation.Delete(target, path)));
    }

    /** A secret that is written counts as changed, whatever its value: otherwise a restoration would confirm a guess. */
    private static boolean showsChangeOfSecret(TargetId target, Instance at, Preview preview) {
        TargetChange change = preview.changes().get(target);
        return change != null
                && change.edits().stream()
                        .filter(edit -> at.schema().hasSecrets() || hasMask(edit))
                        .anyMatch(edit -> ResolvedOperation.leads(at.path(), edit.path()));
    }

    private static boolean hasMask(Edit edit) {
        return edit instanceof Edit.Put put && (put.json().contains(Mask.JSON) || SecretForms.areIn(put.json()));
    }

    /** An operation in its place; empty where the preview has no such place. */
    Optional<ResolvedOperation> place(Principal principal, Operation operation, Preview preview) {
        try {
            return after(operation.target(), preview)
                    .map(target ->
                            ResolvedOperation.of(target.model(), operation, present(principal, operation.target())));
        } catch (FailureException _) {
            return Optional.empty(); // the preview has refused it and says why
        }
    }

    /** A target that operations name, as they leave it; empty where there is none. */
    private static Optional<TargetSnapshot> after(TargetId target, Preview preview) {
        return Objects.requireNonNullElse(preview.targets().get(target), Optional.empty());
    }

    Optional<VisibleTarget> present(Principal principal, TargetId target) {
        return reads.find(principal, Action.READ, target);
    }

    private Map<TargetId, Optional<VisibleTarget>> present(Principal principal, ChangeSet set) {
        Map<TargetId, Optional<VisibleTarget>> present = new HashMap<>();
        set.targets().forEach(target -> present.put(target, present(principal, target)));
        return present;
    }

    private List<Conflict> conflicts(Principal principal, ChangeSet set, Preview preview) {
        Map<TargetId, Optional<VisibleTarget>> present = present(principal, set);
        List<List<Conflict>> conflicts = new ArrayList<>();
        List<ResolvedOperation> later = new ArrayList<>();
        for (ChangeSet.Change change : set.changes().reversed()) {
            ResolvedOperation placed =
                    place(principal, change.operation(), preview).orElse(null);
            if (placed != null) {
                Optional<VisibleTarget> target =
                        Objects.requireNonNull(present.get(change.operation().target()));
                conflicts.add(deletion(placed, change.within(), target, later, preview)
                        .map(List::of)
                        .orElseGet(() -> Stream.concat(
                                        conflicts(placed, change.before(), target, later, preview).stream(),
                                        changedSecrets(placed, change.secrets(), target, later, preview))
                                .toList()));
                later.add(placed);
            }
        }
        return conflicts.reversed().stream().flatMap(List::stream).distinct().toList();
    }

    /** The object that an operation changes a part of, if somebody has deleted it and the change set would bring it back. */
    private static Optional<Conflict> deletion(
            ResolvedOperation placed,
            Path within,
            Optional<VisibleTarget> present,
            List<ResolvedOperation> later,
            Preview preview) {
        TargetId target = placed.operation().target();
        if (within.isRoot() || isReplaced(target, within, later)) {
            return Optional.empty();
        }
        return present.filter(seen ->
                        seen.model().equals(placed.model()) && seen.visibility().visible(within))
                .filter(seen -> seen.view()
                        .snapshot()
                        .read(PathResolver.logged(seen.model(), within).id())
                        .isEmpty())
                .flatMap(seen -> after(seen, within, preview))
                .map(mine -> new Conflict(target, within, "{}", null, mine));
    }

    private static boolean isReplaced(TargetId target, Path path, List<ResolvedOperation> later) {
        return later.stream()
                .anyMatch(one -> one.operation().target().equals(target) && one.isWhole() && one.decides(path));
    }

    /** The secrets that others have changed, although their masks are equal. The change set's own value is not compared with theirs. */
    private static Stream<Conflict> changedSecrets(
            ResolvedOperation placed,
            Map<String, Long> before,
            Optional<VisibleTarget> present,
            List<ResolvedOperation> later,
            Preview preview) {
        if (before.isEmpty() || present.isEmpty()) {
            return Stream.empty();
        }
        TargetId target = placed.operation().target();
        VisibleTarget seen = present.get();
        return placed.secrets(present).entrySet().stream()
                .filter(now -> !now.getValue().equals(before.getOrDefault(now.getKey(), now.getValue())))
                .map(now -> Path.parse(now.getKey()))
                .filter(path -> !isDecided(target, path, later))
                .map(path -> {
                    String mask = text(seen, path).orElse(null);
                    return new Conflict(
                            target, path, mask, mask, after(seen, path, preview).orElse(null));
                });
    }

    private static boolean isDecided(TargetId target, Path path, List<ResolvedOperation> later) {
        return later.stream().anyMatch(one -> one.operation().target().equals(target) && one.decides(path));
    }

    /**
     * The changes by others at an operation's path since it had the value {@code before}.
     *
     * @param later the operations after it, which know better what was there
     */
    private static List<Conflict> conflicts(
            ResolvedOperation placed,
            @Nullable String before,
            Optional<VisibleTarget> present,
            List<ResolvedOperation> later,
            Preview preview) {
        String now = placed.standing(present);
        if (Objects.equals(now, before)) {
            return List.of();
        }
        TargetId target = placed.operation().target();
        List<Conflict> conflicts = new ArrayList<>();
        for (Edit edit : placed.edits(before, now)) {
            Path path = edit.path();
            String theirs = edit instanceof Edit.Put put ? put.json() : null;
            String mine = present.flatMap(seen -> after(seen, path, preview)).orElse(null);
            if (!isDecided(target, path, later) && !Objects.equals(mine, theirs)) {
                conflicts.add(new Conflict(target, path, edit.before(), theirs, mine));
            }
        }
        return conflicts;
    }

    /** The value that the change set gives a path, filtered by the reader's view of the present target. */
    private static Optional<String> after(VisibleTarget present, Path path, Preview preview) {
        return after(present.view().snapshot().target(), preview)
                .map(snapshot -> new VisibleTarget(TargetView.of(snapshot), present.visibility()))
                .flatMap(seen -> text(seen, path));
    }

    private static Optional<String> text(VisibleTarget seen, Path path) {
        Instance at = PathResolver.logged(seen.model(), path);
        return seen.view().snapshot().read(at.id()).flatMap(node -> ResolvedOperation.text(seen, at, node));
    }
}
