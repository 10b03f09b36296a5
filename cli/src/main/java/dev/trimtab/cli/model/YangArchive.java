package dev.trimtab.cli.model;

import dev.trimtab.client.WrongInputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs the YANG files of a folder or a Git repository into the zip from which the server builds a model. */
final class YangArchive {
    static final int BYTES_MAX = 14 << 20;

    private YangArchive() {}

    static byte[] ofFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new WrongInputException("there is no folder " + folder);
        }
        Path root = folder.toRealPath();
        var bytes = new ByteArrayOutputStream();
        try (Stream<Path> all = Files.walk(root);
                var zip = new ZipOutputStream(bytes)) {
            List<Path> files = all.filter(file -> file.toString().endsWith(".yang") && Files.isRegularFile(file))
                    .toList();
            if (files.isEmpty()) {
                throw new WrongInputException("there is no .yang file in " + folder);
            }
            for (Path file : files) {
                zip.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                Files.copy(file, zip);
                if (bytes.size() > BYTES_MAX) {
                    throw new WrongInputException(
                            "the YANG files have more than 14 MiB when packed; name the folder of one release with --yang-folder");
                }
            }
        }
        return bytes.toByteArray();
    }

    /**
     * Runs {@code git}, which has the person's logins and proxies.
     *
     * @param ref a tag or branch; empty for the default branch
     * @param folder empty for all
     */
    static byte[] ofRepository(String url, String ref, String folder) throws IOException, InterruptedException {
        Path clone = Files.createTempDirectory("trimtab-yang-");
        try {
            // A link becomes a plain file, so that it cannot lead to a file of this machine.
            List<String> command = new ArrayList<>(List.of("clone", "-q", "-c", "core.symlinks=false", "--depth=1"));
            command.addAll(ref.isEmpty() ? List.of() : List.of("--branch=" + ref));
            command.addAll(folder.isEmpty() ? List.of() : List.of("--filter=blob:none", "--sparse"));
            command.addAll(List.of("--", url, clone.toString()));
            git(command);
            if (!folder.isEmpty()) {
                git(List.of("-C", clone.toString(), "sparse-checkout", "set", "--", folder));
                if (!Files.isDirectory(clone.resolve(folder))) {
                    throw new WrongInputException("the repository has no folder " + folder);
                }
            }
            return ofFolder(clone.resolve(folder));
        } finally {
            try (Stream<Path> all = Files.exists(clone) ? Files.walk(clone) : Stream.empty()) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void git(List<String> arguments) throws IOException, InterruptedException {
        Process git;
        try {
            git = new ProcessBuilder(
                            Stream.concat(Stream.of("git"), arguments.stream()).toList())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new WrongInputException(
                    "the server does not list this repository, and the program git cannot be run here", e);
        }
        git.getOutputStream().close();
        String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) {
            throw new WrongInputException(
                    "git cannot read the repository: " + said.strip().replace('\n', ' '));
        }
    }
}
