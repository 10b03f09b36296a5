package dev.trimtab.core.erasure;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.history.ReverseHistory;
import dev.trimtab.core.history.Transaction;
import dev.trimtab.core.history.TransactionCodec;
import dev.trimtab.core.ownership.SecretFlows;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Finds the places from which services took a target's secrets, and those to which they copied them. Earlier claims are not stored, so it
 * compares values. A value that the target still has elsewhere, such as a code that many cards share, is no copy.
 */
final class SecretCopies {
    /** A shorter word may equal a secret by chance. */
    private static final Pattern WORD = Pattern.compile("\\p{Alnum}{8,}");

    private final ConfigStore store;
    private final Targets targets;
    private final Models models;
    private final SecretSearch original;
    private final Supplier<Set<String>> values = Suppliers.memoize(this::collectValues);

    /** The leaves of one target that have or had a copy, and the names of the models that it had then. */
    record Copies(Set<Path> leaves, Set<String> modelNames) {}

    SecretCopies(ConfigStore store, Targets targets, Models models, SecretSearch original) {
        this.store = store;
        this.targets = targets;
        this.models = models;
        this.original = original;
    }

    SortedMap<TargetId, Copies> find(SecretFlows flows) {
        SortedMap<TargetId, Copies> found = new TreeMap<>();
        Set<TargetId> others = new TreeSet<>(Sets.union(flows.inputs(), flows.outputs()));
        others.remove(TargetId.SYSTEM);
        for (TargetId target : others.isEmpty() || values.get().isEmpty() ? Set.<TargetId>of() : others) {
            Copies copies = in(target, flows.inputs().contains(target));
            if (!copies.leaves().isEmpty()) {
                found.put(target, copies);
            }
        }
        return found;
    }

    /** Whether a secret has one of the values. */
    boolean isCopy(Match secret) {
        return texts(secret).anyMatch(values.get()::contains);
    }

    /** The difference of a change request without the copies, which may be in no history; empty if it has none. */
    Optional<Transaction> maskedDifference(Transaction difference) {
        Transaction masked = difference;
        for (Map.Entry<TargetId, TargetChange> change : difference.targets().entrySet()) {
            List<Path> leaves = secrets(change.getValue())
                    .filter(this::isCopy)
                    .map(secret -> secret.instance().path())
                    .distinct()
                    .toList();
            if (!leaves.isEmpty()) {
                LoadedModel model =
                        models.find(change.getValue().model()).orElseThrow().model();
                masked = SecretSearch.eraser(change.getKey(), model, leaves, 0)
                        .erase(masked)
                        .orElse(masked);
            }
        }
        return Optional.of(masked).filter(one -> !one.equals(difference));
    }

    /** A text in which each word that is one of the values is masked. */
    String masked(String text) {
        return WORD.matcher(text)
                .replaceAll(word ->
                        values.get().contains(word.group().toLowerCase(Locale.ROOT)) ? Mask.TEXT : word.group());
    }

    private Set<String> collectValues() {
        Set<String> found = new HashSet<>();
        for (long index : original.transactions) {
            store.transaction(index).stream()
                    .flatMap(committed -> secrets(requireNonNull(
                            TransactionCodec.decode(committed).targets().get(original.target))))
                    .filter(secret -> original.covers(secret.instance().path()))
                    .flatMap(SecretCopies::texts)
                    .forEach(found::add);
        }
        secrets(targets.require(original.target).snapshot())
                .filter(secret -> !original.covers(secret.instance().path()))
                .flatMap(SecretCopies::texts)
                .forEach(found::remove);
        return found;
    }

    private Copies in(TargetId target, boolean isInput) {
        var copies = new Copies(new HashSet<>(), new HashSet<>());
        ReverseHistory.of(store, target, Long.MAX_VALUE).forEachRemaining(transaction -> {
            TargetChange change = requireNonNull(transaction.targets().get(target));
            Supplier<Predicate<Path>> isOutput = Suppliers.memoize(change::serviceOutput);
            if (isInput || change.requested().isPresent()) {
                secrets(change)
                        .filter(this::isCopy)
                        .map(secret -> secret.instance().path())
                        .filter(leaf -> isInput || isOutput.get().test(leaf))
                        .forEach(leaf -> {
                            copies.leaves().add(leaf);
                            copies.modelNames().add(change.model().name());
                        });
            }
        });
        targets.find(target)
                .map(TargetView::snapshot)
                .filter(_ -> isInput)
                .ifPresent(
                        present -> { // its history may be gone
                            secrets(present)
                                    .filter(this::isCopy)
                                    .forEach(secret -> copies.leaves()
                                            .add(secret.instance().path()));
                            copies.modelNames().add(present.model().id().name());
                        });
        copies.leaves().removeIf(leaf -> target.equals(original.target) && original.covers(leaf));
        return copies;
    }

    private static Stream<Match> secrets(TargetSnapshot snapshot) {
        return SecretLeaves.in(Instance.root(snapshot.model()), snapshot.root()).stream();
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
                ? SecretLeaves.in(at, TreeEdits.decode(model, at, json)).stream()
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
