package dev.trimtab.app;

import dev.trimtab.access.identity.Format1Users;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.raft.Format1Migration;
import java.io.IOException;
import java.util.function.Consumer;

/** Brings a data folder of an earlier release to today's format, before its store is opened. See docs/how-to/upgrade.md. */
final class Upgrade {
    private Upgrade() {}

    /**
     * @param say gets what the operator must know
     * @throws StartException in one sentence
     */
    static void run(ServerConfig config, Consumer<String> say) {
        try {
            migrate(config, say);
        } catch (IOException e) {
            throw new StartException(
                    "the data folder " + config.data().toAbsolutePath() + " cannot be opened: " + e, e);
        }
    }

    private static void migrate(ServerConfig config, Consumer<String> say) throws IOException {
        var migration = new Format1Migration(config.data());
        if (migration.isNeeded()) {
            say.accept("migrating the data folder " + config.data().toAbsolutePath() + " from format 1");
            KeyWrapper key = migration.isFormat1()
                    ? config.dataKey().readOrMake()
                    : config.dataKey().read();
            migration.run(key, store -> Format1Users.copy(config.data(), store));
            say.accept(config.dataKey().advice());
        }
        migration
                .kept()
                .ifPresent(old -> say.accept("the files of format 1 are kept in " + old.toAbsolutePath()
                        + " ; they are not encrypted: delete that folder once you have checked the upgrade"));
    }
}
