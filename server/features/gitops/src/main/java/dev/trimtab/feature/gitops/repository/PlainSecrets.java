package dev.trimtab.feature.gitops.repository;

import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the files of a repository that have secrets as plain text. It reads only what has changed. One thread looks; any may ask. */
final class PlainSecrets {

    private final Services services;
    private final RepositorySettings repository;
    private Map<Version, Boolean> known = Map.of();
    private volatile Optional<List<String>> found = Optional.empty();

    private record Version(String file, @Nullable String id, MarkedSecrets marks) {}

    PlainSecrets(Services services, RepositorySettings repository) {
        this.services = services;
        this.repository = repository;
    }

    /** The files, and the folders of those that are named after a secret; empty before the first look. */
    Optional<List<String>> found() {
        return found;
    }

    void look(Checkout checkout) {
        Map<Version, Boolean> now = new HashMap<>();
        for (TargetId target : services.targetsOf(repository)) {
            services.targets()
                    .find(target)
                    .map(view -> view.model().root())
                    .ifPresent(root -> look(target, checkout.files(target, root), root.marks(), now));
        }
        known = now;
        found = Optional.of(Maps.filterValues(now, isPlain -> isPlain).keySet().stream()
                .map(Version::file)
                .sorted()
                .toList());
    }

    private void look(TargetId target, TargetFiles files, MarkedSecrets marks, Map<Version, Boolean> now) {
        Set<String> former = files.former();
        former.forEach(name ->
                now.put(new Version(target + "/" + name.substring(0, name.lastIndexOf('/') + 1), null, marks), true));
        for (String name : files.names()) {
            var version = new Version(target + "/" + name, files.id(name), marks);
            now.put(version, Objects.requireNonNullElseGet(known.get(version), () -> files.hasPlainSecrets(name)));
        }
    }
}
