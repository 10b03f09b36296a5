package dev.trimtab.southbound.gnmi;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.core.vendor.DeviceProfile.ModuleNames;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.TypedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.common.Decimal64;
import org.opendaylight.yangtools.yang.common.Empty;
import org.opendaylight.yangtools.yang.common.QName;

/**
 * Converts paths to and from one device's notation.
 *
 * @param present the profile, which changes when the device turns out to need another
 * @param model the target's present one; empty once the target is removed
 */
record DevicePaths(TargetId target, Supplier<DeviceProfile> present, Supplier<Optional<LoadedModel>> model) {

    DevicePaths(TargetId target, DeviceProfile profile, Supplier<Optional<LoadedModel>> model) {
        this(target, () -> profile, model);
    }

    DeviceProfile profile() {
        return present.get();
    }

    /**
     * Returns the prefix of a request, or empty if the device wants no target name. Some devices take an empty prefix for one with a
     * different origin than the paths.
     */
    Optional<dev.trimtab.proto.gnmi.Path> prefix() {
        String name = Objects.requireNonNullElse(profile().targetName(), target.value());
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(name).build());
    }

    Encoding encoding() {
        return Encoding.valueOf(profile().encoding().name());
    }

    Encoding subscribeEncoding() {
        return Encoding.valueOf(Objects.requireNonNullElse(
                        profile().subscribeEncoding(), profile().encoding())
                .name());
    }

    /** Returns the paths to ask for. If the device cannot address its root, the root is replaced by the wanted top nodes. */
    List<Path> parts(Path path, Predicate<SchemaNode> wanted) {
        return profile().lacks(path)
                ? top().stream().filter(wanted).map(SchemaNode::path).toList()
                : List.of(path);
    }

    /** Whether an empty answer is worth asking again with the origin {@code openconfig}. */
    boolean mayWantOrigin() {
        return profile().origin().isEmpty() && !profile().lacksRoot();
    }

    private List<SchemaNode> top() {
        return model.get().stream()
                .flatMap(loaded -> loaded.root().children().stream())
                .filter(node -> !Annotations.isAt(node.path()))
                .toList();
    }

    /** The node of the model at a path; empty if it has none. */
    Optional<SchemaNode> schema(Path path) {
        return model.get().flatMap(loaded -> loaded.root().descendant(path));
    }

    dev.trimtab.proto.gnmi.Path encode(Path path) {
        return GnmiPaths.encode(
                profile().moduleNames() == ModuleNames.NONE ? path : qualified(path),
                profile().origin());
    }

    private Path qualified(Path path) {
        List<PathElement> elements = new ArrayList<>(path.elements());
        SchemaNode parent = model.get().map(LoadedModel::root).orElse(null);
        for (int i = 0; i < elements.size() && parent != null; i++) {
            SchemaNode node = parent.child(elements.get(i).name());
            if (node != null) {
                PathElement element = elements.get(i);
                boolean isRfc7951 = profile().moduleNames() == ModuleNames.RFC7951;
                boolean hasModule = i == 0 || (isRfc7951 && !node.module().equals(parent.module()));
                elements.set(
                        i,
                        new PathElement(
                                hasModule ? node.qualifiedName() : element.name(),
                                isRfc7951 ? qualifiedKeys(node, element) : element.keys()));
            }
            parent = node;
        }
        return new Path(elements);
    }

    private Map<String, String> qualifiedKeys(SchemaNode list, PathElement element) {
        Map<String, String> keys = new HashMap<>(element.keys());
        keys.replaceAll((name, text) -> {
            SchemaNode key = name.equals(LeafOperations.VALUE_KEY) ? list : list.child(name);
            return key != null && key.type().takes(text) && key.type().parse(text) instanceof QName identity
                    ? text(key, identity)
                    : text;
        });
        return keys;
    }

    /** The text of a leaf's value, in which an identity has its module. Source: RFC 7951 section 6.8. */
    String text(SchemaNode leaf, Object value) {
        return value instanceof QName identity
                ? model.get()
                                .flatMap(loaded -> loaded.schema().findModule(identity.getModule()))
                                .map(module -> module.getName() + ":")
                                .orElse("")
                        + identity.getLocalName()
                : leaf.type().canonical(value);
    }

    /** Encodes one value of a leaf or leaf-list as a scalar. */
    TypedValue scalar(SchemaNode leaf, Object value) {
        boolean isTyped = value instanceof Boolean || (value instanceof Number && !(value instanceof Decimal64));
        return isTyped
                ? GnmiValues.encode(leaf.type().toValue(value))
                : TypedValue.newBuilder()
                        .setStringVal(value instanceof Empty ? "" : text(leaf, value))
                        .build();
    }

    boolean has(DeviceProfile.Habit habit) {
        return profile().has(habit);
    }

    /** Returns the paths that the device can be asked for, in order to read the configuration at some paths. */
    List<Path> readable(List<Path> places) {
        if (has(DeviceProfile.Habit.READS_ROOT) && !places.isEmpty()) {
            return List.of(Path.ROOT);
        }
        return has(DeviceProfile.Habit.FAILS_EMPTY_GETS)
                ? places.stream()
                        .map(place -> place.isRoot()
                                ? place
                                : Path.ROOT.child(place.elements().getFirst().name()))
                        .distinct()
                        .toList()
                : places;
    }

    /**
     * The path in an answer. Devices name origins of their own, and leave out the module of the first element or give it as the origin.
     * Of several top nodes with one name, gNMI means that of OpenConfig.
     *
     * @param asked the root if it is not known
     */
    Path decode(dev.trimtab.proto.gnmi.Path prefix, dev.trimtab.proto.gnmi.Path path, Path asked) {
        Path told = GnmiPaths.decode(plain(prefix), plain(path));
        if (told.isRoot()
                || (!profile().lacksRoot()
                        && schema(Path.of(told.elements().getFirst())).isPresent())) {
            return told;
        }
        List<PathElement> elements = new ArrayList<>(told.elements());
        PathElement first = elements.getFirst();
        Stream.concat(
                        Stream.of(prefix.getOrigin(), path.getOrigin()).map(origin -> origin + ":" + first.name()),
                        asked.elements().stream().limit(1).map(PathElement::name))
                .flatMap(name -> schema(Path.ROOT.child(new PathElement(name))).stream())
                .filter(node -> node.name().equals(first.name()))
                .findFirst()
                .or(() -> model.get().stream()
                        .filter(loaded -> loaded.root().ambiguity(first.name()).isPresent())
                        .flatMap(loaded -> loaded.root().children().stream())
                        .filter(node -> node.name().equals(first.name())
                                && node.module().startsWith("openconfig-"))
                        .findFirst())
                .ifPresent(node -> elements.set(0, new PathElement(PathResolver.pathName(node), first.keys())));
        return new Path(elements);
    }

    private static dev.trimtab.proto.gnmi.Path plain(dev.trimtab.proto.gnmi.Path path) {
        return path.getOrigin().isEmpty() && path.getTarget().isEmpty()
                ? path
                : path.toBuilder().clearOrigin().clearTarget().build();
    }
}
