package dev.trimtab.app;

import dev.trimtab.app.audit.AuditLog;
import dev.trimtab.app.identity.FirstAccounts;
import dev.trimtab.app.identity.LostPassword;
import dev.trimtab.app.raft.RaftConfigStore;
import dev.trimtab.app.raft.RaftSettings;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.app.start.StartException;
import dev.trimtab.core.audit.AuditEvent;
import dev.trimtab.core.authz.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** {@code trimtab reset-password}: a new password for an administrator, on the data folder of a server that does not run. */
final class ResetPassword {
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final String USAGE = """
            Usage: trimtab reset-password [USER] [--config FILE]
            Gives an administrator a new password when nobody knows one any more. Stop the server first. Without USER it is admin.
            The user is made an administrator and enabled, or added. The settings file says where the data is, as for 'trimtab up'.""";

    private ResetPassword() {}

    /** Gives the exit code. */
    static int run(List<String> arguments) {
        if (arguments.contains("--help")) {
            System.out.println(USAGE);
            return 0;
        }
        int option = arguments.indexOf("--config");
        boolean hasSettings = option >= 0 && option == arguments.size() - 2;
        List<String> users = hasSettings ? arguments.subList(0, option) : arguments;
        if (users.size() > 1 || users.stream().anyMatch(user -> user.startsWith("-"))) {
            System.err.println(USAGE);
            return 2;
        }
        try {
            ServerConfig config =
                    hasSettings ? ServerConfig.read(Path.of(arguments.getLast())) : ServerConfig.defaults();
            String user = users.isEmpty() ? "admin" : users.getFirst();
            System.out.println("trimtab: user " + user + " has the password " + replace(config, user)
                    + " ; it is shown this once, and kept as a hash only");
            return 0;
        } catch (IOException | RuntimeException e) {
            System.err.println("trimtab: no password was changed: " + e.getMessage());
            return 1;
        }
    }

    static String replace(ServerConfig config, String user) throws IOException {
        if (!Files.isDirectory(config.data())) {
            throw new StartException("there is no data folder " + config.data().toAbsolutePath());
        }
        Upgrade.run(config, sentence -> System.out.println("trimtab: " + sentence));
        var settings = RaftSettings.singleNode(config.data(), config.dataKey().read())
                .withTimeouts(START_MAX, config.limits().commitTimeout());
        try (var store = RaftConfigStore.open(settings)) {
            FirstAccounts.ensure(store);
            String password = LostPassword.replace(store, user);
            record(config, user);
            return password;
        }
    }

    /** The password is changed by now, so it has to be shown also if this fails. */
    private static void record(ServerConfig config, String user) {
        var somebody = new Principal("", Set.of(), "machine");
        var event = new AuditEvent(
                somebody, AuditEvent.Action.ADMINISTER, "reset-password " + user, AuditEvent.Outcome.DONE);
        try {
            AuditLog.append(config.data().resolve("audit"), config.audit(), event);
        } catch (IOException e) {
            System.err.println("trimtab: the audit record cannot be written: " + e.getMessage());
        }
    }
}
