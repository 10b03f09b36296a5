package dev.trimtab.feature.alarms;

import dev.trimtab.access.policy.AlarmRights;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.contract.alarms.AlarmDto;
import dev.trimtab.contract.alarms.AlarmsDto;
import dev.trimtab.contract.alarms.SimilarAlarmsDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmGroup;
import dev.trimtab.feature.alarms.list.AlarmList;
import dev.trimtab.feature.alarms.list.Grouping;
import dev.trimtab.feature.alarms.list.Sources;
import dev.trimtab.feature.alarms.source.BackendAlarms;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /api/v1/alarms}: the raised alarms as people read them, the worst first and grouped by their causes. */
record AlarmResource(
        Kernel kernel,
        AlarmList list,
        Sources sources,
        BackendAlarms backends,
        Backends connected,
        Function<String, String> advice) {
    private static final int LISTED_MAX = 1000;
    private static final int BENEATH_MAX = 50;
    private static final int ID_LENGTH = 10;

    private static final String NO_RIGHTS =
            "You may read no target, so you see no alarms. Ask an administrator for a role.";

    /** So many similar alarms are still listed one by one. */
    private static final int UNGROUPED_MAX = 5;

    AlarmsDto list(Call<?> call) {
        Query query = call.query();
        String target = query.text("target");
        if (target != null && !target.isEmpty() && !target.equals(TargetId.SYSTEM.value())) {
            kernel.reads().read(call.principal(), Action.READ, ModelRequest.target(target));
        }
        Set<TargetId> selected = query.selector()
                .map(selector -> Set.copyOf(kernel.reads().select(call.principal(), selector)))
                .orElse(null);
        var rights = new AlarmRights(kernel.authorizer(), call.principal());
        List<String> unchecked = readsAnyTarget(rights) ? sources.unchecked() : List.of(NO_RIGHTS);
        Predicate<TargetId> isAsked =
                one -> (target == null || target.isEmpty() || one.value().equals(target))
                        && (selected == null || selected.contains(one));
        List<AlarmGroup> groups = AlarmGroup.of(list.all().stream()
                .filter(alarm -> alarm.isRaised() && isAsked.test(alarm.id().target()))
                .filter(alarm -> rights.mayRead(alarm.id().resource()))
                .toList());
        boolean shelved = query.truth("shelved", false);
        List<AlarmGroup> wanted = groups.stream()
                .filter(group -> (group.top().shelving() != null) == shelved)
                .sorted(Comparator.comparing(group -> group.top().isClosed()))
                .toList();
        Map<Grouping.Key, List<AlarmGroup>> similar = similar(wanted, query);
        String opened = query.text("group");
        Set<AlarmId> grouped = similar.entrySet().stream()
                .filter(one -> opened == null || one.getKey().id().equals(opened))
                .flatMap(one -> one.getValue().stream())
                .map(one -> one.top().id())
                .collect(Collectors.toSet());
        List<AlarmGroup> single = wanted.stream()
                .filter(one -> grouped.contains(one.top().id()) == (opened != null))
                .toList();
        long limit = query.number("limit", 0, LISTED_MAX, 200);
        List<AlarmDto> listed = single.stream()
                .skip(query.number("offset", 0, Integer.MAX_VALUE, 0))
                .limit(limit)
                .map(group -> dto(group, rights))
                .toList();
        int notInSync = (int) backends.notInSync().stream()
                .filter(isAsked)
                .filter(one -> rights.mayRead(Resource.of(one)))
                .count();
        Instant checked = kernel.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        return new AlarmsDto(checked, unchecked.isEmpty(), unchecked, counts(groups), single.size(), listed)
                .withWell(unchecked.isEmpty()
                        && notInSync == 0
                        && groups.stream().allMatch(one -> one.top().shelving() != null))
                .withBackendsNotInSync(notInSync)
                .withGroups(similar.entrySet().stream()
                        .limit(limit)
                        .map(one -> dto(one.getKey(), one.getValue(), rights))
                        .toList());
    }

    /** Otherwise an empty list would be no evidence that all is well. */
    private boolean readsAnyTarget(AlarmRights rights) {
        Predicate<TargetId> isReadable = target -> rights.mayRead(Resource.of(target));
        return isReadable.test(TargetId.SYSTEM)
                || kernel.targets().loading().stream().anyMatch(isReadable)
                || kernel.targets().all().stream()
                        .map(view -> view.snapshot().target())
                        .anyMatch(isReadable);
    }

    /** The groups that the query asks for, the worst first. */
    private Map<Grouping.Key, List<AlarmGroup>> similar(List<AlarmGroup> alarms, Query query) {
        String label = query.text("group-by");
        if (label == null && query.text("group") == null) {
            return Map.of();
        }
        if (label == null || !TargetLabels.isName(label)) {
            throw Json.malformed("group-by must be the name of a label, such as region or trimtab/model");
        }
        var labels = new TargetLabels(kernel.targets().require(TargetId.SYSTEM).snapshot());
        Map<Grouping.Key, List<AlarmGroup>> all = alarms.stream()
                .filter(one -> one.top().needsSomebody() && one.beneath().isEmpty())
                .collect(Collectors.groupingBy(
                        one -> new Grouping.Key(
                                one.top().id().type(),
                                labels.of(one.top().id().target()).getOrDefault(label, "")),
                        LinkedHashMap::new,
                        Collectors.toList()));
        all.values().removeIf(some -> some.size() <= UNGROUPED_MAX);
        return all;
    }

    private static SimilarAlarmsDto dto(Grouping.Key key, List<AlarmGroup> alarms, AlarmRights rights) {
        Alarm worst = alarms.getFirst().top();
        return new SimilarAlarmsDto(
                key.id(), key.type(), key.value(), worst.severity().word(), alarms.size(), text(worst, rights));
    }

    private static String text(Alarm alarm, AlarmRights rights) {
        return rights.mayReadText(alarm.id())
                ? alarm.text()
                : "Something is wrong at " + alarm.id().target() + "; " + BackendText.HIDDEN;
    }

    /** Returns one alarm by its id, without the alarms beneath it. */
    AlarmDto get(Call<?> call) {
        String id = call.param("id");
        var rights = new AlarmRights(kernel.authorizer(), call.principal());
        Alarm alarm = list.all().stream()
                .filter(one -> one.isRaised()
                        && id.length() == ID_LENGTH
                        && one.id().digest().startsWith(id)
                        && rights.mayRead(one.id().resource()))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("no alarm with this id is raised").asException());
        return dto(new AlarmGroup(alarm, List.of()), rights);
    }

    private static Map<String, Integer> counts(List<AlarmGroup> groups) {
        Map<String, Long> counted = groups.stream()
                .map(AlarmGroup::top)
                .collect(Collectors.groupingBy(
                        alarm -> alarm.shelving() != null
                                ? "shelved"
                                : alarm.isClosed()
                                        ? Alarm.CLOSED
                                        : alarm.severity().word(),
                        Collectors.counting()));
        Map<String, Integer> counts = new LinkedHashMap<>();
        Stream.concat(
                        List.of(Severity.values()).reversed().stream().map(Severity::word),
                        Stream.of(Alarm.CLOSED, "shelved"))
                .forEach(word -> counts.put(word, counted.getOrDefault(word, 0L).intValue()));
        return counts;
    }

    /** An alarm's own text is for all who may read its target, so it names no other. */
    private String otherTarget(AlarmId id, AlarmRights rights) {
        return Optional.of(id)
                .filter(_ -> id.type().equals(BackendAlarms.EXCHANGED.name()))
                .flatMap(_ -> connected.otherTarget(id.target(), id.qualifier()))
                .filter(other -> rights.mayRead(Resource.of(other)))
                .map(other -> ". The one that answers belongs to " + other)
                .orElse("");
    }

    private AlarmDto dto(AlarmGroup group, AlarmRights rights) {
        Alarm alarm = group.top();
        AlarmId id = alarm.id();
        Optional<Alarm.Shelving> shelving = Optional.ofNullable(alarm.shelving());
        return new AlarmDto(
                id.digest().substring(0, ID_LENGTH),
                id.resource().toString(),
                id.target().value(),
                id.type(),
                id.qualifier(),
                alarm.severity().word(),
                text(alarm, rights) + otherTarget(id, rights),
                advice.apply(id.type()),
                alarm.page(),
                alarm.raised(),
                alarm.changed(),
                alarm.operatorState(),
                alarm.lastOperatorChange().map(change -> change.operator()).orElse(null),
                alarm.lastOperatorChange().map(change -> change.text()).orElse(null),
                shelving.map(Alarm.Shelving::shelf)
                        .filter(name -> !name.isEmpty())
                        .orElse(null),
                shelving.map(Alarm.Shelving::until).orElse(null),
                alarm.path().toString(),
                NodeUrls.OF_MODEL.url(kernel.targets().require(TargetId.SYSTEM).snapshot(), alarm.path()),
                rights.mayCall(id.resource()),
                group.beneath().stream()
                        .limit(BENEATH_MAX)
                        .map(effect -> dto(new AlarmGroup(effect, List.of()), rights))
                        .toList(),
                group.beneath().size());
    }
}
