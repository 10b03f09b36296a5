package dev.trimtab.feature.gitops.authority;

import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source;
import dev.trimtab.feature.gitops.settings.LatchPolicy;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Who owns each node of one target. Immutable. */
public final class Authority {

    private final @Nullable RepositorySettings repository;
    private final List<Rule> rules = new ArrayList<>();
    private final List<Overrides.Entry> overrides;

    /**
     * What holds at and below a place.
     *
     * @param name of the rule or the policy; empty for what holds without one
     * @param acceptsCommits whether a commit that changes a value is applied
     */
    public record Rule(
            String name,
            RulePattern place,
            Owner owner,
            boolean acceptsCommits,
            @Nullable LatchPolicy latch) {}

    public Authority(TargetId target, Repositories repositories, List<Overrides.Entry> overrides) {
        this.repository = repositories.of(target).orElse(null);
        this.overrides = overrides.stream()
                .filter(entry -> entry.target().equals(target))
                .toList();
        if (repository != null) {
            repository.latches().stream()
                    .filter(policy -> policy.isFor(target))
                    .forEach(policy ->
                            rules.add(new Rule(policy.name(), policy.place(), Owner.ENVIRONMENT, true, policy)));
            repository.rules().stream()
                    .filter(rule -> rule.targets().isEmpty() || rule.targets().contains(target.value()))
                    .forEach(rule -> rules.add(new Rule(
                            rule.name(),
                            rule.place(),
                            rule.owner(),
                            rule.owner() != Owner.TRIMTAB || rule.acceptsCommits(),
                            null)));
        }
        boolean isFollowed = repository != null && repository.follow() != null;
        rules.add(new Rule("", new RulePattern(Path.ROOT), isFollowed ? Owner.GIT : Owner.TRIMTAB, isFollowed, null));
        rules.sort(Comparator.comparing(Rule::place, RulePattern.BY_WEIGHT));
    }

    /** Who applies commits and latches values. */
    public static Principal git(String subject, Set<String> groups) {
        return new Principal(subject, groups, "git").as(Source.GIT);
    }

    public Optional<RepositorySettings> repository() {
        return Optional.ofNullable(repository);
    }

    /** In the order in which they decide: the first that covers a node does. */
    public List<Rule> rules() {
        return Collections.unmodifiableList(rules);
    }

    public List<Overrides.Entry> overrides() {
        return overrides;
    }

    public Rule at(Path node) {
        return rules.stream()
                .filter(rule -> rule.place().covers(node))
                .findFirst()
                .orElseThrow();
    }

    /** The override that sets Git's authority over a node aside. */
    public Optional<Overrides.Entry> override(Path node) {
        return overrides.stream()
                .filter(entry -> entry.place().covers(node) && at(node).owner() == Owner.GIT)
                .findFirst();
    }

    /** Whether only a commit may change the node now. */
    public boolean isLocked(Path node) {
        return at(node).owner() == Owner.GIT && override(node).isEmpty();
    }

    /** Whether a rule or an override speaks of only a part of the node. */
    public boolean isDivided(Path node) {
        return Stream.concat(rules.stream().map(Rule::place), overrides.stream().map(Overrides.Entry::place))
                .anyMatch(place -> place.touches(node) && !place.covers(node));
    }

    /** The owners of the node and of what may be below it, its own first. */
    public List<Owner> owners(Path node) {
        return Stream.concat(
                        Stream.of(at(node)),
                        rules.stream()
                                .filter(rule -> rule.place().touches(node)
                                        && !rule.place().covers(node)))
                .map(Rule::owner)
                .distinct()
                .toList();
    }
}
