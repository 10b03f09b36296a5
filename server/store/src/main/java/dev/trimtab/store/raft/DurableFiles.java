package dev.trimtab.store.raft;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** File operations whose result survives a power cut. */
final class DurableFiles {
    private DurableFiles() {}

    /** Replaces a file atomically. */
    static void replace(Path file, byte[] content) throws IOException {
        Path temporary = Files.write(file.resolveSibling(file.getFileName() + ".new"), content);
        rename(temporary, file);
    }

    /** Forces a file or a folder with all that is in it, and gives it its final name. */
    static void rename(Path from, Path to) throws IOException {
        forceAll(from);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        force(to.toAbsolutePath().resolveSibling("."));
    }

    static void forceAll(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                force(path);
            }
        }
    }

    static void force(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** A hard link, or a copy on a file system that has none. */
    static void link(Path link, Path existing) throws IOException {
        try {
            Files.createLink(link, existing);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException _) {
            Files.copy(existing, link);
        }
    }

    /** What a folder has, by name; empty if there is no such folder. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    /** Deletes a file or a folder, if it exists. */
    static void delete(Path path) throws IOException {
        if (Files.exists(path)) {
            MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
