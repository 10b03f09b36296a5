package dev.trimtab.api.rest.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.TargetId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code POST /api/v1/target-imports}: the body is a table of devices, and becomes one transaction. */
public record TargetImportResource(Kernel kernel, Changes changes) {
    private static final int BYTES_MAX = 32 << 20;

    private static final int STAGES_MAX = 3;

    public void post(Call<?> call) {
        Query query = call.query();
        WriteOptions given = changes.options(call);
        WriteOptions write = given.comment().isEmpty() ? given.commented("targets from a file") : given;
        VisibleTarget system = kernel.reads()
                .find(call.principal(), Action.READ, TargetId.SYSTEM)
                .filter(_ -> kernel.authorizer()
                        .decide(call.principal(), Action.READ, TargetId.SYSTEM)
                        .allows(TargetOperations.list()))
                .orElseThrow(() -> new Failure.Denied("to add targets from a file, you must be able to read "
                                + TargetOperations.list() + " of system")
                        .asException());
        var fields = new TargetFields(system.resolve(TargetOperations.list()).schema());
        var table = new DeviceTable(
                fields,
                new DeviceTable.Options(
                        query.text("sheet", ""),
                        columns(query, fields),
                        query.truth("map-names", false),
                        query.truth("skip-without-address", false)));
        var plan = new TargetImportPlan(table, fields, defaults(query, fields), query.truth("update", false));
        table.read(call.file(BYTES_MAX));
        plan.compareWith(system);
        CommitResult result = null;
        // The server checks in stages. The rows without faults are tried again, so that one run names all faults.
        for (int stage = 0; result == null && stage < STAGES_MAX; stage++) {
            var request = new Changes.Request(
                    call.principal(), List.of(plan.operation()), Map.of(TargetId.SYSTEM, system.revision()), write);
            try {
                result = changes.commit(table.faults().isEmpty() ? request : request.dryRun());
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Invalid invalid && plan.locate(invalid.violations()))) {
                    requireNoFaults(table);
                    throw e;
                }
            }
        }
        requireNoFaults(table);
        Changes.send(call.ctx(), plan.summary(changes.answerOf(call, Objects.requireNonNull(result), write, false)));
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

    private static Map<String, JsonNode> defaults(Query query, TargetFields fields) {
        Map<String, JsonNode> defaults = new LinkedHashMap<>();
        query.pairs("defaults").forEach((field, text) -> {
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
