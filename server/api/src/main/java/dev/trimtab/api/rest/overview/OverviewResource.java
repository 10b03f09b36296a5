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
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.NaturalOrder;
import dev.trimtab.southbound.state.Sync;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How all targets are, in an answer whose size does not depend on their number: {@code /api/v1/overview}. */
public record OverviewResource(ReadService reads, Hints hints) {
    private static final int SHOWN_MAX = 8;
    private static final Set<String> QUIET = Set.of(Sync.IN_SYNC.word(), Sync.NONE.word());

    public OverviewDto get(Call<?> call) {
        Principal principal = call.principal();
        String only = call.query().text("target");
        List<VisibleTarget> targets = only == null
                ? reads.all(principal, Action.READ)
                : List.of(reads.read(principal, Action.READ, ModelRequest.target(only)));
        Optional<VisibleTarget> system = reads.find(principal, Action.READ, TargetId.SYSTEM);
        Map<String, String> syncs = syncs(system, only == null ? PathElement.ANY : only);
        return new OverviewDto(targets.stream()
                .filter(target -> !target.view().snapshot().target().equals(TargetId.SYSTEM))
                .collect(Collectors.groupingBy(VisibleTarget::model))
                .values()
                .stream()
                .map(same -> kind(same, syncs, system))
                .sorted(Comparator.comparing(
                                (TargetKindDto kind) -> kind.figures().isEmpty())
                        .thenComparing(TargetKindDto::model)
                        .thenComparing(kind -> kind.targets().getFirst().name()))
                .toList());
    }

    /** The {@code sync} of the API for each target whose state the reader sees. */
    private static Map<String, String> syncs(Optional<VisibleTarget> system, String target) {
        Map<String, String> syncs = leaf(system, target, "state/sync");
        leaf(system, target, "state/partly-in-effect").forEach((name, isPartly) -> {
            if (isPartly.equals("true")) {
                syncs.replace(name, Sync.IN_SYNC.word(), "partly-in-effect");
            }
        });
        return syncs;
    }

    /** A leaf of the entry of a target, or of all, by their names. */
    public static Map<String, String> leaf(Optional<VisibleTarget> system, String target, String leaf) {
        var pattern = RulePattern.parse("/system/targets/target[name=" + target + "]/" + leaf);
        Map<String, String> values = new HashMap<>();
        system.ifPresent(seen -> LeafValues.of(pattern, seen)
                .forEach(found ->
                        values.put(found.path().elements().get(2).keys().getOrDefault("name", ""), found.text())));
        return values;
    }

    /** @param targets of one model, by name */
    private TargetKindDto kind(List<VisibleTarget> targets, Map<String, String> syncs, Optional<VisibleTarget> system) {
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
            String state = syncs.getOrDefault(name, "unknown");
            all.add(new TargetFiguresDto(
                    name,
                    state,
                    counters.stream().map(counter -> counter.count(target)).toList()));
            sync.merge(state, 1, Integer::sum);
        }
        List<TargetFiguresDto> shown = all.stream()
                .sorted(Comparator.comparing(target -> QUIET.contains(target.sync())))
                .limit(SHOWN_MAX)
                .sorted(Comparator.comparing(TargetFiguresDto::name, NaturalOrder::compare))
                .map(target -> target.withDescription(
                        leaf(system, target.name(), "description").get(target.name())))
                .toList();
        return new TargetKindDto(
                        model.id().name(),
                        all.size(),
                        sync,
                        counters.stream().map(FigureCounter::total).toList(),
                        shown)
                .withVersion(model.id().version())
                .withName(root.path("plural").textValue());
    }
}
