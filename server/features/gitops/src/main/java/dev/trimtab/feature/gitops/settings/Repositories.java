package dev.trimtab.feature.gitops.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** All of {@code /system/git} at one moment. */
public record Repositories(List<RepositorySettings> all) {
    public static final Path PATH = Path.parse("/system/git/repository");
    private static final JsonWriter.Options WITH_DEFAULTS = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    /** Reads the settings, and remembers them while they are the same. Thread-safe. */
    public static final class Reader {
        private final Instance list;
        private volatile Read last = new Read(null, new Repositories(List.of()));

        private record Read(@Nullable NormalizedNode node, Repositories repositories) {}

        public Reader(LoadedModel system) {
            list = PathResolver.resolve(system, PATH);
        }

        /** Those in a configuration of {@code system}. */
        @SuppressWarnings("ReferenceEquality") // trees share what did not change
        public Repositories of(@Nullable NormalizedNode system) {
            NormalizedNode node = system == null
                    ? null
                    : NormalizedNodes.findNode(system, list.id()).orElse(null);
            Read read = last;
            if (read.node() != node) {
                JsonNode json = node == null
                        ? Values.object()
                        : Values.normal(
                                list.schema(),
                                Values.parse(JsonWriter.write(list.schema(), node, WITH_DEFAULTS, Visibility.ALL)));
                read = new Read(
                        node,
                        new Repositories(
                                json.valueStream().map(RepositorySettings::of).toList()));
                last = read;
            }
            return read.repositories();
        }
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
