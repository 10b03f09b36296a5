package dev.trimtab.access.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDiskTest {
    /** Gives a command a disk of 16 MiB at the folder that is its first argument; needs no rights of an administrator. */
    private static final List<String> ON_A_SMALL_DISK = List.of(
            "unshare",
            "--map-root-user",
            "--mount",
            "sh",
            "-c",
            "mount -t tmpfs -o size=16m tmpfs \"$0\" && exec \"$@\"");

    @TempDir
    private Path folder;

    @Test
    void fullDiskRefusesChangesAndDamagesNothing() throws Exception {
        assumeTrue(isPossible(), "this system gives nobody a disk of their own");
        List<String> command = new ArrayList<>(ON_A_SMALL_DISK);
        command.addAll(List.of(
                folder.toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-opens") || argument.startsWith("--enable-native"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                FullDiskProcess.class.getName(),
                folder.toString()));

        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    private boolean isPossible() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ON_A_SMALL_DISK);
        command.addAll(List.of(folder.toString(), "true"));
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException _) {
            return false; // it has no such program
        }
    }
}
