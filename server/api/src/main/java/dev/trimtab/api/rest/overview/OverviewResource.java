package dev.trimtab.api.rest.overview;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.contract.fleet.OverviewDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetChanges;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * How all targets are, in an answer whose size does not depend on their number: {@code /api/v1/overview}.
 *
 * <p>The counts of a reader of all targets are kept, and only the targets that have changed are read again (ADR 220). Thread-safe.
 */
public final class OverviewResource {
    private static final int READERS_MAX = 16;
    private static final Duration UNUSED_MAX = Duration.ofMinutes(5);

    private final ReadService reads;
    private final Targets targets;
    private final DeviceOverlay devices;
    private final FeaturePorts features;
    private final Cache<Reader, Counts> kept = CacheBuilder.newBuilder()
            .maximumSize(READERS_MAX)
            .expireAfterAccess(UNUSED_MAX)
            .build();

    /** Roles, labels and hints are in {@code system}, so each of its revisions has counts of its own. */
    private record Reader(Principal principal, long systemRevision) {}

    public OverviewResource(Kernel kernel, FeaturePorts features) {
        this.reads = kernel.reads();
        this.targets = kernel.targets();
        this.devices = new DeviceOverlay(kernel);
        this.features = features;
    }

    public OverviewDto get(Call<?> call) {
        Principal principal = call.principal();
        String only = call.query().text("target");
        if (only != null) {
            VisibleTarget target = reads.read(principal, Action.READ, ModelRequest.target(only));
            return new Counts(principal).of(Set.of(target.view().snapshot().target()), features.troubled(principal));
        }
        if (!reads.authorizer().readsEveryTarget(principal)) {
            return new Counts(principal).updated();
        }
        var reader = new Reader(
                principal,
                targets.require(TargetId.SYSTEM).snapshot().revision().value());
        kept.asMap().keySet().removeIf(old -> old.systemRevision() < reader.systemRevision());
        return kept.asMap().computeIfAbsent(reader, _ -> new Counts(principal)).updated();
    }

    private final class Counts {
        private final Principal principal;
        private final Summary summary = new Summary();
        private Set<TargetId> wereTroubled = Set.of();
        private long lastChange;

        Counts(Principal principal) {
            this.principal = principal;
        }

        synchronized OverviewDto updated() {
            long newest = targets.changes().last();
            Set<TargetId> troubled = features.troubled(principal);
            Set<TargetId> due =
                    new HashSet<>(targets.changes().after(lastChange, EnumSet.allOf(TargetChanges.Aspect.class)));
            due.addAll(Sets.symmetricDifference(wereTroubled, troubled));
            OverviewDto answer = of(due, troubled);
            lastChange = newest;
            wereTroubled = troubled;
            return answer;
        }

        OverviewDto of(Set<TargetId> due, Set<TargetId> troubled) {
            var reader = new StatusReader(
                    new Hints(reads), reads.find(principal, Action.READ, TargetId.SYSTEM), devices, troubled::contains);
            due.forEach(target -> summary.put(target, visible(target).map(seen -> Tally.Row.of(seen, reader))));
            return summary.dto(reader);
        }

        private Optional<VisibleTarget> visible(TargetId target) {
            return targets.findLoaded(target)
                    .filter(_ -> !target.equals(TargetId.SYSTEM))
                    .flatMap(_ -> reads.find(principal, Action.READ, target));
        }
    }
}
