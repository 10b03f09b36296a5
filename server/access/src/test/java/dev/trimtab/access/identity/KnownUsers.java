package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.port.audit.Audit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The server's identities on a store in memory, with the user {@code admin}. Members of {@code administrator} may do everything, others nothing. */
final class KnownUsers {
    static final String PASSWORD = "correct horse";
    static final Principal ADMIN = new Principal("admin", Set.of(Account.ADMINISTRATOR), "password");

    final ManualClock clock = new ManualClock();
    final ConfigStore store = ConfigStore.inMemory();
    final Path folder;
    final String adminPassword;
    final Identities identities;

    KnownUsers(Path folder) {
        this.folder = folder;
        this.adminPassword = FirstAccounts.ensure(store).orElse("");
        this.identities = restarted();
    }

    /** As they are after a restart on the same store. */
    Identities restarted() {
        return Identities.of(
                store,
                KnownUsers::access,
                Tokens.open(store, Tokens.Settings.DEFAULT, clock),
                List.of(),
                Optional::empty,
                Audit.NONE,
                clock);
    }

    private static PolicyDecision access(Principal principal, Action action, dev.trimtab.model.TargetId target) {
        return principal.groups().contains(Account.ADMINISTRATOR) ? PolicyDecision.EVERYTHING : PolicyDecision.NOTHING;
    }

    People people() {
        return identities.people();
    }

    void add(String name, String... groups) {
        people().addUser(ADMIN, name, Optional.of(PASSWORD), groups(groups));
    }

    void change(String name, People.Changes changes) {
        people().change(ADMIN, People.Kind.USER, name, changes);
    }

    void setPassword(String name, String password) {
        people().setPassword(ADMIN, name, Optional.of(password));
    }

    void remove(String name) {
        people().remove(ADMIN, People.Kind.USER, name, this::commit);
    }

    boolean commit(List<RecordChange> changes) {
        return store.commit(List.of(Append.ofRecords(changes))).getFirst() instanceof CommitOutcome.Committed;
    }

    Principal verifyFrom(String address, String name, String password) {
        return identities
                .authenticator()
                .authenticate(new Credentials.Basic(name, password), new Origin("rest", address));
    }

    List<String> names(People.Kind kind) {
        return people().all(ADMIN, kind).stream().map(Account::name).toList();
    }

    Principal verify(String name, String password) {
        return identities.authenticator().authenticate(new Credentials.Basic(name, password));
    }

    Principal verify(String token) {
        return identities.authenticator().authenticate(new Credentials.Bearer(token));
    }

    static People.Changes groups(String... groups) {
        return new People.Changes(Optional.empty(), Optional.of(Set.of(groups)), Optional.empty());
    }

    static People.Changes disabled(boolean disabled) {
        return new People.Changes(Optional.empty(), Optional.empty(), Optional.of(disabled));
    }
}
