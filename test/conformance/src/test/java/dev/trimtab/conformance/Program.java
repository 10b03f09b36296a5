package dev.trimtab.conformance;

import dev.trimtab.cli.Main;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Jars;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/**
 * A program that is run as a process of its own. Only {@link #trimtab} runs in this JVM where it can.
 *
 * @param command the program and its first arguments
 * @param environment added to this process's own
 * @param argumentsInThisJvm the first arguments of the command line; null for another program
 */
record Program(
        List<String> command,
        Map<String, String> environment,
        @Nullable List<String> argumentsInThisJvm) {
    /** Folder of the checkout. */
    static final Path HOME = Path.of(System.getProperty("trimtab.home"));

    static final String CLI = "cli/target/trimtab-cli.jar";

    private static final int PATIENCE_SECONDS = 300;

    Program {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    Program(List<String> command, Map<String, String> environment) {
        this(command, environment, null);
    }

    /** What a run came to. */
    record Outcome(int exit, String out, String err) {
        /** All that it printed. */
        String text() {
            return out + err;
        }
    }

    /** A program in {@code .tools/bin}. Its test names it with {@code @Needs}. */
    static Program installed(String name) {
        return new Program(List.of(HOME.resolve(".tools/bin").resolve(name).toString()), Map.of());
    }

    /** A jar of this project. */
    static Program jar(String path) {
        return new Program(Jars.command(path, "512m"), Map.of());
    }

    /** The command line. A JVM for each command would cost ten times as much, so only {@link #startInto} starts one. */
    static Program trimtab() {
        return new Program(jar(CLI).command(), Map.of(), List.of());
    }

    /** Starts a server without targets as a process of its own. */
    static ServerProcess startServer(Path folder) {
        return ServerProcess.start(jar("server/app/target/trimtab-server.jar").command(), folder, Map.of());
    }

    /** The same program with further first arguments. */
    Program with(String... arguments) {
        return new Program(
                concat(command, arguments),
                environment,
                argumentsInThisJvm == null ? null : concat(argumentsInThisJvm, arguments));
    }

    private static List<String> concat(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    Program in(Map<String, String> variables) {
        return new Program(command, variables, argumentsInThisJvm);
    }

    /** Runs it to its end without any input. */
    Outcome run(String... arguments) {
        return runWithInput("", arguments);
    }

    /** Runs it to its end; one that takes longer than five minutes is ended, and that is a failure. */
    Outcome runWithInput(String input, String... arguments) {
        if (argumentsInThisJvm != null) {
            return runInThisJvm(input, concat(argumentsInThisJvm, arguments));
        }
        Process process = start(builder(arguments));
        try {
            var out = CompletableFuture.supplyAsync(() -> text(process.getInputStream()));
            var err = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
            send(process, input);
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(with(arguments).command + " does not end");
            }
            return new Outcome(
                    process.exitValue(),
                    out.get(PATIENCE_SECONDS, TimeUnit.SECONDS),
                    err.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the output cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private Outcome runInThisJvm(String input, List<String> words) {
        var out = new StringWriter();
        var err = new StringWriter();
        var terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintWriter(out),
                new PrintWriter(err),
                Ansi.OFF,
                environment);
        int exit = Main.run(terminal, words.toArray(String[]::new));
        return new Outcome(exit, out.toString(), err.toString());
    }

    /** Starts it with all that it prints going into a file; the caller ends it. */
    Process startInto(Path printed, String... arguments) {
        return start(builder(arguments).redirectErrorStream(true).redirectOutput(printed.toFile()));
    }

    private ProcessBuilder builder(String... arguments) {
        var builder = new ProcessBuilder(with(arguments).command);
        builder.environment().putAll(environment);
        return builder;
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void send(Process process, String input) throws IOException {
        try (OutputStream in = process.getOutputStream()) {
            if (!input.isEmpty()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static String text(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
