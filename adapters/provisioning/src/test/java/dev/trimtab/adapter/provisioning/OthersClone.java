package dev.trimtab.adapter.provisioning;

import dev.trimtab.fixtures.git.LocalRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;

/** Somebody else who commits to a repository. */
final class OthersClone {
    private OthersClone() {}

    /** Clones, writes these texts to their paths, and pushes. */
    static void push(LocalRepository repository, Map<String, String> files) {
        try {
            Path work = Files.createTempDirectory(repository.folder().getParent(), "clone");
            try (Git git = Git.cloneRepository()
                    .setURI(repository.folder().toString())
                    .setDirectory(work.toFile())
                    .call()) {
                for (Map.Entry<String, String> file : files.entrySet()) {
                    Files.createDirectories(work.resolve(file.getKey()).getParent());
                    Files.writeString(work.resolve(file.getKey()), file.getValue());
                }
                git.add().addFilepattern(".").call();
                git.commit()
                        .setAuthor("Other", "other@example.org")
                        .setMessage("Edit by hand")
                        .setSign(false)
                        .call();
                git.push().add("HEAD:refs/heads/main").call();
            }
        } catch (IOException | GitAPIException e) {
            throw new AssertionError(e);
        }
    }
}
