package dev.trimtab.access.identity;

import com.google.common.collect.Sets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Takes accounts out of groups as a part of a transaction. Thread-safe. */
public final class AccountGroups {
    private final Accounts accounts;

    public AccountGroups(RecordStore store) {
        this.accounts = new Accounts(store);
    }

    /** The names of the accounts that are in one of the selected groups. */
    public List<String> members(Predicate<String> selected) {
        return accounts.all().stream()
                .filter(account -> account.groups().stream().anyMatch(selected))
                .map(Account::name)
                .toList();
    }

    /** The record changes that take every account out of the selected groups. */
    public List<RecordChange> leaving(Predicate<String> selected) {
        return accounts.changeOfAll(account -> new Account(
                account.name(),
                account.description(),
                Set.copyOf(Sets.filter(account.groups(), selected.negate()::test)),
                account.disabled(),
                account.login(),
                account.generation()));
    }
}
