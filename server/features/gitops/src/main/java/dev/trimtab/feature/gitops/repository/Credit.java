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

/** In whose name a transaction from Git is made, and with which comment. */
record Credit(String subject, String comment) {
    private static final int COMMENT_MAX = 1000;
    private static final int NAME_MAX = 100;

    /** With the prefix, no author gets the roles that are bound to a user of the same name. */
    static Credit of(Remote.Commit commit) {
        return credit(
                cut(commit.author(), NAME_MAX) + " <" + cut(commit.email(), NAME_MAX) + ">",
                commit.message().strip(),
                commit.id());
    }

    /** For what no commit has changed, such as the values that come back after an override. */
    static Credit of(RepositorySettings repository, String commit) {
        return credit(repository.name(), "Bring the configuration in line with Git", commit);
    }

    private static Credit credit(String author, String message, String commit) {
        String id = "\n\nCommit: " + commit;
        return new Credit(Follower.AUTHOR + author, cut(message, COMMENT_MAX - id.length()) + id);
    }

    private static String cut(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(max - 2)) ? max - 2 : max - 1) + "…";
    }
}
