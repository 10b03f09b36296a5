package dev.trimtab.api.rest.target;

import static dev.trimtab.api.rest.http.Dtos.each;
import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;
import static dev.trimtab.api.rest.http.Dtos.raw;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.contract.targets.ResourceUrlDto;
import dev.trimtab.contract.targets.TargetDto;
import dev.trimtab.contract.targets.TargetListDto;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Set;

/** The targets: {@code /api/v1/targets}. */
public record TargetResource(Configurations configurations, ReadService reads) {
    /** The settings that {@link #dto} has already. */
    private static final Set<String> TOLD = Set.of("name", "model", "version");

    private static final JsonWriter.Options SETTINGS = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    public TargetListDto list(Call<?> call) {
        return new TargetListDto(
                each(
                        configurations.all(call.query(), call.principal()),
                        target -> dto(target.view().snapshot())),
                nullIfEmpty(each(configurations.loading(call.principal()), TargetId::value)));
    }

    /** One target, with its settings and its state where the caller may see them. These are data of the model {@code system}. */
    public JsonNode get(Call<?> call) {
        TargetId target = call.target();
        VisibleTarget seen =
                configurations.find(call.query(), call.principal(), target).orElseThrow(() -> Targets.notFound(target));
        ObjectNode body = dto(seen.view().snapshot())
                .withReported(seen.view().reported().orElse(null))
                .toJson();
        Path entry = TargetOperations.path(target);
        configurations
                .find(call.query(), call.principal(), TargetId.SYSTEM)
                .ifPresent(system -> addSettings(system, entry, body));
        reads.observed(call.principal(), entry).ifPresent(state -> body.set("state", raw(state)));
        return body;
    }

    private static void addSettings(VisibleTarget system, Path entry, ObjectNode json) {
        for (Match match : system.find(entry, Content.CONFIG, false)) {
            var settings = (ObjectNode) Json.read(system.json(match, SETTINGS));
            json.setAll(settings.remove(TOLD));
        }
    }

    /** The URL of a path, whether or not the node exists. */
    public ResourceUrlDto url(Call<?> call) {
        Path named = call.query().path("path");
        VisibleTarget target = configurations.one(call.query(), call.principal(), call.target());
        return new ResourceUrlDto(NodeUrls.OF_MODEL.url(
                target.view().snapshot(), target.resolve(named).path()));
    }

    public static TargetDto dto(TargetSnapshot snapshot) {
        var model = snapshot.model().id();
        var target = new TargetDto(
                snapshot.target().value(),
                model.name(),
                model.version(),
                NodeUrls.OF_MODEL.url(snapshot, Path.ROOT),
                snapshot.revision().value());
        return snapshot.transaction() > 0
                ? target.withTransaction(snapshot.transaction()).withTime(snapshot.time())
                : target;
    }
}
