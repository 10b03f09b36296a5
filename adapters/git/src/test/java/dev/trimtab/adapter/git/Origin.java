package dev.trimtab.adapter.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.ObjectChecker;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.treewalk.TreeWalk;

/** A bare repository, and somebody else who pushes to it. */
final class Origin implements AutoCloseable {
    private final Path folder;
    private final Git bare;
    private int clones;

    Origin(Path folder) throws GitAPIException {
        Isolation.install();
        this.folder = folder;
        this.bare = Git.init()
                .setBare(true)
                .setInitialBranch("main")
                .setDirectory(folder.resolve("origin.git").toFile())
                .call();
    }

    Repository repository() {
        return bare.getRepository();
    }

    String path() {
        return repository().getDirectory().toString();
    }

    /** Clones, writes a file, and pushes. */
    void push(String path, String text) {
        Path work = folder.resolve("work" + clones++);
        try (Git git =
                Git.cloneRepository().setURI(path()).setDirectory(work.toFile()).call()) {
            Files.createDirectories(work.resolve(path).getParent());
            Files.writeString(work.resolve(path), text);
            git.add().addFilepattern(".").call();
            git.commit()
                    .setAuthor("Other", "other@example.org")
                    .setMessage("Edit " + path)
                    .call();
            git.push().add("HEAD:refs/heads/main").call();
        } catch (IOException | GitAPIException e) {
            throw new AssertionError(e);
        }
    }

    /** The commits of the branch, the newest first. */
    List<RevCommit> log() throws IOException, GitAPIException {
        List<RevCommit> log = new ArrayList<>();
        ObjectId head = repository().resolve("main");
        if (head != null) {
            bare.log().add(head).call().forEach(log::add);
        }
        return log;
    }

    /** The files of the branch by path. Every tree must be valid. */
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        ObjectId root = repository().resolve("main^{tree}");
        new ObjectChecker().checkTree(repository().open(root).getBytes());
        try (var walk = new TreeWalk(repository())) {
            walk.addTree(root);
            while (walk.next()) {
                byte[] content = repository().open(walk.getObjectId(0)).getBytes();
                if (walk.isSubtree()) {
                    new ObjectChecker().checkTree(content);
                    assertThat(content).isNotEmpty();
                    walk.enterSubtree();
                } else {
                    files.put(walk.getPathString(), new String(content, StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    @Override
    public void close() {
        bare.close();
    }
}
