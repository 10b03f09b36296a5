package dev.trimtab.southbound.hold;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import java.util.List;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.common.QName;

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

        Stream<String> serials(LoadedModel model, SchemaNode node, PresentTree present) {
            return PathResolver.expand(model, node.path().child("component"), present.root()).stream()
                    .filter(component -> values(model, component, kind, present)
                            .anyMatch(value -> value instanceof QName identity
                                    && identity.getLocalName().equalsIgnoreCase("chassis")))
                    .flatMap(chassis -> values(model, chassis, serial, present))
                    .map(value -> value.toString().strip())
                    .filter(number -> !number.isEmpty());
        }

        private static Stream<Object> values(LoadedModel model, Match component, Path leaf, PresentTree present) {
            Path path = component.instance().path();
            for (var element : leaf.elements().subList(1, leaf.elements().size())) {
                path = path.child(element);
            }
            return PathResolver.expand(model, path, present.root()).stream()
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
                                .flatMap(present -> inventory.serials(model, top, present))))
                .distinct()
                .toList();
        reads.requireUnthrottled();
        return numbers;
    }
}
