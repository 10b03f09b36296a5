package dev.trimtab.api.rest.target;

import com.google.common.base.Suppliers;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.api.rest.overview.StatusReader;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Sync;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the list of targets is filtered and sorted by, as one principal sees it. Reads only what is asked for. For one request. */
final class TargetColumns {
    static final List<String> NAMES =
            List.of("name", "address", "model", "health", "sync", "ports-down", "drift", "alarms");

    /** The values of {@code state/sync}, the worst last. A held backend comes last, since only a person ends that. */
    static final List<String> SYNC = Stream.of(Sync.values())
            .sorted(Comparator.comparing(one -> one == Sync.HELD))
            .map(Sync::word)
            .toList();

    private final Hints hints;
    private final DeviceOverlay devices;
    private final StatusReader status;
    private final Supplier<Optional<Map<TargetId, Long>>> alarms;
    private final Map<LoadedModel, ListHealth> ports = new HashMap<>();

    TargetColumns(Kernel kernel, FeaturePorts features, Principal principal) {
        ReadService reads = kernel.reads();
        Supplier<Set<TargetId>> troubled = Suppliers.memoize(() -> features.troubled(principal));
        devices = new DeviceOverlay(kernel);
        hints = new Hints(reads);
        alarms = Suppliers.memoize(() -> features.openAlarms(principal));
        status = new StatusReader(
                hints,
                reads.find(principal, Action.READ, TargetId.SYSTEM),
                devices,
                target -> troubled.get().contains(target));
    }

    static TargetId id(VisibleTarget target) {
        return target.view().snapshot().target();
    }

    /** A text whose natural order is that of a column; empty if the value is not known. */
    Optional<String> sortKey(String column, VisibleTarget target) {
        return switch (column) {
            case "address" -> address(id(target));
            case "model" -> Optional.of(target.model().id().toString());
            case "health" -> Optional.of(String.valueOf(StatusReader.HEALTH.indexOf(health(target))));
            case "sync" ->
                status.leaf("state/sync", id(target)).map(SYNC::indexOf).map(String::valueOf);
            case "ports-down" -> portsDown(target).map(String::valueOf);
            case "drift" -> status.leaf("state/drift/differences", id(target));
            case "alarms" -> alarms(id(target)).map(String::valueOf);
            default -> throw new IllegalArgumentException("no column " + column);
        };
    }

    Optional<String> address(TargetId target) {
        return status.leaf("connection/address", target);
    }

    String health(VisibleTarget target) {
        return status.health(target);
    }

    /** Counts the ports that are down; the result is empty if the target reports the health of no port. */
    Optional<Integer> portsDown(VisibleTarget target) {
        ListHealth.Counts counts = ports.computeIfAbsent(target.model(), model -> ListHealth.ofPorts(hints.of(model)))
                .count(target, devices);
        boolean areAllOff = counts.total() > 0 && counts.of(ListHealth.Tone.UNUSED) == counts.total();
        return counts.reported() > 0 || areAllOff ? Optional.of(counts.of(ListHealth.Tone.BAD)) : Optional.empty();
    }

    /** Counts a target's alarms; the result is empty on a server that keeps no alarms. */
    Optional<Long> alarms(TargetId target) {
        return alarms.get().map(all -> all.getOrDefault(target, 0L));
    }

    /** Whether an entry of a list has the health of this title. */
    Predicate<VisibleTarget> hasHealth(String list, String title) {
        Map<LoadedModel, ListHealth> byModel = new HashMap<>();
        return target -> byModel
                .computeIfAbsent(target.model(), model -> new ListHealth(list, hints.of(model)))
                .count(target, devices)
                .known()
                .elementSet()
                .stream()
                .anyMatch(health -> health.title().equals(title));
    }
}
