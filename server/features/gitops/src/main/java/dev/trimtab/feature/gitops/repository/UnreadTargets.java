package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.UnrestoredTargets;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Keeps the targets of one repository from being taken for empty before their files have been read. Source: docs/adr/0085. */
record UnreadTargets(Services services, RepositorySettings repository) {
    /** The reason of a target that a commit has added without its files. */
    static final String NOT_READ_YET = "its files have not been applied yet";

    /** The repository's targets that are not restored, each with the reason. */
    SortedMap<TargetId, String> all() {
        SortedMap<TargetId, String> all = services.unrestored().all();
        all.keySet()
                .removeIf(target -> !services.isIn(repository, target)
                        || services.targets().findLoaded(target).isEmpty());
        return all;
    }

    /** A new target of which the repository has nothing is empty on purpose. */
    void releaseThoseWithoutFiles(Checkout checkout) {
        all().forEach((target, reason) -> services.targets()
                .find(target)
                .filter(_ -> reason.equals(NOT_READ_YET))
                .map(view -> checkout.files(target, view.model().root()))
                .filter(files -> files.names().isEmpty() && files.unread().isEmpty())
                .ifPresent(_ -> services.unrestored().restored(target)));
    }

    /** The text of {@value RolloutProgress#FILE}, with what a checkout has in it of the targets that are not restored. */
    String rollouts(Checkout checkout) {
        Set<TargetId> unrestored = all().keySet();
        List<UnfinishedWork.Item> kept;
        try {
            kept =
                    services
                            .rollouts()
                            .read(unrestored.isEmpty() ? null : checkout.all().get(RolloutProgress.FILE))
                            .stream()
                            .filter(rollout -> unrestored.stream()
                                    .anyMatch(target -> target.value().equals(rollout.target())))
                            .toList();
        } catch (FileException _) {
            kept = List.of(); // no recovery could use it either
        }
        return services.rollouts()
                .text(target -> services.isIn(repository, target) && !unrestored.contains(target), kept);
    }

    /**
     * Refuses to write a target that is not restored. An empty target becomes one when it meets files that this server has never had.
     *
     * @throws FileException with the reason
     */
    void requireRestored(TargetView view, TargetFiles files, Position position) {
        TargetId target = view.snapshot().target();
        UnrestoredTargets unrestored = services.unrestored();
        if (repository.follow() == null
                && !position.known.contains(target.value())
                && !files.isEmpty()
                && services.authorities().files(view.snapshot()).isEmpty()
                && unrestored.reason(target).isEmpty()
                && !unrestored.isReleased(target)) {
            unrestored.mark(target, "it was empty, and the repository " + repository.name() + " has files of it");
        }
        unrestored.reason(target).ifPresent(reason -> {
            throw new FileException(
                    target.value(),
                    0,
                    "the target is not restored (" + reason + "), so its files stay as they are. Give it its"
                            + " configuration, and run 'trimtab git release " + target + "'");
        });
    }
}
