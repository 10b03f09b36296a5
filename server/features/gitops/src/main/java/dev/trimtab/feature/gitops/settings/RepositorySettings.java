package dev.trimtab.feature.gitops.settings;

import dev.trimtab.access.ownership.Owner;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/git/repository}. Texts are empty where they are left out.
 *
 * @param follow null if the branch is not followed
 */
public record RepositorySettings(
        String name,
        String url,
        String branch,
        String folder,
        String credentials,
        String pushCredentials,
        String webhookCredentials,
        @Setting("all-targets") boolean hasAllTargets,
        Set<String> targets,
        Duration pollInterval,
        @Nullable Follow follow,
        @Setting("write-back") boolean writesBack,
        @Setting("authority") List<Rule> rules,
        @Setting("latch") List<LatchPolicy> latches) {
    public RepositorySettings {
        pushCredentials = pushCredentials.isEmpty() ? credentials : pushCredentials;
        rules = rules.stream().sorted(Comparator.comparing(Rule::name)).toList();
        latches =
                latches.stream().sorted(Comparator.comparing(LatchPolicy::name)).toList();
    }

    /** How commits become transactions. */
    public record Follow(
            String role, List<String> signingKeys, boolean proposes, Set<String> referredTargets, Consent consent) {
        @Binds
        static Follow of(
                String role,
                Set<String> signingKeys,
                String onWrite,
                Set<String> referredTargets,
                Set<String> allowEffects) {
            return new Follow(
                    role,
                    List.copyOf(signingKeys),
                    onWrite.equals("propose"),
                    referredTargets,
                    Consent.parse(allowEffects));
        }
    }

    /** An entry of {@code authority}; it is for all targets of the repository if it names none. */
    public record Rule(
            String name,
            Set<String> targets,
            @Setting("path") RulePattern place,
            Owner owner,
            @Setting("accept-commits") boolean acceptsCommits) {}

    /** @throws IllegalArgumentException for what cannot work */
    GitSettings git(String login) {
        return new GitSettings(url, branch, folder, login);
    }

    /** Where the files are, and how they are read. */
    public GitSettings git() {
        return git(credentials);
    }

    /** Tells the files of one branch and folder from all others. */
    public String source() {
        return url + "#" + branch + ":" + folder;
    }

    /** The path of a target's file in the repository. */
    public String file(TargetId target, String name) {
        return (folder.isEmpty() ? "" : folder + "/") + target + "/" + name;
    }
}
