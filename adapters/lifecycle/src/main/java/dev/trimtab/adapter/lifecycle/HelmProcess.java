package dev.trimtab.adapter.lifecycle;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Helm in a private folder that is deleted afterwards. Helm gets none of the server's environment, and so none of its kubeconfig,
 * plugins or logins. The files that it is given hold logins, so they are in a second folder, in memory where the system has a place for
 * that. For one thread.
 */
final class HelmProcess implements AutoCloseable {
    static final String REGISTRY_CONFIG = "registry.json";
    static final String REPOSITORY_CONFIG = "repositories.yaml";

    private static final Logger log = LoggerFactory.getLogger(HelmProcess.class);
    private static final int OUTPUT_BYTES_MAX = 32 << 20;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private final String program;
    private final Path folder;
    private final Path logins;
    private final Map<String, String> variables;

    /** @param variables are added to its environment */
    HelmProcess(String program, Path parent, Map<String, String> variables) throws BackendUnavailableException {
        this.variables = variables;
        this.program = program;
        this.logins = privateFolder(placeOfLogins(), prefix(parent));
        try {
            this.folder = privateFolder(parent, "run");
        } catch (BackendUnavailableException e) {
            delete(logins);
            throw e;
        }
    }

    private static Path privateFolder(Path parent, String prefix) throws BackendUnavailableException {
        try {
            return Files.createTempDirectory(Files.createDirectories(parent), prefix)
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new BackendUnavailableException("no folder can be made for Helm: " + e.getMessage());
        }
    }

    private static Path placeOfLogins() {
        return Files.isDirectory(SHARED_MEMORY) && Files.isWritable(SHARED_MEMORY)
                ? SHARED_MEMORY
                : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Other targets and other servers have their logins in the same place. */
    private static String prefix(Path parent) {
        return "trimtab-helm-" + Owner.digest(parent.toAbsolutePath().toString()) + "-";
    }

    /** Deletes what a server that was killed has left. */
    static void deleteLeftovers(Path parent) {
        delete(parent);
        try (var left = Files.newDirectoryStream(placeOfLogins(), prefix(parent) + "*")) {
            left.forEach(HelmProcess::delete);
        } catch (IOException e) {
            log.atWarn().setCause(e).log("logins of Helm not deleted");
        }
    }

    Path folder() {
        return folder;
    }

    Path write(String name, String text) throws BackendUnavailableException {
        try {
            Path file = Files.createTempFile(logins, name, ""); // only its owner may read it
            return Files.move(Files.writeString(file, text), logins.resolve(name));
        } catch (IOException e) {
            throw new BackendUnavailableException("a file for Helm cannot be written: " + e.getMessage());
        }
    }

    /**
     * Returns what Helm printed.
     *
     * @throws BackendRefusedException with Helm's words if it fails, and if there is no Helm
     */
    String run(List<String> arguments, String input, Duration timeout) throws BackendException {
        return run(arguments, input, timeout, _ -> {});
    }

    /** The same; {@code onStart} is called before Helm gets its input. */
    String run(List<String> arguments, String input, Duration timeout, Consumer<ProcessHandle> onStart)
            throws BackendException {
        Process process = start(arguments);
        try {
            onStart.accept(process.toHandle());
            var output = new FutureTask<>(() -> exchange(process, input));
            startOnPipe(output);
            String printed = output.get(timeout.toSeconds(), TimeUnit.SECONDS);
            if (process.waitFor() != 0) {
                throw new BackendRefusedException("helm " + arguments.getFirst() + ": " + error(printed));
            }
            return printed;
        } catch (TimeoutException | ExecutionException _) {
            throw new BackendUnavailableException(
                    "helm " + arguments.getFirst() + " did not finish in " + timeout.toSeconds() + " seconds");
        } catch (InterruptedException _) {
            stop(process);
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException("the adapter is stopping");
        } finally {
            process.destroyForcibly();
        }
    }

    /** On SIGTERM, Helm marks the release as failed. Killed, it would leave it pending. */
    private static void stop(Process process) {
        process.toHandle().destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private Process start(List<String> arguments) throws BackendRefusedException {
        var builder = new ProcessBuilder(
                        Stream.concat(Stream.of(program), arguments.stream()).toList())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        folder.toString(),
                        "TMPDIR",
                        folder.toString(),
                        "HELM_REGISTRY_CONFIG",
                        logins.resolve(REGISTRY_CONFIG).toString(),
                        "HELM_REPOSITORY_CONFIG",
                        logins.resolve(REPOSITORY_CONFIG).toString()));
        try {
            return builder.start();
        } catch (IOException _) {
            throw new BackendRefusedException("Helm cannot be run as '" + program
                    + "'; install it, or name it in the setting adapters.lifecycle.helm");
        }
    }

    private static String exchange(Process process, String input) throws IOException {
        startOnPipe(() -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // Helm has ended without reading, and its output says why.
            }
        });
        byte[] printed = process.getInputStream().readNBytes(OUTPUT_BYTES_MAX);
        process.getInputStream().transferTo(OutputStream.nullOutputStream());
        return new String(printed, StandardCharsets.UTF_8);
    }

    /** Drops progress messages, but not those of {@code repo update}: only they have the cause. */
    private static String error(String printed) {
        int start = printed.contains("Unable to get an update")
                ? printed.indexOf("Unable to get an update")
                : printed.indexOf("Error: ");
        return printed.substring(Math.max(start, 0))
                .replaceFirst("^Error: ", "")
                .strip();
    }

    @Override
    public void close() {
        delete(logins);
        delete(folder);
    }

    private static void delete(Path folder) {
        try {
            if (Files.exists(folder)) {
                MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            log.atWarn().addKeyValue("folder", folder).setCause(e).log("folder of Helm not deleted");
        }
    }

    /** A virtual thread that waits on a pipe keeps its carrier. With a few of them, no other virtual thread may get one. */
    private static void startOnPipe(Runnable work) {
        Thread.ofPlatform().daemon().name("helm-pipe").start(work);
    }
}
