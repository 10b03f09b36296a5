package dev.trimtab.feature.sims.erasure;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import dev.trimtab.access.ownership.SecretFlows;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Finds the places from which services took a target's secrets, and those to which they copied them. Earlier claims are not stored, so it
 * compares {@linkplain SecretValues values}: a list entry has a copy if it has an identifying one.
 */
final class SecretCopies {

    private final ConfigStore store;
    private final Targets targets;
    private final Models models;
    private final SecretSearch original;
    private final Predicate<Path> identifies;
    private final Supplier<SecretValues> values = Suppliers.memoize(this::collectValues);

    /** The leaves of one target that have or had a copy, and the names of the models that it had then. */
    record Copies(Set<Path> leaves, Set<String> modelNames) {}

    SecretCopies(ConfigStore store, Targets targets, Models models, SecretSearch original, Predicate<Path> identifies) {
        this.identifies = identifies;
        this.store = store;
        this.targets = targets;
        this.models = models;
        this.original = original;
    }

    SortedMap<TargetId, Copies> find(SecretFlows flows) {
        SortedMap<TargetId, Copies> found = new TreeMap<>();
        Set<TargetId> others = new TreeSet<>(Sets.union(flows.inputs(), flows.outputs()));
        others.remove(TargetId.SYSTEM);
        for (TargetId target : others.isEmpty() || values.get().identifying().isEmpty() ? Set.<TargetId>of() : others) {
            Copies copies = in(target, flows.inputs().contains(target));
            if (!copies.leaves().isEmpty()) {
                found.put(target, copies);
            }
        }
        return found;
    }

    /** Whether a secret has one of the values. */
    boolean isCopy(Match secret) {
        return texts(secret).anyMatch(values.get().all()::contains);
    }

    String masked(String json) {
        return values.get().masked(json);
    }

    boolean isShared() {
        return values.get().isShared();
    }

    private SecretValues collectValues() {
        Set<String> all = new HashSet<>();
        Set<String> identifying = new HashSet<>();
        for (long index : original.transactions) {
            store.transaction(index).stream()
                    .flatMap(committed -> secrets(requireNonNull(
                            TransactionCodec.decode(committed).targets().get(original.target))))
                    .filter(secret -> original.covers(secret.instance().path()))
                    .forEach(secret -> {
                        texts(secret).forEach(all::add);
                        texts(secret)
                                .filter(_ -> identifies.test(secret.instance().path()))
                                .forEach(identifying::add);
                    });
        }
        Set<String> shared = secrets(targets.require(original.target).snapshot())
                .filter(secret -> !original.covers(secret.instance().path()))
                .flatMap(SecretCopies::texts)
                .filter(identifying::contains)
                .collect(Collectors.toSet());
        identifying.removeAll(shared);
        return new SecretValues(identifying, all, !shared.isEmpty());
    }

    /** The nearest list entry around a leaf, or else the root. */
    private static Path entry(Path leaf) {
        return Stream.iterate(leaf, Path::parent)
                .filter(path ->
                        path.isRoot() || !path.elements().getLast().keys().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private Copies in(TargetId target, boolean isInput) {
        var copies = new Copies(new HashSet<>(), new HashSet<>());
        Set<Path> identified = new HashSet<>();
        BiConsumer<Match, ModelId> note = (secret, model) -> {
            copies.leaves().add(secret.instance().path());
            copies.modelNames().add(model.name());
            if (texts(secret).anyMatch(values.get().identifying()::contains)) {
                identified.add(entry(secret.instance().path()));
            }
        };
        ReverseHistory.of(store, target, Long.MAX_VALUE).forEachRemaining(transaction -> {
            TargetChange change = requireNonNull(transaction.targets().get(target));
            Supplier<Predicate<Path>> isOutput = Suppliers.memoize(change::rendered);
            if (isInput || change.requested().isPresent()) {
                secrets(change)
                        .filter(secret -> isCopy(secret)
                                && (isInput
                                        || isOutput.get().test(secret.instance().path())))
                        .forEach(secret -> note.accept(secret, change.model()));
            }
        });
        // Its history may be gone.
        targets.find(target)
                .map(TargetView::snapshot)
                .filter(_ -> isInput)
                .ifPresent(present -> secrets(present)
                        .filter(this::isCopy)
                        .forEach(secret -> note.accept(secret, present.model().id())));
        copies.leaves()
                .removeIf(leaf ->
                        !identified.contains(entry(leaf)) || (target.equals(original.target) && original.covers(leaf)));
        return copies;
    }

    private static Stream<Match> secrets(TargetSnapshot snapshot) {
        return SecretLeaves.byModel(Instance.root(snapshot.model()), snapshot.root()).stream();
    }

    /** Those before and after a change. */
    private Stream<Match> secrets(TargetChange change) {
        Stream<Match> edited = change.edits().stream()
                .flatMap(edit -> Stream.of(edit.before(), edit instanceof Edit.Put put ? put.json() : null)
                        .flatMap(json -> secrets(change.model(), edit.path(), json)));
        return Stream.concat(
                edited,
                change.migrated().stream().flatMap(migrated -> secrets(migrated.from(), Path.ROOT, migrated.config())));
    }

    private Stream<Match> secrets(ModelId id, Path path, @Nullable String json) {
        LoadedModel model = models.find(id)
                .map(ServedModel::model)
                .filter(one -> one.root().hasSecrets())
                .orElse(null);
        if (model == null || json == null) {
            return Stream.empty();
        }
        Instance at = PathResolver.logged(model, path);
        return at.schema().hasSecrets()
                ? SecretLeaves.byModel(at, TreeEdits.decode(model, at, json)).stream()
                : Stream.empty();
    }

    /** None of one that is erased already. */
    private static Stream<String> texts(Match secret) {
        SchemaNode schema = secret.instance().schema();
        if (Mask.isIn(secret.node()) || schema.kind() == SchemaNode.Kind.ANYDATA) {
            return Stream.empty();
        }
        Stream<? extends NormalizedNode> leaves =
                secret.node() instanceof LeafSetNode<?> list ? list.body().stream() : Stream.of(secret.node());
        return leaves.map(leaf -> schema.type().canonical(leaf.body()).toLowerCase(Locale.ROOT));
    }
}
