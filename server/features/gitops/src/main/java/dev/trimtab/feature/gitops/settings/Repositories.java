package dev.trimtab.feature.gitops.settings;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** All of {@code /system/git} at one moment. */
public record Repositories(@Setting("repository") List<RepositorySettings> all) {
    public static final Path PATH = Path.parse("/system/git/repository");

    public Repositories {
        all = all.stream()
                .sorted(Comparator.comparing(RepositorySettings::name))
                .toList();
    }

    public Optional<RepositorySettings> named(String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** The repository that has a target's files. */
    public Optional<RepositorySettings> of(TargetId target) {
        return all.stream()
                .filter(one -> one.targets().contains(target.value()))
                .findFirst()
                .or(() -> all.stream()
                        .filter(one -> one.hasAllTargets() && !target.equals(TargetId.SYSTEM))
                        .findFirst());
    }

    /**
     * What is wrong with the settings beyond what the model can say.
     *
     * @param models the model of a target; empty if that is not known
     */
    public List<Violation> violations(Function<TargetId, Optional<LoadedModel>> models) {
        List<Violation> violations = new ArrayList<>();
        for (RepositorySettings repository : all) {
            Path entry = entry(repository.name());
            try {
                var _ = repository.git();
                var _ = repository.git(repository.pushCredentials());
            } catch (IllegalArgumentException e) {
                violations.add(new Violation(entry, "repository", null, String.valueOf(e.getMessage()), null));
            }
            BiConsumer<Set<String>, RulePattern> check = (named, place) -> {
                List<LoadedModel> known = (named.isEmpty() ? repository.targets() : named)
                        .stream()
                                .flatMap(target -> models.apply(new TargetId(target)).stream())
                                .toList();
                boolean isComplete = named.isEmpty()
                        ? !repository.hasAllTargets()
                                && known.size() == repository.targets().size()
                        : known.size() == named.size();
                if (isComplete
                        && known.stream()
                                .noneMatch(model ->
                                        model.root().descendant(place.path()).isPresent())) {
                    violations.add(
                            new Violation(entry, "path", place.toString(), "none of the targets has this node", null));
                }
            };
            repository.rules().forEach(rule -> check.accept(rule.targets(), rule.place()));
            repository.latches().forEach(policy -> check.accept(policy.targets(), policy.place()));
        }
        return violations;
    }

    /** The path of a repository's entry in {@code system}. */
    public static Path entry(String name) {
        return PATH.parent().child(new PathElement("repository", Map.of("name", name)));
    }
}
