package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.ObjectDirectory;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevSort;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.AndTreeFilter;
import org.eclipse.jgit.treewalk.filter.PathFilter;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.jspecify.annotations.Nullable;

/**
 * The commits of one branch of a remote repository, for whoever follows it and adds to it. Commits are named by their ids. Never forces a
 * push to it. Thread-safe.
 */
public final class Remote implements AutoCloseable {
    private final GitSettings settings;
    private final String pushCredentials;
    private final Branch branch;

    /** A commit as people see it. */
    public record Commit(String id, String author, String email, String message) {}

    /** What a commit has at a path, with the id of its content. */
    public record Entry(Kind kind, String id) {}

    /** What Git can have in a folder, beside folders. */
    public enum Kind {
        FILE,
        LINK,
        SUBMODULE
    }

    /** Who made a change, when and why; a null author is Trimtab itself. */
    public record Note(@Nullable String author, Instant time, String message) {}

    /**
     * Connects to nothing yet.
     *
     * @param pushCredentials in place of those of {@code settings}, which may be read-only
     * @param clone a folder for the cache
     */
    public Remote(GitSettings settings, String pushCredentials, Access access, Path clone) {
        this.settings = settings;
        this.pushCredentials = pushCredentials;
        this.branch = new Branch(settings, access, clone);
    }

    /** The branch's newest commit; empty if there is no such branch. */
    public Optional<String> fetch() throws BackendException {
        return branch.fetch().map(ObjectId::name);
    }

    /** Whether {@code commit} is {@code head} or leads to it. */
    public boolean leadsTo(String commit, String head) throws BackendException {
        return branch.locked(repository -> {
            try (var walk = new RevWalk(repository)) {
                return repository.getObjectDatabase().has(id(commit))
                        && walk.isMergedInto(walk.parseCommit(id(commit)), walk.parseCommit(id(head)));
            }
        });
    }

    /**
     * The commits from {@code from}, without it, to {@code head}. Each contains the one before it, so a merged branch counts as its merge
     * commit.
     */
    public List<String> between(String from, String head) throws BackendException {
        return branch.locked(repository -> {
            try (var walk = new RevWalk(repository)) {
                walk.setRetainBody(false);
                walk.sort(RevSort.TOPO);
                walk.sort(RevSort.REVERSE, true);
                RevCommit first = walk.parseCommit(id(from));
                walk.markStart(walk.parseCommit(id(head)));
                walk.markUninteresting(first);
                Map<RevCommit, RevCommit> previous = new HashMap<>();
                for (RevCommit commit : walk) {
                    Stream.of(commit.getParents())
                            .filter(parent -> parent.equals(first) || previous.containsKey(parent))
                            .findFirst()
                            .ifPresent(parent -> previous.put(commit, parent));
                }
                List<String> chain = new ArrayList<>();
                for (RevCommit at = walk.parseCommit(id(head)); previous.containsKey(at); at = previous.get(at)) {
                    chain.add(at.name());
                }
                return chain.reversed();
            }
        });
    }

    public Commit commit(String id) throws BackendException {
        return branch.locked(repository -> {
            RevCommit commit = repository.parseCommit(id(id));
            PersonIdent author = commit.getAuthorIdent();
            return new Commit(id, author.getName(), author.getEmailAddress(), commit.getFullMessage());
        });
    }

    /** Whether a commit, or one that it merges into its first parent, has such a message. */
    public boolean bringsMessage(String id, Predicate<String> message) throws BackendException {
        return branch.locked(repository -> {
            try (var walk = new RevWalk(repository)) {
                RevCommit commit = walk.parseCommit(id(id));
                if (commit.getParentCount() < 2) {
                    return message.test(commit.getFullMessage());
                }
                walk.markStart(commit);
                walk.markUninteresting(walk.parseCommit(commit.getParent(0)));
                for (RevCommit brought : walk) {
                    if (message.test(brought.getFullMessage())) {
                        return true;
                    }
                }
                return false;
            }
        });
    }

    /** Whether a commit of Trimtab, up to this one, has changed a file below the folder of the settings. */
    public boolean wasWrittenByTrimtab(String commit, String file) throws BackendException {
        return branch.locked(repository -> {
            try (var walk = new RevWalk(repository)) {
                walk.setTreeFilter(AndTreeFilter.create(PathFilter.create(path(file)), TreeFilter.ANY_DIFF));
                walk.markStart(walk.parseCommit(id(commit)));
                for (RevCommit change : walk) {
                    if (Commits.isOwn(change)) {
                        return true;
                    }
                }
                return false;
            }
        });
    }

    /**
     * Why a commit does not count as signed; empty if it does.
     *
     * @param keys public keys of OpenSSH, or of OpenPGP in armor
     */
    public Optional<String> signatureProblem(String id, List<String> keys) throws BackendException {
        return branch.locked(repository -> Signatures.problem(repository, repository.parseCommit(id(id)), keys));
    }

    /**
     * Everything but folders, by its path below the folder of the settings. If that folder, or one above it, is a link or a submodule, it is
     * the only entry, with the path {@code .}.
     */
    public SortedMap<String, Entry> entries(String commit) throws BackendException {
        return branch.locked(repository -> {
            try (var walk = new TreeWalk(repository)) {
                walk.addTree(repository.parseCommit(id(commit)).getTree());
                SortedMap<String, Entry> entries = new TreeMap<>();
                String folder = path("");
                while (walk.next()) {
                    String path = walk.getPathString();
                    boolean isBelow = path.startsWith(folder);
                    if (!isBelow && !folder.startsWith(path + "/")) {
                        continue;
                    }
                    if (walk.isSubtree()) {
                        walk.enterSubtree();
                    } else if (isBelow || kind(walk) != Kind.FILE) {
                        entries.put(
                                isBelow ? path.substring(folder.length()) : ".",
                                new Entry(kind(walk), walk.getObjectId(0).name()));
                    }
                }
                return entries;
            }
        });
    }

    private static Kind kind(TreeWalk walk) {
        return switch (walk.getRawMode(0) & FileMode.TYPE_MASK) {
            case FileMode.TYPE_SYMLINK -> Kind.LINK;
            case FileMode.TYPE_GITLINK -> Kind.SUBMODULE;
            default -> Kind.FILE;
        };
    }

    /** The bytes of a file; one of more than 16 MiB is refused. */
    public byte[] content(String id) throws BackendException {
        return branch.locked(repository -> {
            ObjectLoader file = repository.open(id(id));
            if (file.getSize() > Tree.FILE_BYTES_MAX) {
                throw new BackendRefusedException("the file is larger than " + Tree.FILE_BYTES_MAX + " bytes");
            }
            return file.getCachedBytes(Tree.FILE_BYTES_MAX);
        });
    }

    /** The id that a file with this text has. */
    public static String idOf(String text) {
        return new ObjectInserter.Formatter()
                .idFor(Constants.OBJ_BLOB, text.getBytes(StandardCharsets.UTF_8))
                .name();
    }

    /**
     * Makes a commit in the clone, and gives its id.
     *
     * @param parent null for the first
     * @param files by their paths below the folder; empty deletes one
     */
    public String write(@Nullable String parent, Map<String, Optional<String>> files, Note note)
            throws BackendException {
        return branch.locked(repository -> {
            try (ObjectInserter inserter = inserter(repository, files.size());
                    ObjectReader reader = repository.newObjectReader()) {
                var tree = new Tree(
                        reader,
                        parent == null
                                ? null
                                : repository.parseCommit(id(parent)).getTree());
                for (Map.Entry<String, Optional<String>> file : files.entrySet()) {
                    tree.write(path(file.getKey()), insert(inserter, file));
                }
                CommitBuilder commit = Commits.of(note.author(), note.time(), note.message());
                commit.setTreeId(tree.store(inserter));
                if (parent != null) {
                    commit.setParentId(id(parent));
                }
                ObjectId id = inserter.insert(commit);
                inserter.flush();
                return id.name();
            }
        });
    }

    /** Many objects go into one pack, which is far quicker than a file for each. */
    private static ObjectInserter inserter(Repository repository, int files) {
        return files > 100 && repository.getObjectDatabase() instanceof ObjectDirectory objects
                ? objects.newPackInserter()
                : repository.newObjectInserter();
    }

    private static @Nullable ObjectId insert(ObjectInserter inserter, Map.Entry<String, Optional<String>> file)
            throws IOException, BackendRefusedException {
        if (file.getValue().isEmpty()) {
            return null;
        }
        byte[] bytes = file.getValue().get().getBytes(StandardCharsets.UTF_8);
        if (bytes.length > Tree.FILE_BYTES_MAX) {
            throw new BackendRefusedException(
                    file.getKey() + " would be larger than " + Tree.FILE_BYTES_MAX + " bytes");
        }
        return inserter.insert(Constants.OBJ_BLOB, bytes);
    }

    /**
     * Moves the branch from {@code parent} to {@code commit}.
     *
     * @return false if somebody else has pushed first
     */
    public boolean push(String commit, @Nullable String parent) throws BackendException {
        return branch.push(id(commit), parent == null ? null : id(parent), pushing(settings.branch()));
    }

    /** Pushes a commit as a new branch; false if there is one of this name. */
    public boolean pushAs(String commit, String newBranch) throws BackendException {
        return branch.push(id(commit), null, pushing(newBranch));
    }

    /** The newest commits of the branches whose names begin with a prefix. They are not fetched. */
    public Map<String, String> branches(String prefix) throws BackendException {
        return branch.others(prefix);
    }

    /**
     * Makes a commit the newest of another branch. Only a commit of Trimtab is overwritten, and not by one with the same files.
     *
     * @param present what that branch has now; null if there is none
     */
    public void replace(String other, @Nullable String present, String commit) throws BackendException {
        if (present != null) {
            RevCommit tip = branch.fetchOther(other, id(present));
            if (!Commits.isOwn(tip)) {
                throw new BackendRefusedException("somebody has added to the branch " + other
                        + ", which has the same places; merge or delete it first");
            }
            if (branch.locked(
                    repository -> repository.parseCommit(id(commit)).getTree().equals(tip.getTree()))) {
                return;
            }
        }
        if (!branch.push(id(commit), present == null ? null : id(present), pushing(other))) {
            throw new BackendRefusedException("somebody has just changed the branch " + other);
        }
    }

    private GitSettings pushing(String to) {
        return new GitSettings(settings.repository(), to, settings.folder(), pushCredentials);
    }

    private String path(String file) {
        return settings.folder().isEmpty() ? file : settings.folder() + "/" + file;
    }

    private static ObjectId id(String text) {
        return ObjectId.fromString(text);
    }

    @Override
    public void close() {
        branch.close();
    }
}
