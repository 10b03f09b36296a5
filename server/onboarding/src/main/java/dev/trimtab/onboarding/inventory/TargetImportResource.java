package dev.trimtab.onboarding.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.onboarding.DeviceListDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code POST /api/v1/target-imports}: the body is a table of devices, and becomes one transaction. */
public record TargetImportResource(Kernel kernel, ChangeService changes, ChangeCodec codec) {
    private static final int BYTES_MAX = 32 << 20;

    private static final int STAGES_MAX = 3;

    public void post(Call<?> call) {
        Options given = codec.options(call);
        VisibleTarget system = system(call);
        DeviceTable table = table(call, system, false);
        table.requireDevices();
        String comment = call.query().text("name") == null ? "targets from a file" : "add a target";
        Options write = given.orCommented(comment);
        var plan = new TargetImportPlan(table);
        plan.compareWith(system);
        plan.requireModels();
        Answer result = null;
        // The server checks in stages. The rows without faults are tried again, so that one run names all faults.
        for (int stage = 0; result == null && stage < STAGES_MAX; stage++) {
            var request = new Change(
                    call.principal(),
                    new What.Operations(List.of(plan.operation()), Map.of(TargetId.SYSTEM, system.revision())),
                    write);
            try {
                result = changes.make(table.faults().isEmpty() ? request : request.asDryRun());
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Invalid invalid && plan.locate(invalid.violations()))) {
                    requireNoFaults(table);
                    throw e;
                }
            }
        }
        requireNoFaults(table);
        ChangeCodec.send(call.ctx(), plan.summary(codec.created(call.ctx(), Objects.requireNonNull(result), false)));
    }

    public DeviceListDto preview(Call<?> call) {
        VisibleTarget system = system(call);
        DeviceTable table = table(call, system, true);
        var plan = new TargetImportPlan(table);
        plan.compareWith(system);
        return ImportPreview.of(table, plan);
    }

    private VisibleTarget system(Call<?> call) {
        return kernel.reads()
                .find(call.principal(), Action.READ, TargetId.SYSTEM)
                .filter(_ -> kernel.authorizer()
                        .decide(call.principal(), Action.READ, TargetId.SYSTEM)
                        .allows(TargetOperations.list()))
                .orElseThrow(() -> new Failure.Denied(
                                "to add targets, you must be able to read " + TargetOperations.list() + " of system")
                        .asException());
    }

    private DeviceTable table(Call<?> call, VisibleTarget system, boolean isPreview) {
        Query query = call.query();
        var fields = new TargetFields(system.resolve(TargetOperations.list()).schema());
        var options = new ImportOptions(
                settings(query.pairs("defaults"), fields),
                settings(query.pairs("fallbacks"), fields),
                query.truth("map-names", false),
                query.truth("skip-without-address", false),
                query.truth("update", false));
        var inventory = new Inventory(
                kernel.models().all().stream().map(ServedModel::id).toList(),
                leaf -> system.find(leaf, Content.CONFIG, false).stream()
                        .map(match -> match.node().body().toString())
                        .toList());
        return new DeviceTable(sheet(call, fields, isPreview), inventory, options);
    }

    private static DeviceSheet sheet(Call<?> call, TargetFields fields, boolean isPreview) {
        Query query = call.query();
        var sheet = new DeviceSheet(new Headings(fields, columns(query, fields)));
        String name = query.text("name");
        byte[] file = call.file(BYTES_MAX);
        if (name != null) {
            if (file.length > 0
                    || query.text("sheet") != null
                    || !sheet.headings().mapped().isEmpty()) {
                throw Json.malformed("the name of one target excludes a file, a sheet and columns");
            }
            sheet.readOne(name, query.text("address", ""));
        } else if (query.text("address") != null) {
            throw Json.malformed("an address needs the name of its target");
        } else if (isPreview) {
            sheet.readWithAnyHeader(file, query.text("sheet", ""));
        } else {
            sheet.read(file, query.text("sheet", ""));
        }
        return sheet;
    }

    private static void requireNoFaults(DeviceTable table) {
        if (!table.faults().isEmpty()) {
            throw table.faults().refusal(TargetId.SYSTEM, TargetOperations.list());
        }
    }

    private static Map<String, String> columns(Query query, TargetFields fields) {
        Map<String, String> columns = query.pairs("columns");
        columns.values().stream()
                .filter(field -> !field.equals(TargetFields.IGNORE) && !field.equals(TargetFields.TAGS))
                .forEach(field -> requireField(fields, field));
        return columns;
    }

    private static Map<String, JsonNode> settings(Map<String, String> pairs, TargetFields fields) {
        Map<String, JsonNode> defaults = new LinkedHashMap<>();
        pairs.forEach((field, text) -> {
            requireField(fields, field);
            if (field.equals(TargetFields.NAME)) {
                throw Json.malformed("the name can have no default");
            }
            try {
                defaults.put(field, fields.value(field, text));
            } catch (InvalidValueException e) {
                throw Json.malformed("the default of " + field + " is wrong: " + e.message());
            }
        });
        return defaults;
    }

    private static void requireField(TargetFields fields, String field) {
        if (fields.leaf(field).isEmpty()) {
            throw Json.malformed("'" + field + "' is no leaf of a target or its connection, and no label:NAME");
        }
    }
}
