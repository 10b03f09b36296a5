package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.Link;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Validator;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.model.YangSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * Checks the references between targets for one candidate, in both directions: what it refers to exists, and nothing refers to what it
 * removes. Every other target that it looks at becomes a read of the append, so the store refuses the append if that target has
 * changed meanwhile.
 */
final class LinkCheck {
    private static final String RULE = "refers-to";
    private static final String APP_TAG = "instance-required";

    private final WorkingTrees trees;
    private final CatalogChanges catalog;
    private final Map<TargetId, Candidate.Part> parts;
    private final Function<TargetId, PolicyDecision> reader;
    private final Map<TargetId, PolicyDecision> decisions = new HashMap<>();
    private final Map<TargetId, Optional<Tree>> states = new HashMap<>();
    private final Map<TargetId, Base> reads = new HashMap<>();
    private final Map<TargetId, Set<Violation>> violations = new TreeMap<>();
    private boolean readsAllTargets;

    /** A target's configuration. Its indexes are asked for late, because after a start they take time to build. */
    private record Tree(ServedModel served, NormalizedNode root, Supplier<ConstraintIndexes> indexes) {
        static Tree of(WorkingTree.BaseSnapshot baseSnapshot) {
            return new Tree(baseSnapshot.tree().served(), rootOf(baseSnapshot.modify()), baseSnapshot::indexes);
        }

        static NormalizedNode rootOf(DataTreeSnapshot snapshot) {
            return snapshot.readNode(YangInstanceIdentifier.of()).orElseThrow();
        }

        Stream<Link> linksTo(TargetId target, Path place) {
            Validator validator = served.validator();
            return validator.links().to(target, place, root, validator.known(indexes.get(), root));
        }

        boolean has(Link link) {
            if (!served.model().id().name().equals(link.model())) {
                return false;
            }
            try {
                Instance entry = PathResolver.resolve(served.model(), link.entry());
                // The index knows a reference by its spelling, so only the canonical one is protected.
                return entry.path().equals(link.entry())
                        && NormalizedNodes.findNode(root, entry.id()).isPresent();
            } catch (FailureException _) {
                return false; // this version of the model has no such list, or the value is no key of it
            }
        }
    }

    /** @param reader what the command's principal may read of a target */
    LinkCheck(
            WorkingTrees trees,
            CatalogChanges catalog,
            Map<TargetId, Candidate.Part> parts,
            Function<TargetId, PolicyDecision> reader) {
        this.trees = trees;
        this.catalog = catalog;
        this.parts = parts;
        this.reader = reader;
    }

    /** The references of one target that the candidate writes. A new one can only name what the principal may read. */
    void checkWritten(TargetId from, List<Link> links) {
        for (Link link : links) {
            Optional<TargetId> to = targetOf(link);
            boolean isValid = to.isPresent()
                    && (mayRead(to.get(), link.entry()) || existed(from, to.get(), link) || isOfService(from, to.get()))
                    && after(to.get()).filter(tree -> tree.has(link)).isPresent();
            if (!isValid) {
                String reason = "there is no target '" + link.target() + "' of the model " + link.model() + " that has "
                        + link.entry();
                add(from, new Violation(link.leaf(), RULE, link.value(), link.message() + ": " + reason, APP_TAG));
            }
        }
    }

    private boolean isOfService(TargetId from, TargetId to) {
        return Optional.ofNullable(parts.get(from))
                .flatMap(Candidate.Part::rendered)
                .filter(output ->
                        output.referable().contains(to) && output.requested().isEmpty())
                .isPresent();
    }

    private static Optional<TargetId> targetOf(Link link) {
        try {
            return Optional.of(new TargetId(link.target()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether the target referred to the same entry before, as when a site is replaced by somebody who cannot see that entry. */
    private boolean existed(TargetId from, TargetId to, Link link) {
        return trees.find(from).stream()
                .flatMap(tree -> Tree.of(tree.baseSnapshot()).linksTo(to, link.entry()))
                .anyMatch(earlier -> earlier.entry().equals(link.entry()));
    }

    /**
     * The references to what the candidate deletes, migrates or removes.
     *
     * @param models gives all models that targets can have
     */
    void checkRemoved(Supplier<List<ServedModel>> models) {
        parts.forEach((target, part) -> trees.find(target).ifPresent(present -> {
            List<Path> places =
                    part.migrated().isPresent() || isRemoved(target) ? List.of(Path.ROOT) : overwritten(part);
            if (!places.isEmpty()) {
                String model = present.served().model().id().name();
                requireReferrersLoaded(model);
                checkReferrers(target, model, places, models.get());
            }
        }));
    }

    /** Searches the text of the models that are still being loaded, since no more is known of them. */
    private void requireReferrersLoaded(String model) {
        trees.loading().forEach((target, loading) -> {
            if (loading.sources().stream()
                    .map(YangSource::text)
                    .anyMatch(text -> text.contains(":refers-to") && text.contains(model))) {
                throw new Failure.Unavailable(
                                "a target that may refer to what is deleted, whose model is still being loaded,",
                                Duration.ofSeconds(5))
                        .asException();
            }
        });
    }

    private static List<Path> overwritten(Candidate.Part part) {
        return part.edits().stream()
                .filter(edit -> edit.before() != null
                        && (edit.before().startsWith("{") || edit.before().startsWith("[")))
                .map(Edit::path)
                .toList();
    }

    private void checkReferrers(TargetId target, String model, List<Path> places, List<ServedModel> models) {
        Map<ModelId, List<Path>> concerned = new HashMap<>();
        for (ServedModel served : models) {
            if (!served.outline().referredModels().contains(model)) {
                continue;
            }
            List<Path> named = places.stream()
                    .filter(place -> served.validator().links().canReferTo(model, place))
                    .toList();
            if (!named.isEmpty()) {
                concerned.put(served.model().id(), named);
            }
        }
        if (concerned.isEmpty()) {
            return;
        }
        readsAllTargets = true;
        for (WorkingTree other : trees.all()) {
            // A target with a new tree is validated as a whole, so checkWritten gets all its references.
            for (Path place : concerned.getOrDefault(other.served().model().id(), List.of())) {
                after(other.target()).stream()
                        .flatMap(tree -> tree.linksTo(target, place))
                        .filter(link ->
                                after(target).filter(tree -> tree.has(link)).isEmpty())
                        .forEach(link -> refuseRemoval(target, other.target(), link));
            }
        }
    }

    private void refuseRemoval(TargetId target, TargetId referrer, Link link) {
        String user = mayRead(referrer, link.leaf())
                ? link.leaf() + " of target " + referrer
                : "something that you may not see";
        if (isRemoved(target)) {
            add(
                    TargetId.SYSTEM,
                    new Violation(TargetOperations.path(target), RULE, null, "is still used by " + user, APP_TAG));
        } else {
            add(target, new Violation(link.entry(), RULE, null, "is still used by " + user, APP_TAG));
        }
    }

    private void add(TargetId target, Violation violation) {
        Set<Violation> found = violations.computeIfAbsent(target, _ -> new LinkedHashSet<>());
        if (found.size() < Validator.VIOLATIONS_MAX) {
            found.add(violation);
        }
    }

    private boolean mayRead(TargetId target, Path path) {
        return decisions.computeIfAbsent(target, reader).access(path) != PolicyDecision.Access.NONE;
    }

    private boolean isRemoved(TargetId target) {
        return trees.find(target).filter(catalog.removed()::contains).isPresent();
    }

    /** A target as the candidate leaves it; empty if there is none. */
    private Optional<Tree> after(TargetId target) {
        return states.computeIfAbsent(target, _ -> {
            Candidate.Part part = parts.get(target);
            if (part != null) {
                return Optional.of(new Tree(
                        part.tree().served(), Tree.rootOf(TreeEdits.after(part.modification())), part::indexes));
            }
            trees.requireLoaded(target);
            return trees.find(target).map(WorkingTree::baseSnapshot).map(baseSnapshot -> {
                reads.put(target, baseSnapshot.base());
                return Tree.of(baseSnapshot);
            });
        });
    }

    /** The violations, by the target that they are reported for. */
    Map<TargetId, Set<Violation>> violations() {
        return violations;
    }

    /** The targets that were looked at and that the candidate does not change. */
    Map<TargetId, Base> reads() {
        return reads;
    }

    /** Whether the verdict depends on which targets exist: a target that is added meanwhile could refer to what is removed. */
    boolean readsAllTargets() {
        return readsAllTargets;
    }
}
