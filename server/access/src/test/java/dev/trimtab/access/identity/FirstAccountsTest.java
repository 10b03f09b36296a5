package dev.trimtab.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstAccountsTest {
    @TempDir
    private Path folder;

    @Test
    void firstStartMakesAnAdministratorWhosePasswordIsToldOnce() {
        var users = new KnownUsers(folder);

        assertThat(users.adminPassword).hasSize(20);
        assertThat(users.verify("admin", users.adminPassword).groups()).containsExactly("administrator");
        assertThat(FirstAccounts.ensure(users.store)).isEmpty();
        assertThat(users.verify("admin", users.adminPassword).subject()).isEqualTo("admin");
    }
}
