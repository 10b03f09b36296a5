package dev.trimtab.api.rest.model;

import static dev.trimtab.contract.Dtos.each;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Body;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.Member;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.transactions.MigrationDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives targets another version of their model, and migrates their configurations: POST of {@code /api/v1/migrations}.
 *
 * <p>The body is {@code {"version", "targets": [...]}}: one transaction for all of them. With {@code ?dry-run} each target is tried
 * on its own, so that one that cannot be migrated hides nothing of the others; {@code {"version", "model"}} then means every target
 * of the model that has another version.
 */
public record MigrationResource(
        ReadService reads, TransactionService transactions, Models models, ChangeService changes, ChangeCodec codec) {

    private record Wanted(String version, List<TargetId> targets) {}

    public void post(Call<?> call) {
        Principal principal = call.principal();
        Options options = codec.options(call);
        Wanted wanted = wanted(body(call), principal, options.terms().dryRun());
        if (options.terms().dryRun()) {
            call.answer(preview(call, wanted, options));
        } else {
            List<Operation> operations = wanted.targets().stream()
                    .map(target -> TargetOperations.migrate(target, wanted.version()))
                    .toList();
            codec.send(call.ctx(), changes.make(new Change(principal, operations, options)), 200);
        }
    }

    private JsonNode preview(Call<?> call, Wanted wanted, Options options) {
        ArrayNode list = Json.array();
        Map<TargetId, TargetChange> made = new HashMap<>();
        List<DestructiveEffect> effects = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (TargetId target : wanted.targets()) {
            ObjectNode entry = list.addObject().put("target", target.value());
            try {
                ServedModel from = reads.read(call.principal(), Action.READ, target)
                        .view()
                        .snapshot()
                        .served();
                ModelId to = ModelEntryResource.id(from.id().name(), wanted.version());
                addMoves(entry, from, to);
                var operations = List.of(TargetOperations.migrate(target, wanted.version()));
                CommitResult result;
                try {
                    result = changes.make(new Change(call.principal(), operations, options.asDryRun()))
                            .result();
                } catch (MistakesException invalid) {
                    models.findLoaded(to)
                            .ifPresent(next -> warnings.addAll(
                                    transactions.admission().disturbedBy(call.principal(), target, next.model())));
                    throw withAllViolations(invalid);
                }
                warnings.addAll(result.notices().warnings());
                effects.addAll(result.effects());
                TargetChange change = result.targets().get(target);
                if (change != null) {
                    made.put(target, change);
                    entry.setAll(TransactionJson.change(target, change)
                            .withRevision(change.revision().value())
                            .toJson());
                }
            } catch (FailureException e) {
                entry.set("problem", Problems.of(e.failure()).body(call.ctx().path()));
            }
        }
        return new ApiChangeDto(list.findValue("migrated") != null, List.of())
                .withPreviews(codec.previews().of(call.principal(), made, false))
                .withEffects(TransactionJson.effects(effects))
                .withWarnings(Dtos.nullIfEmpty(warnings))
                .toJson()
                .set("targets", list);
    }

    private static FailureException withAllViolations(MistakesException refusal) {
        return refusal.failure() instanceof Failure.Invalid first
                ? new Failure.Invalid(
                                first.target(),
                                refusal.mistakes().stream()
                                        .flatMap(one -> one.failure() instanceof Failure.Invalid invalid
                                                ? invalid.violations().stream()
                                                : Stream.empty())
                                        .toList())
                        .asException()
                : refusal;
    }

    private void addMoves(ObjectNode entry, ServedModel from, ModelId to) {
        transactions
                .moves(from, to)
                .forEach(move -> entry.withArrayProperty("moves")
                        .addObject()
                        .put("from", move.from().toString())
                        .put("to", move.to().toString()));
    }

    private static MigrationDto body(Call<?> call) {
        JsonNode body = Json.read(call.ctx().bodyAsBytes());
        List<String> known = each(TransactionsApi.MIGRATE_TARGETS.members(), Member::name);
        body.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw Json.malformed("the body has a member '" + name + "'; it takes " + known);
            }
        });
        if (!body.path("version").isTextual()) {
            throw Json.malformed("the body needs the text member 'version'");
        }
        return Body.read(call.ctx().bodyAsBytes(), TransactionsApi.MIGRATE_TARGETS);
    }

    private Wanted wanted(MigrationDto body, Principal principal, boolean dryRun) {
        if ((body.targets() == null) == (body.model() == null)) {
            throw Json.malformed("the body names either targets or, for a dry run, their model");
        }
        if (body.targets() != null) {
            return new Wanted(body.version(), named(body.targets(), principal));
        }
        if (!dryRun) {
            throw Json.malformed("all targets of a model are for a dry run; name the targets to migrate");
        }
        return new Wanted(body.version(), others(ModelEntryResource.id(body.modelOr(""), body.version()), principal));
    }

    private List<TargetId> named(List<String> names, Principal principal) {
        List<TargetId> targets = new ArrayList<>();
        for (String name : names) {
            TargetId target = ModelRequest.target(name);
            reads.read(principal, Action.READ, target); // what is not there, or hidden, is not found
            targets.add(target);
        }
        if (targets.isEmpty()) {
            throw Json.malformed("the body's member 'targets' is a list of names, one at least");
        }
        return targets;
    }

    private List<TargetId> others(ModelId model, Principal principal) {
        return reads.every(principal).stream()
                .map(visible -> visible.view().snapshot())
                .filter(target -> target.model().id().name().equals(model.name()))
                .filter(target -> !target.model().id().equals(model))
                .map(target -> target.target())
                .toList();
    }
}
