package dev.trimtab.api.rest.overview;

import com.google.common.collect.Streams;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Sync;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the health, the sync status and the settings of targets, as one principal sees them. For one request. */
public final class StatusReader {
    static final String UNREACHABLE = "unreachable";
    static final String DEGRADED = "degraded";
    static final String UNKNOWN = "unknown";
    static final String NONE = "none";

    /** The values of a target's health, the worst last. */
    public static final List<String> HEALTH = List.of(NONE, "healthy", UNKNOWN, DEGRADED, UNREACHABLE);

    /** After so many lookups of single targets, a leaf is read for all targets at once. */
    private static final int LOOKUPS_MAX = 200;

    private final Hints hints;
    private final Optional<VisibleTarget> system;
    private final DeviceOverlay devices;
    private final Predicate<TargetId> isTroubled;
    private final Map<String, Map<String, String>> leaves = new HashMap<>();
    private final Map<LoadedModel, ModelFigures> figures = new HashMap<>();
    private int lookups;

    /** @param isTroubled see {@code Feature.troubled} */
    public StatusReader(
            Hints hints, Optional<VisibleTarget> system, DeviceOverlay devices, Predicate<TargetId> isTroubled) {
        this.hints = hints;
        this.system = system;
        this.devices = devices;
        this.isTroubled = isTroubled;
    }

    /** Returns a leaf of a target's entry in {@code /system/targets}. */
    public Optional<String> leaf(String path, TargetId target) {
        Map<String, String> values = ++lookups <= LOOKUPS_MAX
                ? read(target.value(), path)
                : leaves.computeIfAbsent(path, _ -> read(PathElement.ANY, path));
        return Optional.ofNullable(values.get(target.value()));
    }

    private Map<String, String> read(String target, String leaf) {
        var pattern = RulePattern.parse("/system/targets/target[name=" + target + "]/" + leaf);
        Map<String, String> values = new HashMap<>();
        system.ifPresent(seen -> LeafValues.of(pattern, seen)
                .forEach(found ->
                        values.put(found.path().elements().get(2).keys().getOrDefault("name", ""), found.text())));
        return values;
    }

    /** Whether a target works, whatever its configuration is. Asks no device. */
    public String health(VisibleTarget target) {
        TargetId id = target.view().snapshot().target();
        String sync = leaf("state/sync", id).orElse(UNKNOWN);
        if (sync.equals(Sync.UNREACHABLE.word())) {
            return UNREACHABLE;
        }
        boolean hasFault = Streams.zip(
                        figures(target.model()).counters().stream(), counts(target).stream(), FigureCounter::hasFault)
                .anyMatch(Boolean::booleanValue);
        if (hasFault || isTroubled.test(id)) {
            return DEGRADED;
        }
        if (sync.equals(Sync.NONE.word()) || id.equals(TargetId.SYSTEM)) {
            return NONE;
        }
        return leaf("state/connection", id).filter("connected"::equals).isPresent() ? "healthy" : UNKNOWN;
    }

    /** Returns {@code state/sync}, or one of the two further words of the overview. */
    String sync(TargetId target) {
        String sync = leaf("state/sync", target).orElse(UNKNOWN);
        boolean isPartly = sync.equals(Sync.IN_SYNC.word())
                && leaf("state/partly-in-effect", target).filter("true"::equals).isPresent();
        return isPartly ? "partly-in-effect" : sync;
    }

    ModelFigures figures(LoadedModel model) {
        return figures.computeIfAbsent(model, _ -> ModelFigures.of(model, hints.of(model)));
    }

    List<int[]> counts(VisibleTarget target) {
        return figures(target.model()).counters().stream()
                .map(counter -> counter.count(target, devices))
                .toList();
    }
}
