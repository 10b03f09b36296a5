package dev.trimtab.southbound.preview;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the devices at which a change of their settings lets the server delete what others have configured. Reads no device. Thread-safe. */
record PolicyEffects(Function<TargetId, List<BackendController>> controllers) {

    /** The effects of a change of the target {@code system}. */
    List<DestructiveEffect> of(TargetSnapshot before, TargetSnapshot after) {
        var catalog = new TargetCatalog(after.served());
        Instance list = PathResolver.resolve(after.model(), TargetCatalog.TARGETS);
        return TreeEdits.edits(
                        list,
                        before.read(list.id()).orElse(null),
                        after.read(list.id()).orElse(null))
                .stream()
                .map(Edit::path)
                .filter(PolicyEffects::isSettingOfBackend)
                .map(path -> new TargetId(
                        Objects.requireNonNull(path.elements().get(2).keys().get("name"))))
                .distinct()
                .flatMap(target -> {
                    Map<String, ConnectionSettings> old = backends(catalog.find(target, before.root()));
                    Map<String, ConnectionSettings> now = backends(catalog.find(target, after.root()));
                    return controllers.apply(target).stream().flatMap(backend -> {
                        ConnectionSettings was = old.get(backend.id().name());
                        ConnectionSettings next = now.get(backend.id().name());
                        return was != null && next != null && !was.isObserved() && backend.isDevice()
                                ? of(backend, ManagementPolicy.of(was), ManagementPolicy.of(next)).stream()
                                : Stream.empty();
                    });
                })
                .toList();
    }

    private static Optional<DestructiveEffect> of(
            BackendController device, ManagementPolicy was, ManagementPolicy next) {
        if (!next.correctsDrift()) {
            return Optional.empty();
        }
        TargetId target = device.id().target();
        String text;
        if (next.isExclusive() && !was.isExclusive()) {
            text =
                    "deletes all that the device has and the configuration lacks. To keep that, first run 'trimtab import "
                            + target + "'. The drift policy report would only show it";
        } else if (surplus(device).anyMatch(node -> next.correctsSurplus(node) && !was.correctsSurplus(node))) {
            text = "deletes what others have added on the device; see 'trimtab drift " + target + "'";
        } else {
            return Optional.empty();
        }
        return Optional.of(
                new DestructiveEffect(target, device.id().name(), "", DestructiveEffect.Kind.DELETE, Path.ROOT, text));
    }

    /** The nodes that only the device had at its last comparison. */
    private static Stream<Path> surplus(BackendController device) {
        return device.findings().flatMap(found -> found.last().drift()).stream()
                .flatMap(drift -> Stream.concat(drift.edits().stream(), drift.additions().stream()))
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path);
    }

    /** Whether a path is such as {@code /system/targets/target/connection/drift}. */
    private static boolean isSettingOfBackend(Path path) {
        return path.elements().size() > 4
                && Set.of("exclusive", "drift", "strict-path")
                        .contains(path.elements().get(4).name());
    }

    private static Map<String, ConnectionSettings> backends(Optional<TargetSettings> target) {
        return target.map(TargetSettings::backends).orElse(Map.of());
    }
}
