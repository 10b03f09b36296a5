package dev.trimtab.api.identity;

import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The accounts in the store: each is a record, so that all nodes know them, a backup has them and history does not.
 *
 * <p>Thread-safe. What one call has changed the next one sees.
 */
final class Accounts {
    static final int COUNT_MAX = 10_000;
    private static final int ATTEMPTS = 100;
    private static final String BY_NAME = "accounts/by-name/";
    /**
     * Replaced with every change of any account. Whether one is the last administrator depends on all others, so no two changes may be made
     * on the same state.
     */
    private static final String TURN = "accounts/turn";

    private final ConfigStore store;
    private final Map<String, Read> read = new ConcurrentHashMap<>();

    private record Read(long version, Account account) {}

    Accounts(ConfigStore store) {
        this.store = store;
    }

    /** Whether there are any yet. */
    boolean exist() {
        return store.find(TURN).isPresent();
    }

    /** Makes the first ones; false if somebody else did meanwhile. */
    boolean begin(Collection<Account> accounts) {
        var changes = Stream.concat(
                        Stream.of(RecordChange.create(TURN, new byte[0])),
                        accounts.stream()
                                .map(account ->
                                        RecordChange.create(BY_NAME + account.name(), AccountCodec.encode(account))))
                .toList();
        return commit(changes);
    }

    Optional<Account> find(String name) {
        Optional<StoredRecord> record = store.find(BY_NAME + name);
        if (record.isEmpty()) {
            read.remove(name);
        }
        return record.map(this::account);
    }

    /** Reading an account takes longer than finding it, and every request needs one. */
    private Account account(StoredRecord record) {
        String name = record.key().substring(BY_NAME.length());
        @Nullable Read known = read.get(name);
        if (known != null && known.version() == record.version()) {
            return known.account();
        }
        Account account = AccountCodec.decode(name, record.value());
        read.put(name, new Read(record.version(), account));
        return account;
    }

    /** In the order of their names. */
    List<Account> all() {
        return store.records(BY_NAME).stream().map(this::account).toList();
    }

    /**
     * Makes an account another one, or removes it.
     *
     * @param change gets what there is and says what there should be; is asked again when somebody else was faster
     * @throws dev.trimtab.engine.failure.FailureException with {@code FailedPrecondition} when nobody would be left who may do everything
     */
    void change(String name, UnaryOperator<Optional<Account>> change) {
        change(name, change, this::commit);
    }

    /** The same, where {@code commit} commits the records, and says whether it was first. */
    void change(String name, UnaryOperator<Optional<Account>> change, Predicate<List<RecordChange>> commit) {
        for (int i = 0; i < ATTEMPTS; i++) {
            StoredRecord turn = store.find(TURN).orElseThrow();
            Optional<StoredRecord> record = store.find(BY_NAME + name);
            Optional<Account> next = change.apply(record.map(this::account));
            requireRoomAndAdministrator(name, next);
            var changed = new RecordChange(
                    BY_NAME + name,
                    record.map(StoredRecord::version).orElse(RecordChange.ABSENT),
                    next.map(AccountCodec::encode));
            if (commit.test(List.of(RecordChange.replace(turn, turn.value()), changed))) {
                return;
            }
        }
        throw new Failure.Unavailable("the list of users", Duration.ofSeconds(1)).asException();
    }

    private void requireRoomAndAdministrator(String name, Optional<Account> next) {
        List<Account> all = Stream.concat(
                        all().stream().filter(account -> !account.name().equals(name)), next.stream())
                .toList();
        if (all.size() > COUNT_MAX) {
            throw new Failure.FailedPrecondition("there are " + COUNT_MAX + " accounts, and more are not allowed")
                    .asException();
        }
        if (all.stream().noneMatch(Account::isAdministrator)) {
            throw new Failure.FailedPrecondition("'" + name
                            + "' is the last user who is in the group " + Account.ADMINISTRATOR
                            + " and not disabled; make another one first")
                    .asException();
        }
    }

    private boolean commit(List<RecordChange> changes) {
        return store.commit(List.of(Proposal.ofRecords(changes))).getFirst() instanceof CommitOutcome.Committed;
    }
}
