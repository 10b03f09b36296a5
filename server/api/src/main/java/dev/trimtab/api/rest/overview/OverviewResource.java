package dev.trimtab.api.rest.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.fleet.OverviewDto;
import dev.trimtab.contract.fleet.TargetFiguresDto;
import dev.trimtab.contract.fleet.TargetKindDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How all targets are, in an answer whose size does not depend on their number: {@code /api/v1/overview}. */
public record OverviewResource(ReadService reads, Hints hints) {
    private static final int SHOWN_MAX = 8;
    private static final Set<String> QUIET = Set.of("in-sync", "none");

    public OverviewDto get(Call<?> call) {
        Principal principal = call.principal();
        String only = call.query().text("target");
        List<VisibleTarget> targets = only == null
                ? reads.all(principal, Action.READ)
                : List.of(reads.read(principal, Action.READ, ModelRequest.target(only)));
        Map<String, Map<String, String>> entries = entries(principal);
        return new OverviewDto(targets.stream()
                .filter(target -> !target.view().snapshot().target().equals(TargetId.SYSTEM))
                .collect(Collectors.groupingBy(VisibleTarget::model))
                .values()
                .stream()
                .map(same -> kind(same, entries))
                .sorted(Comparator.comparing(
                                (TargetKindDto kind) -> kind.figures().isEmpty())
                        .thenComparing(TargetKindDto::model)
                        .thenComparing(kind -> kind.targets().getFirst().name()))
                .toList());
    }

    /** What the target {@code system} shows this reader of each target, by its name. */
    private Map<String, Map<String, String>> entries(Principal principal) {
        var question =
                new RowQuestion("/system/targets/target", "", "name,description,state/sync,state/partly-in-effect");
        return reads.find(principal, Action.READ, TargetId.SYSTEM).stream()
                .flatMap(system -> question.ask(system).rows().stream())
                .map(RowQuestion.Row::values)
                .collect(Collectors.toMap(values -> values.getOrDefault("name", ""), values -> values));
    }

    /** @param targets of one model, by name */
    private TargetKindDto kind(List<VisibleTarget> targets, Map<String, Map<String, String>> entries) {
        LoadedModel model = targets.getFirst().model();
        Map<String, ObjectNode> ofModel = hints.of(model);
        JsonNode root = ofModel.getOrDefault("/", Json.object());
        List<FigureCounter> counters = root.path("figure")
                .valueStream()
                .map(figure -> new FigureCounter(figure, ofModel))
                .toList();
        List<TargetFiguresDto> all = new ArrayList<>();
        Map<String, Integer> sync = new TreeMap<>();
        for (VisibleTarget target : targets) {
            String name = target.view().snapshot().target().value();
            Map<String, String> entry = entries.getOrDefault(name, Map.of());
            all.add(new TargetFiguresDto(
                            name,
                            sync(entry),
                            counters.stream()
                                    .map(counter -> counter.count(target))
                                    .toList())
                    .withDescription(entry.get("description")));
            sync.merge(sync(entry), 1, Integer::sum);
        }
        List<TargetFiguresDto> shown = all.stream()
                .sorted(Comparator.comparing(target -> QUIET.contains(target.sync())))
                .limit(SHOWN_MAX)
                .sorted(Comparator.comparing(TargetFiguresDto::name))
                .toList();
        return new TargetKindDto(
                        model.id().name(),
                        all.size(),
                        sync,
                        counters.stream().map(FigureCounter::total).toList(),
                        shown)
                .withName(root.path("plural").textValue());
    }

    private static String sync(Map<String, String> entry) {
        String sync = entry.getOrDefault("state/sync", "unknown");
        return sync.equals("in-sync") && "true".equals(entry.get("state/partly-in-effect")) ? "partly-in-effect" : sync;
    }
}
