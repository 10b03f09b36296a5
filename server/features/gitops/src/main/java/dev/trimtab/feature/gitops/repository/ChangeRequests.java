package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Operations;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.plan.Plan;
import dev.trimtab.feature.gitops.settings.Owner;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.core.approval.ApprovalRequest;
import dev.trimtab.core.approval.Approvals;
import java.util.function.Predicate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends the requests for approval of one repository that neither a commit nor a latch waits for any more. Not thread-safe. */
final class ChangeRequests {
    private final Services services;
    private final String repository;
    private LeftOut ofCommits = new LeftOut();
    private Set<String> ofLatches = Set.of();

    ChangeRequests(Services services, RepositorySettings repository) {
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

    private static void end(Services services, Predicate<ApprovalRequest> isOver) {
        services.approvals().withdrawAll(request -> request.draft() == null
                && request.author().startsWith(Follower.AUTHOR)
                && isOver.test(request));
    }

    /** Only a change of {@code system} reaches the targets of other repositories. */
    private static String owner(Services services, ApprovalRequest request) {
        List<TargetId> targets = request.targets().stream().map(TargetId::new).toList();
        return services.authorities()
                .repositories()
                .of(targets.contains(TargetId.SYSTEM) ? TargetId.SYSTEM : targets.getFirst())
                .map(RepositorySettings::name)
                .orElse("");
    }
}
