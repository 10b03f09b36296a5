package dev.trimtab.feature.rollouts;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The version or the change that a {@link Rollout} brings to its members. It never changes.
 *
 * @param kind null for a bundle's version
 * @param target {@code system} unless it is of a bundle
 * @param deployment of a change, its title
 * @param from the deployment's version at the start
 * @param sources the chart versions whose source repositories are checked first
 */
public record Goal(
        Rollout.@Nullable Kind kind,
        String target,
        String deployment,
        String version,
        String from,
        boolean downgrade,
        List<Rollout.Source> sources) {}
