package dev.trimtab.core.log.history;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.Eraser;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Puts the mask in the place of the secrets that an {@link Erasure} names. Everything else stays as it is, to the digit. Thread-safe. */
public final class SecretEraser implements Eraser {

    private final Erasure erasure;
    private final JsonEraser values;

    public SecretEraser(Erasure erasure) {
        this.erasure = erasure;
        this.values = new JsonEraser(erasure.places(), erasure.masks());
    }

    public TargetId target() {
        return erasure.target();
    }

    @Override
    public Erasure erasure() {
        return erasure;
    }

    @Override
    public Optional<CommittedTransaction> erase(CommittedTransaction committed) {
        if (committed.index() > erasure.upTo() || !committed.revisions().containsKey(target())) {
            return Optional.empty();
        }
        return erase(TransactionCodec.decode(committed))
                .map(erased -> new CommittedTransaction(
                        committed.index(), committed.id(), committed.revisions(), TransactionCodec.encode(erased)));
    }

    /** The same for one that is decoded. */
    public Optional<Transaction> erase(Transaction transaction) {
        TargetChange change = transaction.targets().get(target());
        TargetChange erased = change == null ? null : erase(change);
        if (erased == null || erased.equals(change)) {
            return Optional.empty();
        }
        Map<TargetId, TargetChange> targets = new HashMap<>(transaction.targets());
        targets.put(target(), erased);
        return Optional.of(with(transaction, targets));
    }

    /** A transaction in which a function has rewritten the JSON of each edit. */
    public static Transaction withValues(Transaction transaction, UnaryOperator<String> rewrite) {
        UnaryOperator<List<Edit>> all = edits -> rewritten(edits, (_, json) -> rewrite.apply(json));
        return with(
                transaction,
                Maps.transformValues(
                        transaction.targets(),
                        change -> new TargetChange(
                                        change.model(),
                                        change.revision(),
                                        all.apply(change.edits()),
                                        change.migrated(),
                                        change.requested().map(all),
                                        change.sharesBefore())
                                .with(change.lineage())));
    }

    private static Transaction with(Transaction transaction, Map<TargetId, TargetChange> targets) {
        return new Transaction(
                transaction.index(),
                transaction.time(),
                transaction.principal(),
                transaction.account(),
                transaction.comment(),
                transaction.idempotencyKey(),
                Map.copyOf(targets),
                transaction.unchanged());
    }

    /** A value that stands at a path of the target, without the secrets. */
    public String erase(Path at, String json) {
        return values.erase(at, json);
    }

    private TargetChange erase(TargetChange change) {
        boolean isOfModel = change.model().equals(erasure.model());
        return new TargetChange(
                        change.model(),
                        change.revision(),
                        isOfModel ? erase(change.edits()) : change.edits(),
                        change.migrated().map(migrated -> erase(migrated, isOfModel)),
                        change.requested().map(edits -> isOfModel ? erase(edits) : edits),
                        change.sharesBefore())
                .with(change.lineage());
    }

    private Migrated erase(Migrated migrated, boolean isToModel) {
        boolean isFromModel = migrated.from().equals(erasure.model());
        return new Migrated(
                migrated.from(),
                isFromModel ? erase(Path.ROOT, migrated.config()) : migrated.config(),
                migrated.notes(), // they never have a secret's value
                isToModel ? erase(migrated.edits()) : migrated.edits(),
                migrated.isWhole());
    }

    private List<Edit> erase(List<Edit> edits) {
        return rewritten(edits, this::erase);
    }

    private static List<Edit> rewritten(List<Edit> edits, BiFunction<Path, String, String> rewrite) {
        return edits.stream()
                .<Edit>map(edit -> switch (edit) {
                    case Edit.Put(Path path, String json, var before) ->
                        new Edit.Put(
                                path, rewrite.apply(path, json), before == null ? null : rewrite.apply(path, before));
                    case Edit.Delete(Path path, String before) -> new Edit.Delete(path, rewrite.apply(path, before));
                })
                .toList();
    }
}
