package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.gitops.authority.Authorities;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.latch.Observer;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.control.UnrestoredTargets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * What the work with repositories needs of the server.
 *
 * @param clones has a cache of each repository
 */
public record Services(
        ConfigStore store,
        Targets targets,
        TransactionService transactions,
        ChangeService changes,
        ChangeRequests changeRequests,
        PastService past,
        Authorities authorities,
        SealingKeys keys,
        RolloutProgress rollouts,
        UnrestoredTargets unrestored,
        CredentialSource credentials,
        Proxies proxies,
        Path clones,
        InstantSource clock) {
    Observer observer() {
        return new Observer(targets);
    }

    /** Whether a target, which need not exist, has its files in a repository. */
    boolean isIn(RepositorySettings repository, TargetId target) {
        return authorities
                .repositories()
                .of(target)
                .filter(one -> one.name().equals(repository.name()))
                .isPresent();
    }

    List<TargetId> targetsOf(RepositorySettings repository) {
        targets.requireLoaded(target -> isIn(repository, target));
        return targets.all().stream()
                .map(view -> view.snapshot().target())
                .filter(target -> isIn(repository, target))
                .toList();
    }

    /** Administrators name a repository and its credentials, so no other list limits them. */
    Remote open(GitSettings git, String pushCredentials, Path clone) {
        try {
            AdapterHost.privateFolder(clones);
        } catch (IOException _) {
            // The clone then fails too, and the repository's status says why.
        }
        var allowed =
                new AdapterAccess(List.of(), List.of(git.repository()), List.of(git.credentials(), pushCredentials));
        return new Remote(git, pushCredentials, AdapterHost.access(allowed, credentials, proxies), clone);
    }

    Path cloneOf(RepositorySettings repository) {
        return clones.resolve(repository.name() + ".git");
    }
}
