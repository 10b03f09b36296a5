package dev.trimtab.bench;

import dev.trimtab.app.Main;
import dev.trimtab.fixtures.server.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The server and the echo, each in a process of its own, on this class path, which has the bench's model. */
final class Processes {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** The libraries' warnings and the logger's own are not what is looked at here. */
    private static final List<String> QUIET = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener");

    private Processes() {}

    /** With the collector's goal that {@code ./trimtab up} sets. */
    static ServerProcess server(Path folder, String... options) {
        return ServerProcess.start(serverCommand(options), folder, Map.of());
    }

    static ServerProcess server(Path folder, Map<String, String> settings) {
        return ServerProcess.start(serverCommand(), folder, settings);
    }

    /** Makes a cache as {@code ./trimtab build} does, but only from a start on an empty folder; gives the option that uses it. */
    static String quickStart(Path folder) {
        String recording = "-XX:AOTConfiguration=" + folder.resolve("recording").toAbsolutePath();
        String cache = "-XX:AOTCache=" + folder.resolve("cache").toAbsolutePath();
        server(folder, "-XX:AOTMode=record", recording).close();
        try {
            Process maker = new ProcessBuilder(serverCommand("-XX:AOTMode=create", recording, cache))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (maker.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("the cache for quick starts was not made");
            }
            return cache;
        } catch (IOException e) {
            throw new UncheckedIOException("the cache for quick starts cannot be made", e);
        }
    }

    static List<String> serverCommand(String... options) {
        List<String> command = new ArrayList<>(List.of(JAVA, "-Xmx4g", "-XX:MaxGCPauseMillis=20"));
        command.addAll(QUIET);
        command.addAll(opens());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", CLASS_PATH, "dev.trimtab.app.Main"));
        return command;
    }

    /** What the server's own jar opens to the libraries that need it; {@code java -cp} does not read it from the manifest. */
    private static List<String> opens() {
        try (InputStream list = Main.class.getResourceAsStream("/dev/trimtab/store/raft/opens.txt")) {
            String packages =
                    new String(Objects.requireNonNull(list, "opens.txt").readAllBytes(), StandardCharsets.UTF_8);
            return Pattern.compile("\\s+")
                    .splitAsStream(packages.strip())
                    .flatMap(name -> Stream.of("--add-opens", name + "=ALL-UNNAMED"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("the list of opened packages cannot be read", e);
        }
    }

    /** What a program of the bench, in a new process, prints in its one line. */
    static String output(Class<?> program) {
        List<String> command = new ArrayList<>(List.of(JAVA, "-Xmx2g"));
        command.addAll(QUIET);
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("trimtab."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", CLASS_PATH, program.getName()));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
                String line = output.readLine();
                if (line == null) {
                    throw new IllegalStateException(program.getName() + " printed nothing");
                }
                return line;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(program.getName() + " cannot be started", e);
        }
    }

    /** The echo server; ends with this process, since its input does. */
    record EchoProcess(Process process, int port) implements AutoCloseable {
        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    static EchoProcess echo() {
        return echo(Echo.class);
    }

    /** @param program prints its port as {@link Echo} does */
    static EchoProcess echo(Class<?> program) {
        try {
            List<String> command = new ArrayList<>(List.of(JAVA, "-Xmx1g"));
            command.addAll(QUIET);
            command.addAll(List.of("-cp", CLASS_PATH, program.getName()));
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
            String line = output.readLine();
            if (line == null || !line.startsWith("echo at ")) {
                throw new IllegalStateException("the echo did not start: " + line);
            }
            return new EchoProcess(process, Integer.parseInt(line.substring("echo at ".length())));
        } catch (IOException e) {
            throw new UncheckedIOException("the echo cannot be started", e);
        }
    }
}
