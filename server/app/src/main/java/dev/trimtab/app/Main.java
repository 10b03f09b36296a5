package dev.trimtab.app;

import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.app.start.StartException;
import dev.trimtab.core.store.Breakdown;
import java.nio.file.Path;
import java.util.List;

/** {@code trimtab up}: starts a server and lets it run until SIGTERM or Ctrl-C. */
public final class Main {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private Main() {}

    /** Arguments: {@code --config FILE}, or none for the embedded defaults. */
    public static void main(String[] args) {
        List<String> arguments = List.of(args);
        // It opens the store, which needs what the jar's manifest opens, and that counts for the main class only.
        if (!arguments.isEmpty() && arguments.getFirst().equals("reset-password")) {
            System.exit(ResetPassword.run(arguments.subList(1, arguments.size())));
        }
        if (arguments.contains("--help")) {
            System.out.println(
                    "Usage: trimtab up [--config FILE]\nStarts a server; without a file, on embedded defaults.");
            return;
        }
        if (!arguments.isEmpty()
                && !(arguments.size() == 2 && arguments.getFirst().equals("--config"))) {
            end(USAGE, "trimtab up takes --config FILE and nothing else, not: " + String.join(" ", arguments));
        }
        try {
            ServerConfig config =
                    arguments.isEmpty() ? ServerConfig.defaults() : ServerConfig.read(Path.of(arguments.getLast()));
            run(config);
        } catch (StartException e) {
            end(FAILED, String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) { // threads that have begun would keep the process alive
            Breakdown.end("the server cannot start", e);
        }
    }

    private static void run(ServerConfig config) {
        Upgrade.run(config, Main::say);
        Server server = Server.start(config, Main::say);
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("trimtab-stop").unstarted(server::close));
        var _ = server.failure().thenAccept(reason -> Breakdown.end("the store has stopped", reason));
        say("gNMI at " + config.gnmi().inUrl(server.gnmiPort()) + ", REST at http"
                + (config.tls().isPresent() ? "s" : "") + "://" + config.rest().inUrl(server.restPort()));
    }

    private static void say(String sentence) {
        System.out.println("trimtab: " + sentence);
        System.out.flush();
    }

    private static void end(int status, String sentence) {
        System.err.println("trimtab: " + sentence);
        System.exit(status);
    }
}
