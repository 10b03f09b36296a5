package dev.trimtab.feature.gitops.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
        boolean hasAllTargets,
        Set<String> targets,
        Duration pollInterval,
        @Nullable Follow follow,
        boolean writesBack,
        List<Rule> rules,
        List<LatchPolicy> latches) {
    /** How commits become transactions. */
    public record Follow(String role, List<String> signingKeys, boolean proposes, Set<String> referredTargets) {}

    /** An entry of {@code authority}; it is for all targets of the repository if it names none. */
    public record Rule(String name, Set<String> targets, RulePattern place, Owner owner, boolean acceptsCommits) {}

    static RepositorySettings of(JsonNode json) {
        JsonNode follow = json.path("follow");
        return new RepositorySettings(
                json.path("name").asText(),
                json.path("url").asText(),
                json.path("branch").asText(),
                json.path("folder").asText(),
                json.path("credentials").asText(),
                json.path("push-credentials").asText(json.path("credentials").asText()),
                json.path("webhook-credentials").asText(),
                json.has("all-targets"),
                texts(json.path("target")),
                Duration.ofSeconds(json.path("poll-interval").asLong()),
                follow.isMissingNode()
                        ? null
                        : new Follow(
                                follow.path("role").asText(),
                                List.copyOf(texts(follow.path("signing-key"))),
                                follow.path("on-write").asText().equals("propose"),
                                texts(follow.path("referred-target"))),
                json.has("write-back"),
                json.path("authority")
                        .valueStream()
                        .map(RepositorySettings::rule)
                        .toList(),
                json.path("latch").valueStream().map(LatchPolicy::of).toList());
    }

    private static Rule rule(JsonNode json) {
        return new Rule(
                json.path("name").asText(),
                texts(json.path("target")),
                place(json.path("path")),
                Owner.valueOf(json.path("owner").asText().toUpperCase(Locale.ROOT)),
                json.path("accept-commits").asBoolean());
    }

    static Set<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
    }

    static RulePattern place(JsonNode text) {
        return new RulePattern(Path.parse(text.asText()));
    }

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
