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
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the devices at which a change of their settings lets the server delete what others have configured, or leave a test's value. Reads no device. Thread-safe. */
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
                .flatMap(PolicyEffects::targetAt)
                .distinct()
                .flatMap(target -> {
                    Map<String, ConnectionSettings> old = backends(catalog.find(target, before.root()));
                    Map<String, ConnectionSettings> now = backends(catalog.find(target, after.root()));
                    return controllers.apply(target).stream().flatMap(backend -> {
                        ConnectionSettings was = old.get(backend.id().name());
                        ConnectionSettings next = now.get(backend.id().name());
                        if (was != null && !was.isObserved() && (next == null || next.isObserved())) {
                            return unrestored(backend).stream();
                        }
                        return was != null
                                        && next != null
                                        && !was.isObserved()
                                        && backend.isDevice()
                                        && next.adapter() == null
                                ? of(backend, ManagementPolicy.of(was), ManagementPolicy.of(next)).stream()
                                : Stream.empty();
                    });
                })
                .toList();
    }

    private static Optional<DestructiveEffect> unrestored(BackendController device) {
        String text =
                "leaves the description that an interrupted test has written at a port. Trimtab restores it as soon as the device answers, so wait for that";
        return device.testResults().awaitsRestore()
                ? Optional.of(new DestructiveEffect(
                        device.id().target(), device.id().name(), "", DestructiveEffect.Kind.NO_UNDO, Path.ROOT, text))
                : Optional.empty();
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

    /** The target whose settings an edit at this path changes. */
    private static Stream<TargetId> targetAt(Path path) {
        String name = path.elements().size() > 2 ? path.elements().get(2).keys().get("name") : null;
        return name == null ? Stream.empty() : Stream.of(new TargetId(name));
    }

    private static Map<String, ConnectionSettings> backends(Optional<TargetSettings> target) {
        return target.map(TargetSettings::backends).orElse(Map.of());
    }
}
