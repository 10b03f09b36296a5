package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.jgit.util.FileUtils;

/** The repositories that one recovery reads, each in a clone that {@link #close} deletes. Not thread-safe. */
final class RecoverySources implements AutoCloseable {
    private final Services services;
    private final SealingKeys keys;
    private final Path clones;
    private final List<Remote> remotes = new ArrayList<>();
    private final Map<String, Source> others = new HashMap<>();

    /** What came of reading a repository. */
    sealed interface Source {}

    /** Its newest commit, and the rollouts that were under way. */
    record Read(Remote remote, Checkout checkout, List<UnfinishedWork.Item> rollouts) implements Source {
        /** Refuses the commit unless one of a repository's keys has signed it, if it has any. */
        Read signedFor(RepositorySettings repository) throws BackendException {
            RepositorySettings.Follow follow = repository.follow();
            Optional<String> problem = follow == null || follow.signingKeys().isEmpty()
                    ? Optional.empty()
                    : remote.signatureProblem(checkout.commit(), follow.signingKeys());
            if (problem.isPresent()) {
                throw new BackendRefusedException("commit " + checkout.commit() + ": " + problem.get());
            }
            return this;
        }
    }

    /** Why it cannot be used. */
    record Unread(String reason) implements Source {}

    RecoverySources(Services services, SealingKeys keys) {
        this.services = services;
        this.keys = keys;
        clones = services.clones().resolve("recovery-" + UUID.randomUUID());
    }

    /** Reads the newest commit of a branch. */
    Read read(GitSettings git) throws BackendException {
        Remote remote = services.open(git, git.credentials(), clones.resolve(Integer.toString(remotes.size())));
        remotes.add(remote);
        String head = remote.fetch()
                .orElseThrow(() -> new BackendRefusedException("the repository has no branch " + git.branch()));

        var checkout = new Checkout(remote, keys, head);
        return new Read(
                remote, checkout, services.rollouts().read(checkout.all().get(RolloutProgress.FILE)));
    }

    /** A repository that {@code system} names; it is fetched once. */
    Source of(RepositorySettings repository) {
        return others.computeIfAbsent(repository.name(), _ -> {
            try {
                return read(repository.git()).signedFor(repository);
            } catch (BackendException | FileException | IllegalArgumentException e) {
                return new Unread("the repository " + repository.name() + " cannot be read: " + e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        remotes.forEach(Remote::close);
        try {
            FileUtils.delete(clones.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
