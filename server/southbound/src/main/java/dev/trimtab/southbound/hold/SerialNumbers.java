package dev.trimtab.southbound.hold;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.observe.DeviceReads;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Reads the serial numbers of a device's chassis, by the names in OpenConfig's platform and in {@code ietf-hardware} (RFC 8348). */
public final class SerialNumbers {
    private static final List<Inventory> INVENTORIES = List.of(
            new Inventory("components", Path.parse("/component/state/type"), Path.parse("/component/state/serial-no")),
            new Inventory("hardware", Path.parse("/component/class"), Path.parse("/component/serial-num")));

    /** A top node with a list of components, and the two leaves below it. */
    private record Inventory(String top, Path kind, Path serial) {
        boolean isAt(SchemaNode node) {
            return node.name().equals(top)
                    && node.descendant(kind).isPresent()
                    && node.descendant(serial).isPresent();
        }

        Stream<String> serials(
                LoadedModel model, SchemaNode node, @Nullable NormalizedNode root, Predicate<Path> isVisible) {
            return PathResolver.expand(model, node.path().child("component"), root).stream()
                    .filter(component -> values(model, component, kind, root, isVisible)
                            .anyMatch(value -> value instanceof QName identity
                                    && identity.getLocalName().equalsIgnoreCase("chassis")))
                    .flatMap(chassis -> values(model, chassis, serial, root, isVisible))
                    .map(value -> value.toString().strip())
                    .filter(number -> !number.isEmpty());
        }

        private static Stream<Object> values(
                LoadedModel model,
                Match component,
                Path leaf,
                @Nullable NormalizedNode root,
                Predicate<Path> isVisible) {
            Path path = component.instance().path();
            for (var element : leaf.elements().subList(1, leaf.elements().size())) {
                path = path.child(element);
            }
            return PathResolver.expand(model, path, root).stream()
                    .filter(found -> isVisible.test(found.instance().path()))
                    .map(found -> found.node().body());
        }
    }

    private SerialNumbers() {}

    /**
     * There is no number if the model has no place for it, or the device does not tell.
     *
     * @throws BackendUnavailableException if the device takes no more calls for now
     */
    public static List<String> of(LoadedModel model, DeviceReads reads) throws BackendUnavailableException {
        List<String> numbers = model.root().children().stream()
                .flatMap(top -> INVENTORIES.stream()
                        .filter(inventory -> inventory.isAt(top))
                        .flatMap(inventory -> reads.optional(() -> reads.withState(model, top)).stream()
                                .flatMap(present -> inventory.serials(model, top, present.root(), _ -> true))))
                .distinct()
                .toList();
        reads.requireUnthrottled();
        return numbers;
    }

    /** Returns the numbers in a target's reported state that its reader sees. It asks no device. */
    public static List<String> reported(VisibleTarget target) {
        LoadedModel model = target.model();
        return model.root().children().stream()
                .flatMap(top -> INVENTORIES.stream()
                        .filter(inventory -> inventory.isAt(top))
                        .flatMap(inventory -> inventory.serials(
                                model,
                                top,
                                target.view().around(target.resolve(top.path()).id(), Content.ALL),
                                target.visibility()::visible)))
                .distinct()
                .toList();
    }
}
