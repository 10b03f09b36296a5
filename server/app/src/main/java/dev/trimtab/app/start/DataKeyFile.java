package dev.trimtab.app.start;

import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.NodeFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file that opens a data folder and its backups; it lies in neither of them. It has one key on each line, the newest first, or is a node file. */
public record DataKeyFile(Path path) {

    /**
     * Reads the key.
     *
     * @throws StartException in one sentence, if it is not there or is no key
     */
    public FileKeys read() {
        return find().orElseThrow(
                        () -> new StartException(
                                "the key file " + path
                                        + " is missing, and without it nobody can read the data: put it back, or name it with the setting data-key"));
    }

    /** Reads the key of a cluster. A node never makes one: all must have the same. */
    public FileKeys readShared() {
        return find().orElseThrow(() -> new StartException("the key file " + path
                + " is missing, and all nodes of a cluster need the same: copy it here, or use a node file of"
                + " 'trimtab cluster issue'"));
    }

    /** Makes a key for new data; one that is there already is used. */
    public FileKeys readOrMake() {
        return find().orElseGet(() -> create(FileKeys.random()));
    }

    /** What the operator is told when data is encrypted for the first time. */
    public String advice() {
        return "all data is encrypted with the key in " + path
                + " ; keep a copy elsewhere, for without it nobody can read the data or a backup";
    }

    /** {@code trimtab keys new-file}: writes a key file with a new key, and with this one's behind it. It overwrites nothing. */
    public void writeSuccessor(Path file, Consumer<String> say) {
        writeSuccessor(file, List.of(), say);
    }

    /** The same, with the keys of other key files too. */
    public void writeSuccessor(Path file, List<Path> others, Consumer<String> say) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new StartException(file + " exists already, and nothing was written: name another file");
        }
        FileKeys next = withNewKey(others);
        if (content().filter(text -> !new NodeFile(text).dataKeys().isEmpty()).isPresent()) {
            throw new StartException(path + " is a node file: make new ones with 'trimtab cluster issue --new-key'");
        }
        new DataKeyFile(file).create(next);
        say.accept(file + " has the new key " + next.id() + ", and the earlier ones for earlier backups");
        say.accept("keep a copy of it elsewhere, and then put it in the place of " + path
                + "; a running server notices that");
    }

    /** Refuses a key file that is not that of a data folder, if there is one. */
    public void requireOpens(Path data) {
        Path file = data.resolve(WrappedKeyring.FILE);
        try {
            if (Files.exists(file)
                    && !read().ids()
                            .contains(WrappedKeyring.decode(Files.readAllBytes(file))
                                    .wrapper())) {
                throw new StartException("the key file " + path + " does not open the data folder " + data
                        + ": put the right one there first");
            }
        } catch (IOException e) {
            throw new StartException("the file " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** A new key, then its own keys and those of other files. Its oldest key stays the last one. */
    FileKeys withNewKey(List<Path> others) {
        Map<String, DataKey> oldestFirst = new LinkedHashMap<>();
        read().keys().reversed().forEach(key -> oldestFirst.put(key.id(), key));
        for (Path other : others) {
            new DataKeyFile(other)
                    .find()
                    .orElseThrow(() -> new StartException("there is no key file " + other))
                    .keys()
                    .reversed()
                    .forEach(key -> oldestFirst.put(key.id(), key));
        }
        if (oldestFirst.size() >= FileKeys.KEYS_MAX) {
            throw new StartException("the new key file would have more than " + FileKeys.KEYS_MAX
                    + " keys: remove the last ones from " + path + ", which only old backups need");
        }
        return new FileKeys(List.copyOf(oldestFirst.values()).reversed()).withNewKey();
    }

    private record Stamp(long time, long bytes, boolean isReadable) {}

    /** Reads it now, and again whenever its time, its size or the right to read it has changed. */
    public Supplier<KeyWrapper> watch() {
        var last = new AtomicReference<Map.Entry<Stamp, KeyWrapper>>();
        File file = path.toFile();
        Supplier<KeyWrapper> keys = () -> {
            var stamp = new Stamp(file.lastModified(), file.length(), file.canRead());
            Map.Entry<Stamp, KeyWrapper> known = last.get();
            if (known == null || !known.getKey().equals(stamp)) {
                known = Map.entry(stamp, read());
                last.set(known);
            }
            return known.getValue();
        };
        try {
            var _ = keys.get();
        } catch (StartException _) {
            // Each later call says so.
        }
        return keys;
    }

    private Optional<FileKeys> find() {
        try {
            return content().map(DataKeyFile::decode);
        } catch (IllegalArgumentException _) { // without the content
            throw new StartException("the key file " + path + " does not hold a key: put the right one there");
        }
    }

    private Optional<byte[]> content() {
        try {
            return new PrivateFile(path).read();
        } catch (IOException e) {
            throw new StartException("the key file " + path + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static FileKeys decode(byte[] text) {
        List<String> ofNode = new NodeFile(text).dataKeys();
        Stream<String> keys = ofNode.isEmpty() ? new String(text, StandardCharsets.US_ASCII).lines() : ofNode.stream();
        return new FileKeys(keys.map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> new DataKey(Base64.getDecoder().decode(line)))
                .toList());
    }

    private FileKeys create(FileKeys keys) {
        String text = keys.keys().stream()
                .map(key -> (keys.keys().size() > 1 ? "# key " + key.id() + "\n" : "")
                        + Base64.getEncoder().encodeToString(key.bytes()) + "\n")
                .collect(Collectors.joining());
        try {
            new PrivateFile(path).create(text.getBytes(StandardCharsets.US_ASCII));
            return keys;
        } catch (IOException e) {
            throw new StartException("the key file " + path + " cannot be written: " + e.getMessage(), e);
        }
    }
}
