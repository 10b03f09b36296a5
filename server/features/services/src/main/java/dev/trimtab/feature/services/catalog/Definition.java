package dev.trimtab.feature.services.catalog;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/services/service}.
 *
 * @param sharedLabels each as {@code NAME=VALUE}
 * @param next null while the template has one version
 */
public record Definition(
        String name,
        String template,
        String role,
        Set<String> sharedTargets,
        Set<String> sharedLabels,
        @Nullable Next next) {
    /** A new version of the template, and the targets that get their values from it. */
    public record Next(String template, Set<String> targets) {}

    public Path entry() {
        return entry(name);
    }

    public static Path entry(String name) {
        return Path.parse("/system/services").child(new PathElement("service", Map.of("name", name)));
    }

    /** Who has the rights that bound the template. */
    public Principal principal() {
        return new Principal("service:" + name, Set.of(role), "service");
    }

    boolean shares(LabelledTarget target) {
        return sharedTargets.contains(target.id().value())
                || target.labels().entrySet().stream()
                        .anyMatch(label -> sharedLabels.contains(label.getKey() + "=" + label.getValue()));
    }
}
