package dev.trimtab.feature.gitops.authority;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.Share;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The owners that the repositories' authority rules and latches name. Thread-safe. */
public record GitOwners(Authorities authorities, GitProtection protection, SecretCheck secrets) implements OwnerSource {
    /** Looks into the files of a followed repository. */
    @FunctionalInterface
    public interface SecretCheck {
        void requireNone(RepositorySettings repository, TargetSnapshot target, Set<Path> places);
    }

    @Override
    public void requireNoSecrets(Principal principal, TargetSnapshot target, Set<Path> places) {
        authorities
                .of(target.target())
                .repository()
                .filter(repository -> repository.follow() != null)
                .ifPresent(repository -> secrets.requireNone(repository, target, places));
    }

    @Override
    public List<Owner> owners(TargetId target, Path node) {
        return authorities.of(target).owners(node);
    }

    @Override
    public Verdict protect(Write write, Overrides overrides) {
        return protection.protect(write, overrides);
    }

    @Override
    public Function<Path, List<Share>> shares(Principal reader, VisibleTarget visible) {
        TargetId target = visible.view().snapshot().target();
        Authority authority = authorities.of(target);
        return leaf -> authority.repository().stream()
                .map(repository -> share(
                        authority.at(leaf),
                        repository.name(),
                        repository.file(target, Layout.file(visible.model().root(), leaf))))
                .toList();
    }

    private static Share share(Authority.Rule rule, String repository, String file) {
        String byRule = rule.name().isEmpty() ? "" : (rule.latch() == null ? ", rule " : ", latch ") + rule.name();
        return new Share(rule.owner(), (rule.owner() == Owner.TRIMTAB ? "people" : "repository " + repository) + byRule)
                .with("name", repository)
                .with("rule", rule.name())
                .with("file", file)
                .with("latched", rule.latch() != null);
    }

    @Override
    public void describe(VisibleTarget target, Path path, ObjectNode view) {
        Authority authority = authorities.of(target.view().snapshot().target());
        authority
                .repository()
                .ifPresent(one -> view.putObject("repository")
                        .put("name", one.name())
                        .put("url", one.url())
                        .put("branch", one.branch())
                        .put("proposes", one.follow() != null && one.follow().proposes()));
        authority.rules().stream()
                .filter(rule -> rule.place().isShownAt(path, target.visibility()))
                .forEach(rule -> view.withArrayProperty("rules")
                        .addObject()
                        .put("name", rule.name())
                        .put("path", rule.place().toString())
                        .put("owner", rule.owner().text())
                        .put("latched", rule.latch() != null));
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        Repositories all = authorities.repositories(system);
        List<RulePaths> rules = new ArrayList<>();
        for (RepositorySettings repository : all.all()) {
            repository
                    .rules()
                    .forEach(rule -> rules.add(
                            paths(all, repository, "authority rule " + rule.name(), rule.targets(), rule.place())));
            repository
                    .latches()
                    .forEach(policy -> rules.add(
                            paths(all, repository, "latch " + policy.name(), policy.targets(), policy.place())));
        }
        return rules;
    }

    private static RulePaths paths(
            Repositories all, RepositorySettings repository, String name, Set<String> targets, RulePattern place) {
        return new RulePaths(
                name + " of repository " + repository.name(),
                Repositories.entry(repository.name()),
                Set.of(place.path()),
                (target, _) -> all.of(target).equals(Optional.of(repository))
                        && (targets.isEmpty() || targets.contains(target.value())));
    }
}
