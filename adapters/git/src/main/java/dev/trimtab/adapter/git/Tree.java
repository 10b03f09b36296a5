package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.BackendRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.treewalk.CanonicalTreeParser;
import org.jspecify.annotations.Nullable;

/** A folder of a commit that is being read or edited. Only the folders on the way to a file are read and written. For one thread. */
final class Tree {
    static final int FILE_BYTES_MAX = 16 << 20;

    private final ObjectReader reader;
    /** By name; one character for each byte, so that other people's names in any encoding stay as they are. */
    private final Map<String, Entry> entries = new HashMap<>();

    private final Map<String, Tree> folders = new HashMap<>();
    private boolean isChanged;

    private record Entry(FileMode mode, ObjectId id) {}

    /** @param id null for an empty folder */
    Tree(ObjectReader reader, @Nullable ObjectId id) throws IOException {
        this.reader = reader;
        if (id != null) {
            for (var parser = new CanonicalTreeParser(null, reader, id); !parser.eof(); parser.next()) {
                byte[] name = new byte[parser.getNameLength()];
                parser.getName(name, 0);
                entries.put(
                        new String(name, StandardCharsets.ISO_8859_1),
                        new Entry(parser.getEntryFileMode(), parser.getEntryObjectId()));
            }
        }
    }

    /** The bytes of a regular file; empty if there is none at this path. */
    Optional<byte[]> read(String path) throws IOException, BackendRefusedException {
        List<String> names = names(path);
        Tree folder = this;
        for (int i = 0; folder != null && i < names.size() - 1; i++) {
            folder = folder.folder(names.get(i));
        }
        Entry entry = folder == null ? null : folder.entries.get(names.getLast());
        if (entry == null || !isFile(entry)) {
            return Optional.empty();
        }
        ObjectLoader file = reader.open(entry.id);
        if (file.getSize() > FILE_BYTES_MAX) {
            throw new BackendRefusedException(path + " is larger than " + FILE_BYTES_MAX + " bytes");
        }
        return Optional.of(file.getCachedBytes(FILE_BYTES_MAX));
    }

    /** The paths of the regular files below a folder, relative to it. */
    List<String> list(String path) throws IOException {
        Tree folder = this;
        for (String name : path.isEmpty() ? List.<String>of() : names(path)) {
            folder = folder == null ? null : folder.folder(name);
        }
        List<String> paths = new ArrayList<>();
        if (folder != null) {
            folder.list("", paths);
        }
        return paths;
    }

    private void list(String above, List<String> paths) throws IOException {
        for (Map.Entry<String, Entry> entry : entries.entrySet()) {
            String path =
                    above + new String(entry.getKey().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            Tree below = folder(entry.getKey());
            if (below != null && path.length() < GitPaths.PATH_CHARACTERS_MAX) {
                below.list(path + "/", paths);
            } else if (isFile(entry.getValue())) {
                paths.add(path);
            }
        }
    }

    /**
     * Creates, replaces or deletes a regular file.
     *
     * @param content null deletes
     * @throws BackendRefusedException if something else is in its way, such as a folder or a symbolic link
     */
    void write(String path, @Nullable ObjectId content) throws IOException, BackendRefusedException {
        List<String> names = names(path);
        Tree folder = this;
        for (String name : names.subList(0, names.size() - 1)) {
            folder.isChanged = true;
            folder = folder.folder(name);
            if (folder == null) {
                throw inTheWay(path);
            }
        }
        String name = names.getLast();
        Entry before = folder.entries.get(name);
        Tree below = folder.folder(name);
        if (below == null ? (before != null && !isFile(before)) : !below.isEmpty()) {
            throw inTheWay(path);
        }
        folder.isChanged = true;
        folder.folders.remove(name);
        if (content == null) {
            folder.entries.remove(name);
        } else {
            folder.entries.put(
                    name, new Entry(before != null && isFile(before) ? before.mode : FileMode.REGULAR_FILE, content));
        }
    }

    /** Stores the folders that changed, and answers the id of this one. */
    ObjectId store(ObjectInserter inserter) throws IOException {
        for (Map.Entry<String, Tree> folder : folders.entrySet()) {
            if (folder.getValue().isChanged && folder.getValue().isEmpty()) {
                entries.remove(folder.getKey());
            } else if (folder.getValue().isChanged) {
                entries.put(
                        folder.getKey(),
                        new Entry(FileMode.TREE, folder.getValue().store(inserter)));
            }
        }
        var formatter = new TreeFormatter();
        SortedMap<String, String> order = new TreeMap<>(); // Git sorts a folder as if its name ended with a slash
        entries.forEach(
                (name, entry) -> order.put(FileMode.TREE.equals(entry.mode.getBits()) ? name + "/" : name, name));
        for (String name : order.values()) {
            Entry entry = Objects.requireNonNull(entries.get(name));
            formatter.append(name.getBytes(StandardCharsets.ISO_8859_1), entry.mode, entry.id);
        }
        return inserter.insert(formatter);
    }

    private boolean isEmpty() {
        return folders.keySet().containsAll(entries.keySet())
                && folders.values().stream().allMatch(Tree::isEmpty);
    }

    /** The folder of this name, empty if there is nothing; null if the name is something else. */
    private @Nullable Tree folder(String name) throws IOException {
        Tree folder = folders.get(name);
        Entry entry = entries.get(name);
        if (folder == null && (entry == null || FileMode.TREE.equals(entry.mode.getBits()))) {
            folder = new Tree(reader, entry == null ? null : entry.id);
            folders.put(name, folder);
        }
        return folder;
    }

    private static boolean isFile(Entry entry) {
        return (entry.mode.getBits() & FileMode.TYPE_MASK) == FileMode.TYPE_FILE;
    }

    private static List<String> names(String path) {
        return List.of(new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).split("/"));
    }

    private static BackendRefusedException inTheWay(String path) {
        return new BackendRefusedException(
                path + " cannot be written: the repository has a folder, file, link or submodule in its way");
    }
}
