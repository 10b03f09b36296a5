package dev.trimtab.app;

import dev.trimtab.app.start.ServerConfig;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Starts a server as {@link Main} does. It is in this package because {@link Upgrade} is package-private. */
@NullMarked
public final class ServerStart {
    private ServerStart() {}

    /** The first step alone: it migrates the data folder. */
    public static void upgrade(ServerConfig config, Consumer<String> say) {
        Upgrade.run(config, say);
    }

    public static Server upgradeAndStart(ServerConfig config, Consumer<String> say) {
        upgrade(config, say);
        return Server.start(config, say);
    }
}
