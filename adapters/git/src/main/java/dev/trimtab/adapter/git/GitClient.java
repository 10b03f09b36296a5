package dev.trimtab.adapter.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import org.eclipse.jgit.lib.Constants;
import org.jspecify.annotations.Nullable;

/**
 * A client whose objects are text files, or parts of them, in one branch of a Git repository. Each change is one commit. Thread-safe.
 *
 * <p>A translation makes its objects with {@link #file} and {@link #part}. Objects of another repository or branch are left as they are,
 * and count as deleted. A whole file that others have at one of the paths is never replaced. Source: ADR 48.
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
    private volatile Fence fence = Fence.NONE;
    private volatile @Nullable ClientContext context;
    private volatile @Nullable Marks marks;

    private record Marks(String below, Predicate<String> isMarked) {}

    /** @param releases the keys of adopted objects, with what each is to be again */
    private record Edit(
            List<WantedObject> puts, List<ObjectKey> deletes, Map<ObjectKey, Optional<WantedObject>> releases) {
        Edit(List<WantedObject> puts, List<ObjectKey> deletes) {
            this(puts, deletes, Map.of());
        }
    }

    /** A client for whole files only. */
    public GitClient(GitSettings settings, Access access, java.nio.file.Path cacheFolder) {
        this(settings, access, cacheFolder, NO_MERGE);
    }

    /** A client for whole files that is used without the kit's ledger. It asks the fence before each push. */
    public GitClient(GitSettings settings, Access access, java.nio.file.Path cacheFolder, Fence fence) {
        this(settings, access, cacheFolder);
        this.fence = fence;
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
    public boolean handlesNewAddresses() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(FILE, PART);
    }

    /** The repository's history keeps what a commit overwrites. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    /** The repository's history keeps what a commit deletes. */
    @Override
    public boolean hasDestructiveEffects() {
        return false;
    }

    @Override
    public void attach(ClientContext attached) {
        context = attached;
        fence = attached.fence();
    }

    /**
     * Has the files below a folder listed as left behind, if they are not in the ledger and their text has the adapter's mark.
     *
     * @param below a path as for {@link #file}
     */
    public void listLeftBehind(String below, Predicate<String> isMarked) {
        marks = new Marks(below, isMarked);
    }

    @Override
    public Collection<String> leftBehind(TargetId target, URI system) throws BackendException {
        Marks known = marks;
        if (known == null || !system.equals(endpoint)) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (String path : list(known.below)) {
            if (!isOwn(key(path)) && !isOwn(new ObjectKey(PART, endpoint, prefix + path)) && isMarked(path, known)) {
                names.add("file '" + prefix + path + "'");
            }
        }
        return names;
    }

    private boolean isMarked(String path, Marks known) throws BackendException {
        try {
            return texts(List.of(path)).values().stream().anyMatch(known.isMarked);
        } catch (BackendRefusedException _) {
            return false; // it is too large to be ours
        }
    }

    /** A file may be named after a secret. The commit has the name. */
    @Override
    public String nameInLog(ObjectKey key) {
        return key.kind() + " in '/" + key.name().substring(0, key.name().lastIndexOf('/') + 1) + "' of "
                + key.endpoint();
    }

    /** Without a ledger, the caller knows its files. */
    private boolean isOwn(ObjectKey key) {
        ClientContext attached = context;
        return attached == null || attached.ownership(key).isPresent();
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
            private final Map<ObjectKey, Optional<WantedObject>> releases = new LinkedHashMap<>();

            @Override
            public void put(WantedObject object, boolean isKnown) {
                puts.add(object);
            }

            @Override
            public void delete(ObjectKey key) {
                deletes.add(key);
            }

            @Override
            public void release(ObjectKey key, Optional<WantedObject> original) {
                releases.put(key, original);
            }

            @Override
            public void commit() throws BackendException {
                write(at, transaction, new Edit(puts, deletes, releases));
            }
        });
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        write(object.key().endpoint(), Optional.empty(), new Edit(List.of(object), List.of()));
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        write(key.endpoint(), Optional.empty(), new Edit(List.of(), List.of(key)));
    }

    private void write(URI at, Optional<TransactionInfo> transaction, Edit edit) throws BackendException {
        if (!at.equals(endpoint)) {
            if (!edit.puts.isEmpty()) {
                throw new BackendRefusedException(at + " is not the adapter's repository and branch");
            }
            return;
        }
        branch.commit(transaction, fence, (files, inserter) -> {
            List<FileChange> changes = changes(files, edit);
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
                            for (FileChange change : changes(files, new Edit(puts, deletes))) {
                                diff.append(change.diff());
                            }
                            return diff.toString();
                        }));
    }

    /** Deletions come first, so that a file can take the place of a folder. */
    private List<FileChange> changes(Tree files, Edit edit) throws IOException, BackendException {
        Map<ObjectKey, FileChange> changes = new LinkedHashMap<>();
        for (ObjectKey key : edit.deletes) {
            byte[] before = files.read(key.name()).orElse(null);
            if (before != null) {
                byte[] after =
                        isAdoptedElsewhere(key, edit) ? released(key, before, Optional.empty()) : without(key, before);
                changes.put(key, change(key, before, after));
            }
        }
        for (var release : edit.releases.entrySet()) {
            ObjectKey key = release.getKey();
            byte[] before = files.read(key.name()).orElse(null);
            if (before != null) {
                changes.put(key, change(key, before, released(key, before, release.getValue())));
            }
        }
        for (WantedObject object : edit.puts) {
            ObjectKey key = object.key();
            byte[] before = files.read(key.name()).orElse(null);
            changes.remove(new ObjectKey(key.kind().equals(FILE) ? PART : FILE, endpoint, key.name()));
            changes.put(key, change(key, before, with(object, before)));
        }
        changes.values().removeIf(FileChange::isEmpty);
        spareOthers(changes);
        return List.copyOf(changes.values());
    }

    private static FileChange change(ObjectKey key, byte @Nullable [] before, byte @Nullable [] after) {
        return new FileChange(key.name(), before, after, key.kind().equals(PART));
    }

    /** Whether an adopted file leaves only because the settings have another folder now. Nobody has removed it. */
    private boolean isAdoptedElsewhere(ObjectKey key, Edit edit) {
        boolean isAdopted = Optional.ofNullable(context)
                .flatMap(attached -> attached.ownership(key))
                .filter(ownership -> ownership.provenance() == Provenance.ADOPTED)
                .isPresent();
        return isAdopted
                && (!key.name().startsWith(prefix)
                        || edit.puts.stream()
                                .anyMatch(put -> key.name()
                                        .endsWith("/" + put.key().name().substring(prefix.length()))));
    }

    /** A released file stays: without our part, or as it was found. */
    private byte[] released(ObjectKey key, byte[] before, Optional<WantedObject> original)
            throws BackendRefusedException {
        byte[] rest = without(key, before);
        return rest != null
                ? rest
                : original.map(found -> found.body().path(TEXT).asText().getBytes(StandardCharsets.UTF_8))
                        .orElse(before);
    }

    /** A whole file of others is not deleted, and a change that would replace it is refused. */
    private void spareOthers(Map<ObjectKey, FileChange> changes) throws BackendException {
        List<String> unknown = changes.entrySet().stream()
                .filter(change -> change.getKey().kind().equals(FILE)
                        && change.getValue().before() != null
                        && !isOwn(change.getKey()))
                .map(change -> change.getKey().name())
                .toList();
        for (String path : new TreeSet<>(branch.ofOthers(unknown))) {
            FileChange change = changes.remove(new ObjectKey(FILE, endpoint, path));
            if (change != null && change.after() != null) {
                throw FileMerge.ofOthers(path);
            }
        }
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
            byte[] rest = before == null ? null : without(key, before);
            return before != null && rest == null ? body.path(TEXT).asText().getBytes(StandardCharsets.UTF_8) : rest;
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

    /** Never from the cache: a file that others have just pushed would pass for the adapter's own, and an undo would delete it. */
    @Override
    public Map<ObjectKey, JsonNode> find(URI at, List<WantedObject> objects) throws BackendException {
        var _ = branch.fetch();
        return SystemClient.super.find(at, objects);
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
