package dev.trimtab.southbound.gnmi;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Encodes the operations of a Set in one device's notation, and decodes the values in its answers. */
record DeviceValues(DevicePaths paths) {
    private static final JsonWriter.Options WITHOUT_MODULES = new JsonWriter.Options(false, false, Content.CONFIG, 0);

    /** @param json RFC 7951 */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    private record Written(Path path, byte[] json) {}

    SetRequest.Builder operations(BackendChange change) {
        SetRequest.Builder request = SetRequest.newBuilder();
        for (Path path : change.deletes()) {
            paths.parts(path, SchemaNode::config).forEach(node -> request.addDelete(paths.encode(node)));
        }
        for (BackendChange.Replacement one : change.replacements()) {
            List<Written> parts = parts(one.path(), one.json(), paths.profile().lacksRoot());
            if (paths.profile().lacks(one.path())) {
                // Nodes that the value lacks must be deleted too, and so must the other entries of a list.
                Set<Path> replaced = parts.stream().map(Written::path).collect(Collectors.toSet());
                paths.parts(one.path(), node -> node.config() && !replaced.contains(node.path()))
                        .forEach(node -> request.addDelete(paths.encode(node)));
            }
            parts.forEach(part -> request.addReplace(update(part)));
        }
        boolean splits = paths.profile().lacksRoot() || paths.profile().splitsRoot();
        for (BackendChange.Update one : change.updates()) {
            parts(one.path(), one.json(), splits).forEach(part -> request.addUpdate(update(part)));
        }
        return request;
    }

    /** Returns the values to send. With {@code splitsRoot}, a value at the root is split into its top nodes and entries. */
    private List<Written> parts(Path path, byte[] json, boolean splitsRoot) {
        if (!splitsRoot || !path.isRoot()) {
            return List.of(new Written(path, json));
        }
        List<Written> parts = new ArrayList<>();
        parse(json).forEachEntry((name, value) -> {
            SchemaNode node = schema(Path.ROOT.child(new PathElement(name)));
            if (node.keys().isEmpty()) {
                parts.add(new Written(node.path(), bytes(value)));
            } else {
                value.forEach(entry -> parts.add(new Written(entry(node, entry), bytes(entry))));
            }
        });
        return parts;
    }

    private static Path entry(SchemaNode list, JsonNode entry) {
        Map<String, String> keys = new HashMap<>();
        for (String key : list.keys()) {
            JsonNode value = entry.has(key) ? entry.path(key) : entry.path(list.module() + ":" + key);
            keys.put(key, value.asText());
        }
        return Path.ROOT.child(new PathElement(PathResolver.pathName(list), keys));
    }

    private Update.Builder update(Written written) {
        if (paths.profile().sendsScalars()
                && paths.schema(written.path())
                        .filter(node -> node.kind() == SchemaNode.Kind.LEAF)
                        .isPresent()) {
            return Update.newBuilder()
                    .setPath(paths.encode(written.path()))
                    .setVal(paths.scalar(schema(written.path()), decode(written).body()));
        }
        boolean isPlain = paths.profile().encoding() == DeviceProfile.Encoding.JSON;
        byte[] json = isPlain ? withoutModules(written) : written.json();
        if (paths.profile().wrapsValues()) {
            SchemaNode node = schema(written.path());
            ObjectNode wrapped = JSON.createObjectNode();
            boolean isEntry = !written.path().elements().getLast().keys().isEmpty();
            wrapped.set(
                    isPlain ? node.name() : node.qualifiedName(),
                    isEntry ? JSON.createArrayNode().add(parse(json)) : parse(json));
            json = bytes(wrapped);
        }
        return Update.newBuilder()
                .setPath(paths.encode(written.path()))
                .setVal(GnmiValues.encode(new Value.Json(json, !isPlain)));
    }

    private byte[] withoutModules(Written written) {
        SchemaNode schema = PathResolver.resolve(model(), written.path()).schema();
        return JsonWriter.write(schema, decode(written), WITHOUT_MODULES, Visibility.ALL);
    }

    private NormalizedNode decode(Written written) {
        LoadedModel model = model();
        Instance at = PathResolver.resolve(model, written.path());
        return TreeEdits.decode(model, at, new String(written.json(), StandardCharsets.UTF_8));
    }

    LoadedModel model() {
        return paths.model().get().orElseThrow(DeviceValues::outdated);
    }

    private SchemaNode schema(Path path) {
        return paths.schema(path).orElseThrow(DeviceValues::outdated);
    }

    private static RuntimeException outdated() {
        return Status.UNAVAILABLE
                .withDescription("the target has got another model, or is removed")
                .asRuntimeException();
    }

    /**
     * Decodes the configuration or state that a device returns.
     *
     * @throws BackendRefusedException for an answer that is not understood: what it says may be somebody's configuration
     */
    List<Reading> readings(List<Notification> notifications, Path asked) throws BackendRefusedException {
        List<Reading> readings = new ArrayList<>();
        for (Notification notification : notifications) {
            for (Update update : notification.getUpdateList()) {
                reading(notification, update, asked).ifPresent(readings::add);
            }
        }
        return readings;
    }

    /** Decodes one update of a notification. Returns empty if the device says with it that it has nothing there. */
    Optional<Reading> reading(Notification notification, Update update, Path asked) throws BackendRefusedException {
        try {
            Path path = paths.decode(notification.getPrefix(), update.getPath(), asked);
            return isNothing(update.getVal()) ? Optional.empty() : Optional.of(reading(path, update));
        } catch (CodecException | UncheckedIOException e) {
            throw new BackendRefusedException("the answer is not understood: " + e.getMessage());
        }
    }

    private boolean isNothing(TypedValue value) {
        return paths.has(DeviceProfile.Habit.ANSWERS_EMPTY)
                && value.hasJsonIetfVal()
                && value.getJsonIetfVal().isEmpty();
    }

    /** A leaf whose value cannot be decoded is named, and does not spoil the others. */
    private Reading reading(Path path, Update update) throws CodecException {
        try {
            return new Reading(path, unwrapped(path, GnmiValues.decode(update.getVal())));
        } catch (CodecException e) {
            if (paths.schema(path).filter(node -> node.children().isEmpty()).isEmpty()) {
                throw e;
            }
            return new Reading(
                    Path.ROOT,
                    new Value.Json(bytes(JSON.createObjectNode()), true),
                    Map.of(path, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Removes what a device has put around a value: an array around a list entry, or the node's name. Devices wrap only their answers in
     * that name, and not their streams.
     */
    private Value unwrapped(Path path, Value value) {
        if (!path.isRoot()
                && !path.elements().getLast().keys().isEmpty()
                && value instanceof Value.Json(byte[] entries, boolean isIetf)
                && entries.length > 0
                && entries[0] == '['
                && parse(entries).size() == 1) {
            return new Value.Json(bytes(parse(entries).get(0)), isIetf);
        }
        if (!paths.profile().wrapsValues()
                || path.isRoot()
                || !(value instanceof Value.Json(byte[] json, boolean ietf))) {
            return value;
        }
        JsonNode outer = parse(json);
        PathElement last = path.elements().getLast();
        if (!outer.isObject()
                || outer.size() != 1
                || !local(outer.fieldNames().next()).equals(local(last.name()))) {
            return value;
        }
        JsonNode inner = outer.elements().next();
        boolean isEntry = !last.keys().isEmpty() && inner.isArray() && inner.size() == 1;
        return new Value.Json(bytes(isEntry ? inner.get(0) : inner), ietf);
    }

    private static String local(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.reader()
                    .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException("a value is no JSON", e);
        }
    }

    private static byte[] bytes(JsonNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
