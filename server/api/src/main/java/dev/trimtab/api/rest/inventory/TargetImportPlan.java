package dev.trimtab.api.rest.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.table.Faults;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.fleet.TargetImportDto;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the devices of a file change in {@code system}. What cannot be stored becomes a fault of the table. */
final class TargetImportPlan {
    private static final JsonWriter.Options WITH_DEFAULTS = new JsonWriter.Options(false, true, Content.CONFIG, 0);
    private static final String OBSERVE_ONLY = "observe-only";
    private static final int PORT_DEFAULT = 9339;
    private static final List<String> MODEL = List.of("model", "version");

    private final DeviceTable table;
    private final TargetFields fields;
    private final Map<String, JsonNode> defaults;
    private final boolean updates;
    private final Map<String, JsonNode> entries = new LinkedHashMap<>();
    /** A target for each address and port. */
    private final Map<String, String> endpoints = new HashMap<>();

    private int added;
    private int updated;

    TargetImportPlan(DeviceTable table, TargetFields fields, Map<String, JsonNode> defaults, boolean updates) {
        this.table = table;
        this.fields = fields;
        this.defaults = defaults;
        this.updates = updates;
    }

    void compareWith(VisibleTarget system) {
        for (Match match : system.find(TargetOperations.list().child("connection"), Content.CONFIG, false)) {
            JsonNode connection = Json.read(system.json(match, WITH_DEFAULTS));
            endpoints.putIfAbsent(
                    endpoint(connection.path(TargetFields.ADDRESS), connection.path("port")),
                    match.instance().path().parent().elements().getLast().keys().getOrDefault(TargetFields.NAME, ""));
        }
        for (DeviceTable.Device device : table.devices) {
            if (defaults.getOrDefault(OBSERVE_ONLY, MissingNode.getInstance()).asBoolean()
                    && !device.values()
                            .getOrDefault(OBSERVE_ONLY, MissingNode.getInstance())
                            .asBoolean(true)) {
                table.fault(
                        device.line(),
                        OBSERVE_ONLY,
                        "it is false, but observe-only is asked for the whole file; leave out one of the two");
            }
            system.find(TargetOperations.path(new TargetId(device.name())), Content.CONFIG, false).stream()
                    .findFirst()
                    .ifPresentOrElse(
                            match -> update(device, Json.read(system.json(match, WITH_DEFAULTS))), () -> add(device));
        }
    }

    Operation operation() {
        byte[] json = Json.bytes(
                entries.isEmpty()
                        ? Json.object()
                        : Json.object().set("target", Json.array().addAll(entries.values())));
        return new Operation.Update(TargetId.SYSTEM, TargetOperations.list().parent(), new Value.Json(json, true));
    }

    private void add(DeviceTable.Device device) {
        for (String field : MODEL) {
            if (!table.headings.containsKey(field) && !defaults.containsKey(field)) {
                throw Faults.unreadable("line " + device.line() + ": " + device.name()
                        + " is a new target; correct the name, or give its " + field + " as a default or in a column");
            }
        }
        Map<String, JsonNode> values = new LinkedHashMap<>(defaults);
        values.putAll(device.values());
        if (!values.containsKey(TargetFields.ADDRESS) && !values.containsKey("adapter")) {
            table.note("No column is an address, so the new targets have no connection.");
        }
        JsonNode address = values.get(TargetFields.ADDRESS);
        if (address != null) {
            String endpoint = endpoint(address, values.getOrDefault("port", MissingNode.getInstance()));
            String other = endpoints.putIfAbsent(endpoint, device.name());
            if (other != null) {
                table.note("line " + device.line() + ": " + device.name() + " is new, but " + other + " has " + endpoint
                        + " too; is it the same device?");
            }
        }
        write(device, values);
        added++;
    }

    private static String endpoint(JsonNode address, JsonNode port) {
        return "the address " + address.asText() + " and the port " + port.asInt(PORT_DEFAULT);
    }

    private void update(DeviceTable.Device device, JsonNode stored) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        device.values().forEach((field, value) -> {
            JsonNode present = fields.read(stored, field);
            if (present.isMissingNode() || !present.asText().equals(value.asText())) {
                String has = device.name() + " has " + (present.isMissingNode() ? "none" : present) + ", and the file "
                        + value;
                if (MODEL.contains(field)) {
                    table.fault(device.line(), field, has + "; a file migrates no target");
                } else if (updates) {
                    values.put(field, value);
                    table.note("line " + device.line() + ": " + field + " is updated: " + has);
                } else {
                    table.fault(device.line(), field, has + "; update takes the file's value");
                }
            }
        });
        boolean connects = !stored.has("connection") && values.containsKey(TargetFields.ADDRESS);
        defaults.forEach((field, value) -> {
            if (connects && fields.isOfConnection(field)) {
                values.putIfAbsent(field, value);
            } else if (!device.values().containsKey(field)
                    && !fields.read(stored, field).asText().equals(value.asText())) {
                table.note("The default of " + field + " is only for new targets; existing ones keep what they have.");
            }
        });
        if (!values.isEmpty()) {
            write(device, values);
            updated++;
        }
    }

    private void write(DeviceTable.Device device, Map<String, JsonNode> values) {
        entries.put(device.name(), fields.entry(values).put(TargetFields.NAME, device.name()));
    }

    /** Turns violations into faults of lines, and leaves those lines out. Returns whether there was one. */
    boolean locate(List<Violation> violations) {
        int before = entries.size();
        Map<String, DeviceTable.Device> byName = Maps.uniqueIndex(table.devices, DeviceTable.Device::name);
        int depth = TargetOperations.list().elements().size();
        for (Violation violation : violations) {
            List<PathElement> path = violation.path().elements();
            DeviceTable.Device device = path.size() < depth
                    ? null
                    : byName.get(path.get(depth - 1).keys().get(TargetFields.NAME));
            if (device != null) {
                table.fault(
                        device.line(),
                        path.size() == depth ? "the target" : path.getLast().name(),
                        violation.message());
                entries.remove(device.name());
            }
        }
        return entries.size() < before;
    }

    TargetImportDto summary(ApiChangeDto change) {
        ObjectNode json = change.toJson()
                .put("added", added)
                .put("updated", updated)
                .put("unchanged", table.devices.size() - added - updated)
                .put("skipped", table.skipped);
        ObjectNode columns = json.putObject("columns");
        table.headings.forEach((field, heading) -> columns.put(heading, field));
        table.ignored.forEach(json.putArray("ignored")::add);
        table.notes.forEach(json.putArray("notes")::add);
        return TargetImportDto.of(json);
    }
}
