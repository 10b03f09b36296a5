package dev.trimtab.api.rest.target;

import static dev.trimtab.api.rest.target.TargetColumns.id;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.overview.StatusReader;
import dev.trimtab.contract.targets.ResourceUrlDto;
import dev.trimtab.contract.targets.TargetDto;
import dev.trimtab.contract.targets.TargetListDto;
import dev.trimtab.core.authz.Action;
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
import dev.trimtab.southbound.state.Sync;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The targets: {@code /api/v1/targets}. */
public record TargetResource(Configurations configurations, ReadService reads, FeaturePorts features) {
    /** The settings that {@link #dto} has already. */
    private static final Set<String> TOLD = Set.of("name", "model", "version");

    private static final JsonWriter.Options SETTINGS = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    private static final int LIMIT_MAX = 1000;
    private static final String PARTLY = "partly-in-effect";
    private static final List<String> SYNC =
            Stream.concat(TargetColumns.SYNC.stream(), Stream.of(PARTLY)).toList();

    public JsonNode list(Call<?> call) {
        Query query = call.query();
        long limit = query.number("limit", 1, LIMIT_MAX, Integer.MAX_VALUE);
        String cursor = query.text("cursor", "");
        boolean details = query.truth("details", false);
        boolean counts = query.truth("counts", false);
        var order = new TargetOrder(query.text("sort"));
        var columns = new TargetColumns(configurations.devices().kernel(), features, call.principal());
        Predicate<TargetId> isNamed = named(call, columns);
        Predicate<TargetId> isWanted = isNamed.and(inSync(call));
        NavigableMap<TargetOrder.Place, VisibleTarget> all = new TreeMap<>(order.comparator());
        configurations.all(query, call.principal()).stream()
                .filter(one -> isWanted.test(id(one)))
                .filter(hasHealth(query, columns))
                .forEach(one -> all.put(order.place(one, columns), one));
        var rest = cursor.isEmpty() ? all : all.tailMap(TargetOrder.Place.ofCursor(cursor), false);
        var page = rest.entrySet().stream().limit(limit).toList();
        List<String> loading = configurations.loading(call.principal()).stream()
                .filter(isNamed)
                .map(TargetId::value)
                .toList();
        var list = new TargetListDto(
                List.of(),
                nullIfEmpty(loading),
                limit > LIMIT_MAX ? null : all.size(),
                page.size() < rest.size() ? page.getLast().getKey().cursor() : null);
        ObjectNode json = list.toJson();
        ArrayNode rows = json.putArray("targets");
        for (var entry : page) {
            VisibleTarget one = entry.getValue();
            ObjectNode row =
                    details ? detailed(call, one) : dto(one.view().snapshot()).toJson();
            if (counts) {
                addCounts(row, one, columns);
            }
            rows.add(row);
        }
        return json;
    }

    private static void addCounts(ObjectNode row, VisibleTarget target, TargetColumns columns) {
        row.put("health", columns.health(target));
        columns.portsDown(target).ifPresent(count -> row.put("ports-down", count));
        columns.alarms(id(target)).ifPresent(count -> row.put("alarms", count));
    }

    private Predicate<TargetId> named(Call<?> call, TargetColumns columns) {
        String search = call.query().text("search", "").toLowerCase(Locale.ROOT);
        boolean inAddress = call.query().truth("search-address", false);
        Set<TargetId> selected = call.query()
                .selector()
                .map(selector -> Set.copyOf(reads.select(call.principal(), selector)))
                .orElse(null);
        Predicate<TargetId> isFound = target -> target.value().contains(search)
                || (inAddress
                        && columns.address(target)
                                .filter(address ->
                                        address.toLowerCase(Locale.ROOT).contains(search))
                                .isPresent());
        return isFound.and(target -> selected == null || selected.contains(target));
    }

    private Predicate<TargetId> inSync(Call<?> call) {
        if (call.query().text("sync") == null) {
            return _ -> true;
        }
        List<String> wanted = call.query().words("sync", SYNC);
        return target -> state(call, target)
                .filter(state -> wanted.contains(state.path("sync").asText())
                        || (wanted.contains(PARTLY)
                                && isInSync(state)
                                && state.path(PARTLY).asBoolean()))
                .isPresent();
    }

    private static Predicate<VisibleTarget> hasHealth(Query query, TargetColumns columns) {
        String list = query.text("figure");
        String health = query.text("health");
        if (list == null && health == null) {
            return _ -> true;
        }
        if (health == null) {
            throw Json.malformed("the query parameter 'figure' needs 'health'");
        }
        if (list == null) {
            List<String> wanted = query.words("health", StatusReader.HEALTH);
            return target -> wanted.contains(columns.health(target));
        }
        return columns.hasHealth(list, health);
    }

    /** One target, with its settings and its state where the caller may see them. These are data of the model {@code system}. */
    public JsonNode get(Call<?> call) {
        TargetId target = call.target();
        VisibleTarget seen =
                configurations.find(call.query(), call.principal(), target).orElseThrow(() -> Targets.notFound(target));
        ObjectNode body = detailed(call, seen);
        if (call.query().truth("counts", false)) {
            addCounts(body, seen, new TargetColumns(configurations.devices().kernel(), features, call.principal()));
        }
        return body;
    }

    private ObjectNode detailed(Call<?> call, VisibleTarget seen) {
        ObjectNode body = dto(seen.view().snapshot())
                .withReported(seen.view().reported().orElse(null))
                .toJson();
        Path entry = TargetOperations.path(id(seen));
        configurations
                .find(call.query(), call.principal(), TargetId.SYSTEM)
                .ifPresent(system -> addSettings(system, entry, body));
        state(call, id(seen)).ifPresent(state -> body.set("state", state));
        return body;
    }

    /** The reported state follows a commit with a delay. Meanwhile a backend with an older revision is pending. */
    private Optional<JsonNode> state(Call<?> call, TargetId target) {
        long newest = reads.find(call.principal(), Action.READ, target)
                .map(seen -> seen.revision().value())
                .orElse(0L);
        return reads.observed(call.principal(), TargetOperations.path(target)).map(text -> {
            JsonNode state = Json.read(text.getBytes(StandardCharsets.UTF_8));
            Stream.concat(Stream.of(state), state.path("backend").valueStream())
                    .filter(one -> isInSync(one)
                            && !one.has("observe-only")
                            && one.path("applied-revision").asLong(newest) < newest)
                    .flatMap(behind -> Stream.of(behind, state))
                    .filter(TargetResource::isInSync)
                    .toList()
                    .forEach(one -> ((ObjectNode) one).put("sync", Sync.PENDING.word()));
            return state;
        });
    }

    private static boolean isInSync(JsonNode state) {
        return Sync.of(state.path("sync").asText()) == Sync.IN_SYNC;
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
