package dev.trimtab.core.log.checkpoint;

import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.backup.BackupPart;
import dev.trimtab.core.log.backup.BackupWriter;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the newest checkpoints: a file for each, and a file for each configuration that one of them has.
 *
 * <p>A checkpoint's own file is written last and appears at once as a whole. A configuration that did not change has two files, which take
 * turns: no two checkpoints in a row rely on the same one.
 * Thread-safe.
 */
public final class CheckpointFolder implements BackupPart {
    private static final Logger log = LoggerFactory.getLogger(CheckpointFolder.class);
    private static final Pattern NAME = Pattern.compile("([0-9]{1,19})\\.checkpoint");
    /** The second one is for the case that a file of the first is damaged. */
    private static final int KEPT = 2;

    /** A start replays them in about a second. */
    private static final int EVERY = 10_000;

    /** The store refuses changes when there is less room than this. */
    private static final long ROOM_LEFT_MIN = 160 << 20;

    private static final Duration ERASURE_WAIT = Duration.ofMinutes(1);

    private static final String PURPOSE = "checkpoint";

    private final Path folder;
    private final Keyring key;
    private final int every;
    private Map<SavedTarget, TreeFile> files = Map.of();
    /** Those of the checkpoint before. */
    private Map<SavedTarget, TreeFile> earlier = Map.of();

    private long first;
    private long newest;

    /** Number of the erasure that the newest checkpoint comes after. Those from before it are not kept. */
    private volatile long erasure;

    /** The key that all of the newest checkpoint has; null without a checkpoint, and empty if that is not the active one. */
    private volatile @Nullable String keyId;

    private final List<Set<String>> inBackups = new ArrayList<>();

    /** @param folder is made when the first checkpoint is written */
    public CheckpointFolder(Path folder, Keyring key) {
        this(folder, key, EVERY);
    }

    /** @param every after how many transactions a new checkpoint is worth its cost */
    public CheckpointFolder(Path folder, Keyring key, int every) {
        this.folder = folder;
        this.key = key;
        this.every = every;
    }

    public int every() {
        return every;
    }

    /**
     * The oldest transaction that a start may need: that of the older checkpoint, after which the log is replayed if the newer one is
     * damaged. 0 while there is only one.
     */
    public synchronized long first() {
        return first;
    }

    /**
     * Writes a checkpoint and returns when it is on the disk; then older ones go. When it fails, nothing of it stays.
     *
     * @param snapshots the configurations in it
     */
    public synchronized void write(Checkpoint checkpoint, Map<SavedTarget, TargetSnapshot> snapshots)
            throws IOException {
        Files.createDirectories(folder);
        requireRoom();
        Set<String> before = names();
        Map<SavedTarget, TreeFile> written = new HashMap<>();
        DataKey active = key.active();
        boolean continues = checkpoint.erasure() == erasure && (active.id().equals(keyId) || !key.hasOlderKeys());
        if (!continues) {
            earlier = Map.of();
        }
        boolean isWritten = false;
        try {
            writeFiles(checkpoint, snapshots, written, active);
            isWritten = true;
        } finally {
            if (!isWritten) {
                deleteAllBut(before);
            }
        }
        earlier = continues ? files : Map.of();
        keyId = active.id();
        files = written;
        erasure = checkpoint.erasure();
        notifyAll();
        clean(checkpoint.transaction());
    }

    /** Number of the newest erasure whose secrets no checkpoint has. Does not wait for one that is being written. */
    public long erasure() {
        return erasure;
    }

    /** Whether the newest checkpoint has an older data key, so that a new one is due. Does not wait for one that is being written. */
    public boolean needsOlderKey() {
        String own = keyId;
        return own != null && key.hasOlderKeys() && !own.equals(key.active().id());
    }

    /** Deletes the files with older data keys. Returns false while a start or a backup needs them. */
    public synchronized boolean deleteOlderKeys() throws IOException {
        if (needsOlderKey() || !inBackups.isEmpty()) {
            return false;
        }
        if (Files.isDirectory(folder)) {
            clean(newest);
        }
        return true;
    }

    /** The first part of a backup: it waits until no checkpoint has secrets that were erased in the store. */
    public BackupPart afterErasures(RecordStore store) {
        return () -> {
            awaitErasure(Erasure.Latest.of(store).number());
            return _ -> {};
        };
    }

    private synchronized void awaitErasure(long number) throws InterruptedIOException {
        long end = System.nanoTime() + ERASURE_WAIT.toNanos();
        while (erasure < number) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new Failure.Unavailable("a checkpoint without the erased secrets", ERASURE_WAIT).asException();
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the backup was given up");
            }
        }
    }

    /** About as much as the last checkpoint took is needed. */
    private void requireRoom() throws IOException {
        long bytes = files.values().stream()
                .mapToLong(file -> folder.resolve(file.name()).toFile().length())
                .sum();
        if (folder.toFile().getUsableSpace() < bytes + ROOM_LEFT_MIN) {
            throw new IOException("the disk of " + folder + " is nearly full");
        }
    }

    private void writeFiles(
            Checkpoint checkpoint,
            Map<SavedTarget, TargetSnapshot> snapshots,
            Map<SavedTarget, TreeFile> written,
            DataKey active)
            throws IOException {
        for (var one : snapshots.entrySet()) {
            SavedTarget saved = one.getKey();
            TreeFile file = earlier.get(saved);
            if (file == null) {
                file = TreeFile.write(folder, active, one.getValue());
            }
            written.put(saved, file);
        }
        writeWhole(
                checkpoint.transaction() + ".checkpoint",
                active.encrypt(PURPOSE, new Manifest(checkpoint, written).encode()));
    }

    private void writeWhole(String name, byte[] bytes) throws IOException {
        Path part = folder.resolve(name + ".part");
        try (var out = new FileOutputStream(part.toFile())) {
            out.write(bytes);
            out.getFD().sync();
        }
        Files.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true); // the names, too
        }
    }

    /** Deletes what none of the newest checkpoints needs, and no backup. One that has more than the newest is of another log. */
    private void clean(long newest) throws IOException {
        Set<String> needed = needed(kept(newest).values());
        inBackups.forEach(needed::addAll);
        deleteAllBut(needed);
    }

    private void deleteAllBut(Set<String> needed) throws IOException {
        for (String name : names()) {
            if (!needed.contains(name)) {
                Files.delete(folder.resolve(name));
            }
        }
    }

    private Set<String> names() throws IOException {
        try (var all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }

    /** Names of the files that some checkpoints rely on: all there are if one cannot be read, perhaps only for the moment. */
    private Set<String> needed(Collection<Path> checkpoints) throws IOException {
        Set<String> needed = new HashSet<>();
        for (Path file : checkpoints) {
            Optional<Manifest> manifest = read(file);
            if (manifest.isEmpty()) {
                return names();
            }
            needed.add(file.getFileName().toString());
            manifest.get().files().values().forEach(tree -> needed.add(tree.name()));
        }
        return needed;
    }

    /** The newest checkpoints up to one that this server has written or begun with. */
    private NavigableMap<Long, Path> kept(long last) throws IOException {
        newest = last;
        NavigableMap<Long, Path> kept = manifests().headMap(last, true);
        while (kept.size() > KEPT) {
            kept.pollFirstEntry();
        }
        if (erasure > 0) {
            kept.headMap(last, false).values().removeIf(this::isBeforeErasure);
        }
        if (key.hasOlderKeys() && !needsOlderKey()) {
            kept.headMap(last, false).values().removeIf(file -> !hasActiveKey(file));
        }
        first = kept.size() == KEPT ? kept.firstKey() : 0;
        return kept;
    }

    /** A checkpoint's own file has the same key as its configurations. */
    private boolean hasActiveKey(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return key.active().isNamedBy(in.readNBytes(DataKey.OVERHEAD_BYTES));
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isBeforeErasure(Path file) {
        return read(file)
                .filter(manifest -> manifest.checkpoint().erasure() >= erasure)
                .isEmpty();
    }

    /**
     * The newest checkpoint that is whole.
     *
     * @param belongs whether a checkpoint belongs to the log
     */
    public synchronized Optional<Checkpoint> newest(Predicate<Checkpoint> belongs) throws IOException {
        for (Path file : List.copyOf(manifests().descendingMap().values())) {
            Manifest manifest = read(file).orElse(null);
            if (manifest != null && belongs.test(manifest.checkpoint()) && isWhole(manifest)) {
                files = manifest.files();
                erasure = manifest.checkpoint().erasure();
                keyId = hasActiveKey(file) ? key.active().id() : "";
                long transaction = manifest.checkpoint().transaction();
                earlier = Optional.ofNullable(kept(transaction).lowerEntry(transaction))
                        .flatMap(before -> read(before.getValue()))
                        .map(Manifest::files)
                        .orElse(Map.of());
                return Optional.of(manifest.checkpoint());
            }
            log.atWarn().addKeyValue("file", file).log("this checkpoint cannot be used; an older one takes its place");
        }
        return Optional.empty();
    }

    private boolean isWhole(Manifest manifest) throws IOException {
        for (TreeFile file : manifest.files().values()) {
            if (!file.isWhole(folder)) {
                return false;
            }
        }
        return true;
    }

    private Optional<Manifest> read(Path file) {
        try {
            return Optional.of(Manifest.decode(key.decrypt(PURPOSE, Files.readAllBytes(file))));
        } catch (IOException e) {
            log.atWarn().addKeyValue("file", file).setCause(e).log("a checkpoint cannot be read");
            return Optional.empty();
        }
    }

    /** Reads a configuration of the checkpoint that {@link #newest} gave. */
    public synchronized Decoded read(SavedTarget saved, LoadedModel model) throws IOException {
        TreeFile file = Objects.requireNonNull(files.get(saved));
        try (InputStream in = file.open(folder, key)) {
            return JsonReader.readAnnotated(model, Instance.root(model), in, true);
        }
    }

    @Override
    public synchronized Kept keep() throws IOException {
        Set<String> names = needed(kept(newest).values());
        Map<String, byte[]> manifests = new HashMap<>(); // one may be written again under its name
        for (String name : names) {
            if (NAME.matcher(name).matches()) {
                manifests.put(name, Files.readAllBytes(folder.resolve(name)));
            }
        }
        inBackups.add(names);
        return new Kept() {
            @Override
            public void write(BackupWriter out) throws IOException {
                for (String name : names) {
                    Path file = folder.resolve(name);
                    byte[] manifest = manifests.get(name);
                    if (manifest == null) {
                        out.add(folder.getFileName() + "/" + name, file, Files.size(file));
                    } else {
                        out.add(folder.getFileName() + "/" + name, manifest);
                    }
                }
            }

            @Override
            public void close() {
                release(names);
            }
        };
    }

    private synchronized void release(Set<String> names) {
        inBackups.remove(names); // of two that are equal, either
    }

    private NavigableMap<Long, Path> manifests() throws IOException {
        NavigableMap<Long, Path> found = new TreeMap<>();
        if (!Files.isDirectory(folder)) {
            return found;
        }
        try (var all = Files.list(folder)) {
            all.forEach(file -> {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    found.put(Long.parseLong(name.group(1)), file);
                }
            });
        }
        return found;
    }
}
