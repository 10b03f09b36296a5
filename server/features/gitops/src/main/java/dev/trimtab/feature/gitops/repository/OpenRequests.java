package dev.trimtab.feature.gitops.repository;

import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Ends the requests for approval of one repository that neither a commit nor a latch waits for any more. Not thread-safe. */
final class OpenRequests {
    private final Services services;
    private final String repository;
    private LeftOut ofCommits = new LeftOut();
    private Set<String> ofLatches = Set.of();

    OpenRequests(Services services, RepositorySettings repository) {
        this.services = services;
        this.repository = repository.name();
    }

    void keepForCommits(LeftOut waiting) {
        ofCommits = waiting;
        endOthers();
    }

    void keepForLatches(Set<String> ids) {
        if (!ids.equals(ofLatches)) {
            ofLatches = ids;
            endOthers();
        }
    }

    private void endOthers() {
        end(
                services,
                request -> owner(services, request).equals(repository)
                        && !ofCommits.needs(request)
                        && !ofLatches.contains(request.id()));
    }

    /** Ends those whose targets are in no repository any more. */
    static void endOrphans(Services services) {
        end(services, request -> owner(services, request).isEmpty());
    }

    private static void end(Services services, Predicate<ChangeRequest> isOver) {
        services.changeRequests()
                .withdrawAll(request -> request.draft() == null
                        && request.author().startsWith(Follower.AUTHOR)
                        && isOver.test(request));
    }

    /** Only a change of {@code system} reaches the targets of other repositories. */
    private static String owner(Services services, ChangeRequest request) {
        List<TargetId> targets = request.targets().stream().map(TargetId::new).toList();
        return services.authorities()
                .repositories()
                .of(targets.contains(TargetId.SYSTEM) ? TargetId.SYSTEM : targets.getFirst())
                .map(RepositorySettings::name)
                .orElse("");
    }
}
