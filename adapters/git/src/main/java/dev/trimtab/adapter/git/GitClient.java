package dev.trimtab.adapter.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.lib.Constants;
import org.jspecify.annotations.Nullable;

/**
 * A client whose objects are text files, or parts of them, in one branch of a Git repository. Each change is one commit. Thread-safe.
 *
 * <p>A translation makes its objects with {@link #file} and {@link #part}. Objects of another repository or branch are left as they are,
 * and count as deleted. Source: ADR 48.
 */
public final class GitClient implements SystemClient {
    /** A file that is the adapter's alone. */
    public static final ObjectKind FILE = new ObjectKind(1, "file", true);

    /** The adapter's part of a file that others edit too. */
    public static final ObjectKind PART = new ObjectKind(1, "part of file", true);

    private static final String TEXT = "text";
    private static final String OURS = "part";
    private static final String PATH = "path";
    private static final FileMerge NO_MERGE = (path, _, _) -> {
        throw new BackendRefusedException(path + " is shared with others, but the adapter cannot merge it");
    };

    private final URI endpoint;
    private final String prefix;
    private final FileMerge merge;
    private final Branch branch;

    /** A client for whole files only. */
    public GitClient(GitSettings settings, Access access, java.nio.file.Path cacheFolder) {
        this(settings, access, cacheFolder, NO_MERGE);
    }

    /**
     * A client that has not connected yet.
     *
     * @param cacheFolder gets a folder with the clone; clients of different branches may share it
     */
    public GitClient(GitSettings settings, Access access, java.nio.file.Path cacheFolder, FileMerge merge) {
        this.endpoint = settings.endpoint();
        this.prefix = settings.folder().isEmpty() ? "" : settings.folder() + "/";
        this.merge = merge;
        this.branch = new Branch(settings, access, cacheFolder.resolve(GitPaths.escape(endpoint.toString())));
    }

    /** The system and the endpoint of this client's objects. */
    public URI endpoint() {
        return endpoint;
    }

    /**
     * A file with this text.
     *
     * @param path below the settings' folder; see {@link GitPaths#escape} for users' text in it
     * @param origin the node of the configuration that it is made from
     * @throws UntranslatableException if the path leaves the folder, or is not valid
     */
    public WantedObject file(String path, Path origin, String text) throws UntranslatableException {
        return object(FILE, path, origin, JsonNodeFactory.instance.objectNode().put(TEXT, text));
    }

    /** As {@link #file}, for a file that others edit too. The {@link FileMerge} gets {@code part}. */
    public WantedObject part(String path, Path origin, JsonNode part) throws UntranslatableException {
        return object(
                PART,
                path,
                origin,
                JsonNodeFactory.instance.objectNode().put(PATH, path).set(OURS, part));
    }

    private WantedObject object(ObjectKind kind, String path, Path origin, ObjectNode body)
            throws UntranslatableException {
        try {
            GitPaths.require(prefix + path);
        } catch (IllegalArgumentException e) {
            throw new UntranslatableException(origin, String.valueOf(e.getMessage()));
        }
        return new WantedObject(new ObjectKey(kind, endpoint, prefix + path), endpoint, origin, body);
    }

    /**
     * The paths of all files below a folder, whoever wrote them; for an adapter that finds its files without a ledger.
     *
     * @param below a path as for {@link #file}, as the answers are; empty for the settings' folder
     */
    public List<String> list(String below) throws BackendException {
        String start = below.isEmpty() ? "" : below + "/";
        return branch.read(files -> files.list(prefix + below).stream()
                .map(path -> start + path)
                .sorted()
                .toList());
    }

    /** The texts of those of these files that exist, by their paths as for {@link #file}. */
    public Map<String, String> texts(Collection<String> paths) throws BackendException {
        return branch.read(files -> {
            Map<String, String> texts = new HashMap<>();
            for (String path : paths) {
                files.read(prefix + path)
                        .ifPresent(content -> texts.put(path, new String(content, StandardCharsets.UTF_8)));
            }
            return texts;
        });
    }

    /** The key of a {@link #file}, to delete it. */
    public ObjectKey key(String path) {
        return new ObjectKey(FILE, endpoint, prefix + path);
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(FILE, PART);
    }

    @Override
    public boolean wantsEachTransaction() {
        return true;
    }

    @Override
    public Optional<Batch> begin(URI at, Optional<TransactionInfo> transaction) {
        return Optional.of(new Batch() {
            private final List<WantedObject> puts = new ArrayList<>();
            private final List<ObjectKey> deletes = new ArrayList<>();

            @Override
            public void put(WantedObject object, boolean isKnown) {
                puts.add(object);
            }

            @Override
            public void delete(ObjectKey key) {
                deletes.add(key);
            }

            @Override
            public void commit() throws BackendException {
                write(at, transaction, puts, deletes);
            }
        });
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        write(object.key().endpoint(), Optional.empty(), List.of(object), List.of());
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        write(key.endpoint(), Optional.empty(), List.of(), List.of(key));
    }

    private void write(URI at, Optional<TransactionInfo> transaction, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        if (!at.equals(endpoint)) {
            if (!puts.isEmpty()) {
                throw new BackendRefusedException(at + " is not the adapter's repository and branch");
            }
            return;
        }
        branch.commit(transaction, (files, inserter) -> {
            List<FileChange> changes = changes(files, puts, deletes);
            for (FileChange change : changes) {
                byte[] content = change.after();
                files.write(change.path(), content == null ? null : inserter.insert(Constants.OBJ_BLOB, content));
            }
            return !changes.isEmpty();
        });
    }

    @Override
    public Optional<String> preview(URI at, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendException {
        return Optional.of(
                !at.equals(endpoint)
                        ? ""
                        : branch.read(files -> {
                            var diff = new StringBuilder();
                            for (FileChange change : changes(files, puts, deletes)) {
                                diff.append(change.diff());
                            }
                            return diff.toString();
                        }));
    }

    /** Deletions come first, so that a file can take the place of a folder. */
    private List<FileChange> changes(Tree files, List<WantedObject> puts, List<ObjectKey> deletes)
            throws IOException, BackendException {
        Map<String, FileChange> changes = new LinkedHashMap<>();
        for (ObjectKey key : deletes) {
            byte[] before = files.read(key.name()).orElse(null);
            changes.put(
                    key.name(),
                    new FileChange(
                            key.name(),
                            before,
                            before == null ? null : without(key, before),
                            key.kind().equals(PART)));
        }
        for (WantedObject object : puts) {
            String path = object.key().name();
            byte[] before = files.read(path).orElse(null);
            changes.put(
                    path,
                    new FileChange(
                            path,
                            before,
                            with(object, before),
                            object.key().kind().equals(PART)));
        }
        return changes.values().stream().filter(change -> !change.isEmpty()).toList();
    }

    private byte @Nullable [] without(ObjectKey key, byte[] before) throws BackendRefusedException {
        if (key.kind().equals(FILE)) {
            return null;
        }
        String path = key.name().startsWith(prefix) ? key.name().substring(prefix.length()) : key.name();
        return merge.remove(path, decode(key, before))
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .orElse(null);
    }

    private byte @Nullable [] with(WantedObject object, byte @Nullable [] before) throws BackendRefusedException {
        ObjectKey key = object.key();
        ObjectNode body = object.body();
        try {
            GitPaths.require(key.name());
        } catch (IllegalArgumentException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        }
        if (key.kind().equals(PART) && !body.has(OURS)) {
            // The kit gives back the text that it found, but others may have edited the file since.
            return before == null ? null : without(key, before);
        }
        String text = key.kind().equals(FILE)
                ? body.path(TEXT).asText()
                : merge.merge(
                        body.path(PATH).asText(),
                        before == null ? Optional.empty() : Optional.of(decode(key, before)),
                        body.path(OURS));
        byte[] after = text.getBytes(StandardCharsets.UTF_8);
        if (after.length > Tree.FILE_BYTES_MAX) {
            throw new BackendRefusedException(key.name() + " would be larger than " + Tree.FILE_BYTES_MAX + " bytes");
        }
        return after;
    }

    /** Strict, because a replaced byte would change other people's text. */
    private static String decode(ObjectKey key, byte[] content) throws BackendRefusedException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new BackendRefusedException(key.name() + " cannot be merged: it is not UTF-8");
        }
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI at, Collection<ObjectKey> keys) throws BackendException {
        return !at.equals(endpoint)
                ? Map.of()
                : branch.read(files -> {
                    Map<ObjectKey, JsonNode> held = new HashMap<>();
                    for (ObjectKey key : keys) {
                        files.read(key.name())
                                .ifPresent(content -> held.put(
                                        key,
                                        JsonNodeFactory.instance
                                                .objectNode()
                                                .put(TEXT, new String(content, StandardCharsets.UTF_8))));
                    }
                    return held;
                });
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        String present = held.path(TEXT).asText();
        try {
            return present.equals(
                    sent.has(OURS)
                            ? merge.merge(sent.path(PATH).asText(), Optional.of(present), sent.path(OURS))
                            : sent.path(TEXT).asText());
        } catch (BackendRefusedException e) {
            return false; // the write that follows reports it
        }
    }

    @Override
    public void close() {
        branch.close();
    }
}
