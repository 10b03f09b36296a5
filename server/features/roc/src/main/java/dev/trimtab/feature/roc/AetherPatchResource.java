package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * {@code PATCH /aether-roc-api}: many objects of several targets in one transaction, in the form that Aether's users know.
 *
 * <p>The body has {@code default-target}, {@code Updates}, {@code Deletes} and {@code Extensions}. A member of Updates and Deletes is
 * called by a top-level node and its model's version, {@code site-2.1.0}; an object goes to the default target, or to the one that
 * its {@code additionalProperties/enterprise-id} names. Deletes come before updates.
 */
public final class AetherPatchResource {
    private static final String UNDEFINED = "undefined";
    private static final Set<String> MEMBERS = Set.of("default-target", "Updates", "Deletes", "Extensions");
    /** Those that say nothing any more are read and left alone. */
    private static final Set<String> EXTENSIONS = Set.of(
            "transaction-strategy-111",
            "change-name-100",
            "model-version-101",
            "model-type-102",
            "transaction-info-110");

    private final Configurations configurations;
    private final ChangeService changes;
    private final ChangeCodec codec;

    public AetherPatchResource(Configurations configurations, ChangeService changes, ChangeCodec codec) {
        this.configurations = configurations;
        this.changes = changes;
        this.codec = codec;
    }

    public void patch(Call<?> call) {
        Principal principal = call.principal();
        JsonNode body = Json.read(call.ctx().bodyAsBytes());
        requireKnown(body, MEMBERS, "the patch");
        JsonNode extensions = body.path("Extensions");
        requireKnown(extensions, EXTENSIONS, "Extensions");
        Options options = options(call, extensions);
        Map<TargetId, ModelId> versions = new HashMap<>();
        Map<TargetId, AetherPatch> patches = patches(call, body, versions);
        List<Operation> operations = patches.values().stream()
                .flatMap(patch -> patch.operations().stream())
                .toList();
        var request = new Change(principal, new What.InVersions(operations, Map.of(), versions), options);
        if (patches.values().stream().anyMatch(patch -> !patch.violations().isEmpty())) {
            failIfInvalid(patches, versions, request);
        }
        try {
            codec.send(call.ctx(), changes.make(request), 200);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Invalid && patches.size() > 1) {
                failIfInvalid(patches, versions, request);
            }
            throw e;
        }
    }

    /** Refuses a patch with the violations of all its targets: those of their identifiers, and those that a dry run of each finds. */
    private void failIfInvalid(Map<TargetId, AetherPatch> patches, Map<TargetId, ModelId> versions, Change request) {
        List<Failure.Invalid> invalid = new ArrayList<>();
        patches.forEach((target, patch) -> {
            List<Violation> violations = new ArrayList<>(patch.violations());
            var alone = new What.InVersions(patch.operations(), Map.of(), Maps.filterKeys(versions, target::equals));
            try {
                var _ = changes.make(new Change(request.principal(), alone, request.options()).asDryRun());
            } catch (FailureException e) {
                if (e.failure() instanceof Failure.Invalid(TargetId other, var found) && other.equals(target)) {
                    violations.addAll(found);
                }
            }
            if (!violations.isEmpty()) {
                invalid.add(new Failure.Invalid(target, violations));
            }
        });
        if (!invalid.isEmpty()) {
            var all = invalid.stream()
                    .flatMap(one -> Problem.violations(one.violations()).stream()
                            .map(violation -> violation.withTarget(one.target().value())))
                    .toList();
            throw new ProblemException(Problems.of(invalid.getFirst()).with("violations", all));
        }
    }

    private static void requireKnown(JsonNode object, Set<String> known, String where) {
        if (!object.isObject() && !object.isMissingNode()) {
            throw Json.malformed(where + " is no JSON object");
        }
        object.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw Json.malformed("'" + name + "' is unknown in " + where + "; known are " + known);
            }
        });
    }

    /** Strategy 1 is synchronous; the change's name is its comment. */
    private Options options(Call<?> call, JsonNode extensions) {
        Options options = codec.options(call)
                .orCommented(extensions.path("change-name-100").asText(""));
        boolean synchronous = extensions.path("transaction-strategy-111").asInt(0) == 1;
        return synchronous && options.patience() == null
                ? options.waiting(codec.settings().waitDefault())
                : options;
    }

    /** @param versions gets the version that the objects of a target are written for, if the target has another one */
    private Map<TargetId, AetherPatch> patches(Call<?> call, JsonNode body, Map<TargetId, ModelId> versions) {
        Map<TargetId, LoadedModel> models = new HashMap<>();
        String fallback = body.path("default-target").asText("");
        Map<TargetId, AetherPatch> patches = new LinkedHashMap<>();
        for (String part : List.of("Deletes", "Updates")) {
            for (Map.Entry<String, JsonNode> element : body.path(part).properties()) {
                JsonNode value = element.getValue();
                for (JsonNode object : value.isArray() ? value : List.of(value)) {
                    TargetId target = target(object, fallback);
                    LoadedModel model =
                            models.computeIfAbsent(target, _ -> model(call, target, element.getKey(), versions));
                    AetherPatch patch = patches.computeIfAbsent(target, _ -> new AetherPatch(target, model.id()));
                    SchemaNode node = element(model, element.getKey());
                    if (part.equals("Deletes")) {
                        patch.delete(node, object);
                    } else {
                        patch.update(node, object);
                    }
                }
            }
        }
        return patches;
    }

    /** The first element for a target says which version all of them are written for. */
    private LoadedModel model(Call<?> call, TargetId target, String element, Map<TargetId, ModelId> versions) {
        VisibleTarget own = configurations.present(call.principal(), target);
        if (!RocFeature.shows(call.ctx(), own.model().id())) {
            throw new Failure.NotFound("the target " + target + " is no enterprise").asException();
        }
        Predicate<ModelId> named = model -> element.endsWith("-" + model.version());
        Optional<VisibleTarget> other = named.test(own.model().id())
                ? Optional.empty()
                : configurations.versions().show(own, named);
        other.ifPresent(shown -> versions.put(target, shown.model().id()));
        return other.orElse(own).model();
    }

    private static TargetId target(JsonNode object, String fallback) {
        String name = AetherPatch.targetOf(object.path(AetherPatch.ADDITIONAL), fallback);
        if (name.isEmpty()) {
            throw Json.malformed("an object has no target: neither default-target nor enterprise-id is given");
        }
        if (name.equals(UNDEFINED)) {
            var violation =
                    new Violation(Path.ROOT, "target", UNDEFINED, "the enterprise-id cannot be 'undefined'", null);
            throw new Failure.Invalid(new TargetId(UNDEFINED), List.of(violation)).asException();
        }
        return ModelRequest.target(name);
    }

    /** {@code site-2.1.0}: a node at the top of the target's model, and the version that the client writes for. */
    private static SchemaNode element(LoadedModel model, String name) {
        int dash = name.lastIndexOf('-');
        SchemaNode node = dash < 0 ? null : model.root().child(name.substring(0, dash));
        if (node == null || !name.substring(dash + 1).equals(model.id().version())) {
            throw Json.malformed("'" + name + "' is no node and version of the target's model " + model.id());
        }
        return node;
    }
}
