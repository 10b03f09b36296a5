package dev.trimtab.feature.gitops.rest;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfZero;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.common.ApiPlaceDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.gitops.ExportDto;
import dev.trimtab.contract.gitops.ExportPartDto;
import dev.trimtab.contract.gitops.ExportPartsDto;
import dev.trimtab.contract.gitops.ExportPartsRequestDto;
import dev.trimtab.contract.gitops.ExportRequestDto;
import dev.trimtab.contract.gitops.PlanDto;
import dev.trimtab.contract.gitops.PlanRequestDto;
import dev.trimtab.contract.gitops.PlanToApplyDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.documents.ConfigFiles;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.gitops.files.TargetFolder;
import dev.trimtab.feature.gitops.plan.Exporter;
import dev.trimtab.feature.gitops.plan.Planner;
import dev.trimtab.feature.gitops.plan.SyncPlan;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /api/v1/export} and {@code /api/v1/plans}. */
public record PlanResource(ReadService reads, GitOps gitOps, ChangeService changes, ChangeCodec codec) {
    private static final int LISTED_MAX = 100;

    public ExportDto export(Call<ExportRequestDto> call) {
        ExportRequestDto body = call.largeBody();
        List<TargetId> named = each(body.targetsOrEmpty(), PlanResource::target);
        Exporter.Export export = withFaults(() ->
                gitOps.exporter().export(call.principal(), named, files(body.filesOrEmpty(), body.specialOrEmpty())));
        return new ExportDto(
                List.copyOf(export.gone()),
                each(export.targets(), TargetId::value),
                each(export.masked(), TargetId::value),
                each(export.partial(), TargetId::value),
                json(export.skipped()),
                export.files());
    }

    public ExportPartsDto exportParts(Call<ExportPartsRequestDto> call) {
        List<TargetId> named = each(call.largeBody().targetsOrEmpty(), PlanResource::target);
        return new ExportPartsDto(each(
                gitOps.exporter().parts(call.principal(), named),
                part -> new ExportPartDto(each(part, TargetId::value))));
    }

    public PlanDto plan(Call<PlanRequestDto> call) {
        Principal principal = call.principal();
        Planner planner = gitOps.planner();
        PlanRequestDto body = call.largeBody();
        SyncPlan plan = plan(principal, body);
        CommitResult dryRun = withFaults(() -> planner.dryRun(principal, plan, lineages(plan, body.revertOr(false))));
        SortedMap<TargetId, TargetChange> planned = new TreeMap<>(dryRun.targets());
        List<ApiTargetChangeDto> targets = new ArrayList<>();
        planned.forEach((target, change) ->
                targets.add(TransactionJson.change(target, planner.shown(principal, plan, target, change))
                        .withRevision(change.revision().value())));
        Map<String, Long> revisions = new LinkedHashMap<>();
        plan.revisions().forEach((target, revision) -> revisions.put(target.value(), revision.value()));
        var notes = plan.notes();
        return new PlanDto(
                        !planned.isEmpty(),
                        targets,
                        notes.kept().size(),
                        listed(notes.kept()),
                        plan.digest(),
                        revisions)
                .withUnseen(Problem.places(notes.unseen()))
                .withUncomparedCount((long) notes.uncompared().size())
                .withUncompared(listed(notes.uncompared()))
                .withEffects(TransactionJson.effects(dryRun.effects()))
                .withWarnings(Dtos.nullIfEmpty(dryRun.notices().warnings()))
                .withNotInEffect(TransactionJson.notInEffect(dryRun.notices()))
                .withObjections(TransactionJson.objections(dryRun.objections()))
                .withPreviews(codec.previews().of(principal, planned, dryRun.isUndo()));
    }

    private static List<ApiPlaceDto> listed(List<Failure.FailedPrecondition.Place> places) {
        return Problem.places(places.stream().limit(LISTED_MAX).toList());
    }

    private SyncPlan plan(Principal principal, PlanRequestDto body) {
        return withFaults(() -> gitOps.planner()
                .plan(
                        principal,
                        TargetFolder.byTarget(files(body.files(), body.specialOrEmpty())),
                        body.pruneOr(false)));
    }

    /** The plan is made again from its files. With the same revisions and the same places, it is the same plan. */
    public void apply(Call<PlanToApplyDto> call) {
        Principal principal = call.principal();
        Options options = codec.options(call);
        PlanToApplyDto body = call.largeBody();
        body.revisions().forEach((name, revision) -> {
            long present =
                    reads.read(principal, Action.READ, target(name)).revision().value();
            if (present != revision) {
                throw stale("target " + name + " is at revision " + present + ", the plan was made for revision "
                        + revision);
            }
        });
        SyncPlan plan = plan(principal, new PlanRequestDto(body.files(), body.special(), body.prune(), body.revert()));
        boolean hasSameRevisions = plan.revisions().entrySet().stream()
                .allMatch(one -> body.revisions().getOrDefault(one.getKey().value(), -1L)
                        == one.getValue().value());
        if (!hasSameRevisions || !plan.digest().equals(body.digest())) {
            throw stale("its files lead to other changes by now");
        }
        var what = new What.Operations(plan.operations(), plan.revisions(), lineages(plan, body.revertOr(false)), null);
        Answer answer = withFaults(() -> {
            try {
                return changes.make(new Change(principal, what, options));
            } catch (MistakesException e) {
                throw Planner.refusal(plan, e);
            }
        });
        codec.sendCreated(call.ctx(), answer);
    }

    private static Map<TargetId, Lineage> lineages(SyncPlan plan, boolean isRevert) {
        return isRevert ? Maps.toMap(plan.revisions().keySet(), _ -> Lineage.UNDO) : Map.of();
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

    private static List<JsonNode> json(List<FileException.Fault> faults) {
        return faults.stream()
                .limit(LISTED_MAX)
                .<JsonNode>map(
                        one -> Wire.object("file", one.file(), "reason", one.reason(), "line", nullIfZero(one.line())))
                .toList();
    }

    private static Map<String, FileText> files(Map<String, String> texts, Map<String, String> special) {
        Map<String, FileText> files = new HashMap<>();
        texts.forEach((name, text) -> files.put(name, FileText.of(text)));
        special.forEach((name, kind) -> files.put(
                name,
                FileText.of(Stream.of(ConfigFiles.Special.values())
                        .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(kind))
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
