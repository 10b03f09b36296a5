package dev.trimtab.feature.alarms;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.policy.AlarmRights;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmGroup;
import dev.trimtab.feature.alarms.list.AlarmList;
import dev.trimtab.feature.alarms.list.Sources;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /api/v1/alarms}: the raised alarms as people read them, the worst first and grouped by their causes. */
record AlarmResource(Kernel kernel, AlarmList list, Sources sources, Function<String, String> advice) {
    private static final int LISTED_MAX = 1000;
    private static final int BENEATH_MAX = 50;
    private static final int ID_LENGTH = 10;

    void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("target", "limit", "shelved"));
        String target = query.text("target");
        if (target != null && !target.isEmpty() && !target.equals(TargetId.SYSTEM.value())) {
            kernel.reads().read(principal, Action.READ, ModelRequest.target(target));
        }
        var rights = new AlarmRights(kernel.authorizer(), principal);
        List<String> unchecked = sources.unchecked();
        List<AlarmGroup> groups = AlarmGroup.of(list.all().stream()
                .filter(alarm -> alarm.isRaised()
                        && (target == null
                                || target.isEmpty()
                                || alarm.id().target().value().equals(target)))
                .filter(alarm -> rights.mayRead(alarm.id().resource()))
                .toList());
        boolean shelved = query.truth("shelved", false);
        List<AlarmGroup> wanted = groups.stream()
                .filter(group -> (group.top().shelving() != null) == shelved)
                .sorted(Comparator.comparing(group -> group.top().isClosed()))
                .toList();
        ObjectNode body = Json.object()
                .put(
                        "checked",
                        kernel.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString())
                .put("fresh", unchecked.isEmpty())
                .put("total", wanted.size());
        unchecked.forEach(body.putArray("unchecked")::add);
        body.set("counts", counts(groups));
        ArrayNode alarms = body.putArray("alarms");
        wanted.stream()
                .limit(query.number("limit", 0, LISTED_MAX, 200))
                .forEach(group -> alarms.add(json(group, rights)));
        SessionResource.answer(ctx, body);
    }

    /** One by its id, without those beneath it. */
    void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        String id = ctx.pathParam("id");
        var rights = new AlarmRights(kernel.authorizer(), principal);
        Alarm alarm = list.all().stream()
                .filter(one -> one.isRaised()
                        && id.length() == ID_LENGTH
                        && one.id().digest().startsWith(id)
                        && rights.mayRead(one.id().resource()))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("no alarm with this id is raised").asException());
        SessionResource.answer(ctx, json(new AlarmGroup(alarm, List.of()), rights));
    }

    private static ObjectNode counts(List<AlarmGroup> groups) {
        Map<String, Long> counted = groups.stream()
                .map(AlarmGroup::top)
                .collect(Collectors.groupingBy(
                        alarm -> alarm.shelving() != null
                                ? "shelved"
                                : alarm.isClosed()
                                        ? Alarm.CLOSED
                                        : alarm.severity().word(),
                        Collectors.counting()));
        ObjectNode counts = Json.object();
        Stream.concat(
                        List.of(Severity.values()).reversed().stream().map(Severity::word),
                        Stream.of(Alarm.CLOSED, "shelved"))
                .forEach(word -> counts.put(word, counted.getOrDefault(word, 0L)));
        return counts;
    }

    private ObjectNode json(AlarmGroup group, AlarmRights rights) {
        Alarm alarm = group.top();
        AlarmId id = alarm.id();
        ObjectNode json = Json.object()
                .put("id", id.digest().substring(0, ID_LENGTH))
                .put("resource", id.resource().toString())
                .put("target", id.target().value())
                .put("type", id.type())
                .put("qualifier", id.qualifier())
                .put("severity", alarm.severity().word())
                .put("text", alarm.text())
                .put("advice", advice.apply(id.type()))
                .put("link", alarm.page())
                .put("raised", alarm.raised().toString())
                .put("changed", alarm.changed().toString())
                .put("operatorState", alarm.operatorState())
                .put("path", alarm.path().toString())
                .put(
                        "url",
                        NodeUrls.OF_MODEL.url(
                                kernel.targets().require(TargetId.SYSTEM).snapshot(), alarm.path()))
                .put("mayCall", rights.mayCall(id.resource()))
                .put("beneathTotal", group.beneath().size());
        alarm.lastOperatorChange()
                .ifPresent(change -> json.put("operator", change.operator()).put("note", change.text()));
        Optional<Alarm.Shelving> shelving = Optional.ofNullable(alarm.shelving());
        shelving.map(Alarm.Shelving::shelf).filter(name -> !name.isEmpty()).ifPresent(name -> json.put("shelf", name));
        shelving.map(Alarm.Shelving::until).ifPresent(until -> json.put("shelvedUntil", until.toString()));
        ArrayNode beneath = json.putArray("beneath");
        group.beneath().stream()
                .limit(BENEATH_MAX)
                .forEach(effect -> beneath.add(json(new AlarmGroup(effect, List.of()), rights)));
        return json;
    }
}
