package dev.trimtab.feature.gitops.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.document.ConfigFiles;
import dev.trimtab.document.DocumentException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.gitops.files.TargetFolder;
import dev.trimtab.feature.gitops.plan.Exporter;
import dev.trimtab.feature.gitops.plan.Plan;
import dev.trimtab.feature.gitops.plan.Planner;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /api/v1/export} and {@code /api/v1/plans}. */
public final class PlanResource {
    private static final int LISTED_MAX = 100;
    private static final FileText UNSENT = new FileText("", () -> {
        throw new DocumentException(
                1, "it is empty, or the command line is too old to send it; write \"\" for an empty text");
    });

    private final GitOps gitOps;
    private final ReadService reads;
    private final Changes changes;
    private final RestSettings settings;

    public PlanResource(ReadService reads, GitOps gitOps, Changes changes, RestSettings settings) {
        this.gitOps = gitOps;
        this.reads = reads;
        this.changes = changes;
        this.settings = settings;
    }

    public void export(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        JsonNode body = body(
                ctx, Map.of("targets", JsonNode::isArray, "files", JsonNode::isObject, "special", JsonNode::isObject));
        List<TargetId> named = body.path("targets")
                .valueStream()
                .map(name -> target(name.asText()))
                .toList();
        Exporter.Export export = withFaults(() -> gitOps.exporter().export(principal, named, files(body)));
        ObjectNode json = Json.object();
        export.targets().stream().map(TargetId::value).forEach(json.putArray("targets")::add);
        export.masked().stream().map(TargetId::value).forEach(json.putArray("masked")::add);
        export.partial().stream().map(TargetId::value).forEach(json.putArray("partial")::add);
        json.set("skipped", json(export.skipped()));
        export.gone().forEach(json.putArray("gone")::add);
        export.files().forEach(json.putObject("files")::put);
        SessionResource.answer(ctx, json);
    }

    public void plan(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        JsonNode body = body(
                ctx, Map.of("files", JsonNode::isObject, "special", JsonNode::isObject, "prune", JsonNode::isBoolean));
        Planner planner = gitOps.planner();
        Plan plan = plan(principal, body);
        CommitResult dryRun = withFaults(() -> planner.dryRun(principal, plan));
        SortedMap<TargetId, TargetChange> planned = new TreeMap<>(dryRun.targets());
        ObjectNode json = Json.object().put("changed", !planned.isEmpty());
        ArrayNode targets = json.putArray("targets");
        planned.forEach((target, change) -> TransactionJson.change(
                planner.shown(principal, plan, target, change),
                targets.addObject()
                        .put("target", target.value())
                        .put("revision", change.revision().value())));
        Changes.addEffects(dryRun.effects(), json);
        Changes.addObjections(dryRun.objections(), json);
        changes.addPreviews(principal, planned, false, json);
        json.put("keptCount", plan.notes().kept().size())
                .set(
                        "kept",
                        Problem.places(
                                plan.notes().kept().stream().limit(LISTED_MAX).toList()));
        json.set("unseen", Problem.places(plan.notes().unseen()));
        json.put("uncomparedCount", plan.notes().uncompared().size())
                .set(
                        "uncompared",
                        Problem.places(plan.notes().uncompared().stream()
                                .limit(LISTED_MAX)
                                .toList()));
        ObjectNode revisions = json.put("digest", plan.digest()).putObject("revisions");
        plan.revisions().forEach((target, revision) -> revisions.put(target.value(), revision.value()));
        SessionResource.answer(ctx, json);
    }

    private Plan plan(Principal principal, JsonNode body) {
        return withFaults(() -> gitOps.planner()
                .plan(
                        principal,
                        TargetFolder.byTarget(files(body)),
                        body.path("prune").asBoolean()));
    }

    /** The plan is made again from its files. With the same revisions and the same places, it is the same plan. */
    public void apply(Context ctx, Principal principal) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        JsonNode body = body(
                ctx,
                Map.of(
                        "files",
                        JsonNode::isObject,
                        "special",
                        JsonNode::isObject,
                        "prune",
                        JsonNode::isBoolean,
                        "revisions",
                        JsonNode::isObject,
                        "digest",
                        JsonNode::isTextual));
        if (!body.has("digest") || !body.has("revisions")) {
            throw Json.malformed("a plan has 'revisions' and a 'digest'");
        }
        body.path("revisions").forEachEntry((name, revision) -> {
            long present =
                    reads.read(principal, Action.READ, target(name)).revision().value();
            if (present != revision.asLong(-1)) {
                throw stale("target " + name + " is at revision " + present + ", the plan was made for revision "
                        + revision);
            }
        });
        Plan plan = plan(principal, body);
        boolean hasSameRevisions = plan.revisions().entrySet().stream()
                .allMatch(
                        one -> body.path("revisions").path(one.getKey().value()).asLong(-1)
                                == one.getValue().value());
        if (!hasSameRevisions || !plan.digest().equals(body.path("digest").asText())) {
            throw stale("its files lead to other changes by now");
        }
        CommitResult result = withFaults(() -> {
            try {
                return changes.commit(new Changes.Request(principal, plan.operations(), plan.revisions(), options));
            } catch (MistakesException e) {
                throw Planner.refusal(plan, e);
            }
        });
        changes.answerWithTransaction(ctx, principal, result, options);
    }

    private static RuntimeException stale(String reason) {
        return new ProblemException(Problem.of(
                409,
                "stale-plan",
                "The plan is stale",
                "the plan is stale: " + reason + "; nothing was changed, make a new plan"));
    }

    /** Answers with the file and the line of everything that is wrong. */
    static <T> T withFaults(Supplier<T> work) {
        try {
            return work.get();
        } catch (FileException e) {
            throw new ProblemException(
                    Problem.of(422, "invalid-files", "Files are wrong", String.valueOf(e.getMessage()))
                            .with("faults", json(e.faults())));
        }
    }

    private static ArrayNode json(List<FileException.Fault> faults) {
        ArrayNode all = Json.array();
        faults.stream().limit(LISTED_MAX).forEach(fault -> {
            ObjectNode one = all.addObject().put("file", fault.file()).put("reason", fault.reason());
            if (fault.line() > 0) {
                one.put("line", fault.line());
            }
        });
        return all;
    }

    /** Files can be far larger than what {@code Body} takes. */
    private static JsonNode body(Context ctx, Map<String, Predicate<JsonNode>> members) {
        JsonNode body = ctx.bodyAsBytes().length == 0 ? Json.object() : Json.read(ctx.bodyAsBytes());
        if (!body.isObject()) {
            throw Json.malformed("the body must be an object");
        }
        body.forEachEntry((name, value) -> {
            if (!members.getOrDefault(name, _ -> false).test(value)) {
                throw Json.malformed("'" + name + "' is unknown or has the wrong type; the members are "
                        + new TreeSet<>(members.keySet()));
            }
        });
        return body;
    }

    private static Map<String, FileText> files(JsonNode body) {
        Map<String, FileText> files = new HashMap<>();
        body.path("files").forEachEntry((name, text) -> {
            if (!text.isTextual()) {
                throw Json.malformed("each member of 'files' is the text of a file");
            }
            // Earlier clients send an empty text for each file that is neither YAML nor JSON.
            boolean mayBeUnsent =
                    text.asText().isEmpty() && ConfigFiles.isReferable(name) && !name.matches(".*\\.(ya?ml|json)");
            files.put(name, mayBeUnsent ? UNSENT : FileText.of(text.asText()));
        });
        body.path("special")
                .forEachEntry((name, kind) -> files.put(
                        name,
                        FileText.of(Stream.of(ConfigFiles.Special.values())
                                .filter(one ->
                                        one.name().toLowerCase(Locale.ROOT).equals(kind.asText()))
                                .findAny()
                                .orElseThrow(() -> Json.malformed(
                                        "each member of 'special' is link, submodule, other, binary or large")))));
        return files;
    }

    static TargetId target(String name) {
        try {
            return new TargetId(name);
        } catch (IllegalArgumentException _) {
            throw new Failure.NotFound("target " + name + " does not exist").asException();
        }
    }
}
