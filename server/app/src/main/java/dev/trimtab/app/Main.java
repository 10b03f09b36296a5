package dev.trimtab.app;

import dev.trimtab.access.identity.FirstAccounts;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.Breakdown;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.southbound.adapter.Adapters;
import dev.trimtab.store.version.Versions;
import java.io.Console;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The server's program: {@code trimtab up}, {@code cluster}, {@code restore}, {@code reset-password} and {@code --version} come here. */
public final class Main {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final String ARGUMENTS =
            "[restore [--hold | --no-hold] [--admit NAME]... FILE | reset-password [USER] | --version] [--config FILE]";

    private Main() {}

    /** Without a command it starts a server, which runs until SIGTERM or Ctrl-C. */
    public static void main(String[] args) {
        List<String> arguments = List.of(args);
        int option = arguments.size() - 2;
        Optional<Path> file = option >= 0 && arguments.get(option).equals("--config")
                ? Optional.of(Path.of(arguments.getLast()))
                : Optional.empty();
        List<String> words = file.isPresent() ? arguments.subList(0, option) : arguments;
        Consumer<String> warn = warning -> System.err.println("trimtab: warning: " + warning);
        Supplier<ServerConfig> config = () -> ServerConfig.read(file, System.getenv(), warn);
        String command = words.isEmpty() ? "" : words.getFirst();
        if (words.isEmpty()) {
            up(config);
        } else if (words.contains("--help")) {
            System.out.println("Usage: java -jar trimtab-server.jar " + ARGUMENTS);
        } else if (words.equals(List.of("--version"))) {
            System.out.println(Versions.with(ModelLoader.builtIn(), new Adapters().builtIn())
                    .text());
        } else if (command.equals("cluster") && words.size() >= 5) {
            System.exit(ClusterCommand.run(words.subList(1, words.size()), file, warn));
        } else if (command.equals("bundle") && words.size() == 2) {
            if (ClusterCommand.run(List.of("bundle", "", "0", words.getLast()), file, warn) != 0) {
                System.exit(FAILED);
            }
        } else if (command.equals("restore")) {
            restore(words.subList(1, words.size()), config);
        } else if (command.equals("new-key-file") && words.size() >= 2) {
            newKeyFile(
                    Path.of(words.get(1)), words.stream().skip(2).map(Path::of).toList(), config);
        } else if (command.equals("reset-password")
                && words.size() <= 2
                && !words.getLast().startsWith("-")) {
            System.exit(ResetPassword.run(words.size() == 2 ? words.getLast() : "admin", config));
        } else {
            end(USAGE, "the server takes " + ARGUMENTS + ", not: " + String.join(" ", arguments));
        }
    }

    private static void restore(List<String> words, Supplier<ServerConfig> config) {
        List<String> rest = new ArrayList<>(words);
        List<String> admitted = new ArrayList<>();
        for (int at = rest.indexOf("--admit"); at >= 0 && at + 1 < rest.size(); at = rest.indexOf("--admit")) {
            admitted.add(rest.remove(at + 1));
            rest.remove(at);
        }
        boolean holds = rest.remove("--hold") || !rest.remove("--no-hold");
        if (rest.size() != 1 || rest.getFirst().startsWith("--")) {
            end(USAGE, "the server takes " + ARGUMENTS + ", not: restore " + String.join(" ", words));
        }
        System.exit(Restore.run(Path.of(rest.getFirst()), holds, admitted, config));
    }

    private static void newKeyFile(Path file, List<Path> others, Supplier<ServerConfig> config) {
        try {
            ServerConfig settings = config.get();
            settings.dataKey().requireOpens(settings.data());
            settings.dataKey().writeSuccessor(file, others, Main::say);
        } catch (StartException e) {
            end(FAILED, String.valueOf(e.getMessage()));
        }
    }

    private static void up(Supplier<ServerConfig> config) {
        try {
            run(config.get());
        } catch (StartException e) {
            end(FAILED, String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) { // threads that have begun would keep the process alive
            Breakdown.end("the server cannot start", e);
        }
    }

    private static void run(ServerConfig config) {
        Upgrade.run(config, Main::say);
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        Server server = isTerminal ? Server.start(config, Main::say) : Server.startLogging(config, Main::say);
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("trimtab-stop").unstarted(server::close));
        Sigterm.exitWithZero();
        var _ = server.failure().thenAccept(reason -> Breakdown.end("the store has stopped", reason));
        FirstAccounts.warning().ifPresent(Main::say);
        String rest = (config.tls().isPresent() ? "https://" : "http://")
                + config.rest().inUrl(server.restPort());
        if (Main.class.getResource("/portal/index.html") != null) {
            say("the portal is at " + config.http().url().map(URI::toString).orElse(rest) + "/portal/");
        }
        // Scripts wait for this line, so it is the last one.
        say("gNMI at " + config.gnmi().inUrl(server.gnmiPort()) + ", REST at " + rest);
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
