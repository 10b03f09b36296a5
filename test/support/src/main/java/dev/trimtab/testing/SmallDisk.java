package dev.trimtab.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A disk of its own for a process, at a folder. It needs no rights of an administrator. */
public record SmallDisk(Path folder, int mebibytes) {
    private List<String> command(String program) {
        return new ArrayList<>(List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o size=" + mebibytes + "m tmpfs \"$0\" && exec \"$@\"",
                folder.toString(),
                program));
    }

    public boolean isPossible() throws InterruptedException {
        try {
            return new ProcessBuilder(command("true")).start().waitFor() == 0;
        } catch (IOException _) {
            return false; // it has no such program
        }
    }

    /** Runs a class with the folder as its argument, and fails with its output unless it succeeds. */
    public void run(Class<?> main) throws IOException, InterruptedException {
        List<String> command =
                command(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-opens") || argument.startsWith("--enable-native"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                folder.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new AssertionError(said);
        }
    }
}
