package dev.trimtab.core.commit;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.log.checkpoint.UsedKey;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.failure.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Maps the newest idempotency keys to their transactions. Thread-safe. */
public final class IdempotencyKeys {
    private final Map<Owned, Used> transactions;

    /** Two principals may use the same text. */
    private record Owned(String principal, String text) {}

    private record Used(IdempotencyKey key, long transaction) {}

    /** @param max keys remembered; the oldest are forgotten first */
    public IdempotencyKeys(int max) {
        transactions = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Owned, Used> eldest) {
                return size() > max;
            }
        };
    }

    /**
     * The transaction that the same command led to before.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code KeyReused} when the key stands for another command
     */
    synchronized Optional<Long> find(PendingCommand pending) {
        IdempotencyKey key = pending.key();
        if (key.isNone()) {
            return Optional.empty();
        }
        Used used = transactions.get(new Owned(pending.command().principal().subject(), key.text()));
        if (used != null && !used.key().standsForSameAs(key)) {
            throw new Failure.KeyReused(key.text(), used.transaction()).asException();
        }
        return Optional.ofNullable(used).map(Used::transaction);
    }

    /** The transaction that a key of somebody led to, whatever the command was. */
    synchronized Optional<Long> find(Principal principal, String text) {
        return Optional.ofNullable(transactions.get(new Owned(principal.subject(), text)))
                .map(Used::transaction);
    }

    /** The oldest first. */
    synchronized List<UsedKey> all() {
        return transactions.entrySet().stream()
                .map(one -> new UsedKey(
                        one.getKey().principal(),
                        one.getKey().text(),
                        one.getValue().key().digest(),
                        one.getValue().transaction()))
                .toList();
    }

    synchronized void restore(List<UsedKey> keys) {
        keys.forEach(key -> transactions.put(
                new Owned(key.principal(), key.text()),
                new Used(new IdempotencyKey(key.text(), key.digest()), key.transaction())));
    }

    synchronized void remember(Transaction transaction) {
        IdempotencyKey key = transaction.idempotencyKey();
        if (!key.isNone()) {
            transactions.put(new Owned(transaction.principal(), key.text()), new Used(key, transaction.index()));
        }
    }
}
