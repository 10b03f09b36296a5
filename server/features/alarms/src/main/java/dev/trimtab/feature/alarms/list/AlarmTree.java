package dev.trimtab.feature.alarms.list;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.Iterables;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the list as state of {@code system}, where every edge reads it and subscribes to it. */
public record AlarmTree(Targets targets, InstantSource clock) {
    public static final Path ALARMS = Path.parse("/system/alarms");
    static final Path LIST = ALARMS.child("alarm-list");
    static final Path SHELVED = ALARMS.child("shelved-alarms");
    private static final int EDITS_AT_ONCE = 500;

    /** Takes away what this node has shown when it led earlier. */
    void begin(Collection<AlarmType> types) {
        ObjectNode inventory = Json.object();
        ArrayNode list = inventory.putArray("alarm-type");
        types.forEach(type -> list.addObject().put("alarm-type-id", type.name()).put("description", type.advice()));
        report(List.of(
                new Edit.Delete(LIST, "{}"),
                new Edit.Delete(SHELVED, "{}"),
                put(ALARMS.child("alarm-inventory"), inventory)));
        showFresh(false);
    }

    boolean isGone(TargetId target) {
        return targets.findLoaded(target).isEmpty()
                && targets.settings(target).isEmpty()
                && !targets.loading().contains(target);
    }

    void showFresh(boolean isFresh) {
        report(List.of(put(LIST.child("is-fresh"), JsonNodeFactory.instance.booleanNode(isFresh))));
    }

    /** One alarm as it was and as it is; null where it is not in the list. */
    record Difference(@Nullable Alarm before, @Nullable Alarm after) {}

    void show(Collection<Difference> differences, Stream<Alarm> all) {
        for (List<Difference> some : Iterables.partition(differences, EDITS_AT_ONCE)) {
            List<Edit> edits = new ArrayList<>();
            for (Difference one : some) {
                Alarm before = one.before();
                Alarm after = one.after();
                if (before != null && (after == null || !after.path().equals(before.path()))) {
                    edits.add(new Edit.Delete(before.path(), "{}"));
                }
                if (after != null) {
                    edits.add(put(after.path(), json(after)));
                }
            }
            report(edits);
        }
        showCounts(all.filter(alarm -> alarm.shelving() == null).toList());
    }

    private void showCounts(List<Alarm> listed) {
        ObjectNode summary = Json.object();
        ArrayNode list = summary.putArray("alarm-summary");
        for (Severity severity : Severity.values()) {
            List<Alarm> some = listed.stream()
                    .filter(alarm -> alarm.severity() == severity)
                    .toList();
            list.addObject()
                    .put("severity", severity.word())
                    .put("total", some.size())
                    .put("not-cleared", some.stream().filter(Alarm::isRaised).count())
                    .put(
                            "not-cleared-not-closed",
                            some.stream().filter(Alarm::needsSomebody).count());
        }
        report(List.of(
                put(ALARMS.child("summary"), summary),
                put(LIST.child("number-of-alarms"), JsonNodeFactory.instance.numberNode(listed.size())),
                put(
                        LIST.child("last-changed"),
                        TextNode.valueOf(
                                clock.instant().truncatedTo(ChronoUnit.MILLIS).toString()))));
    }

    private static ObjectNode json(Alarm alarm) {
        ObjectNode json = keys(alarm.id())
                .put("time-created", alarm.created().toString())
                .put("is-cleared", !alarm.isRaised())
                .put("last-raised", alarm.raised().toString())
                .put("last-changed", alarm.changed().toString())
                .put("perceived-severity", alarm.severity().word())
                .put("alarm-text", alarm.text())
                .put("link", alarm.page());
        Optional.ofNullable(alarm.parent())
                .ifPresent(parent -> json.putArray("related-alarm").add(keys(parent)));
        alarm.operatorChanges()
                .forEach(change -> json.withArrayProperty("operator-state-change")
                        .addObject()
                        .put("time", change.time().toString())
                        .put("operator", change.operator())
                        .put("state", change.state())
                        .put("text", change.text()));
        Optional<Alarm.Shelving> shelving = Optional.ofNullable(alarm.shelving());
        shelving.map(Alarm.Shelving::shelf)
                .filter(name -> !name.isEmpty())
                .ifPresent(name -> json.put("shelf-name", name));
        shelving.map(Alarm.Shelving::until).ifPresent(until -> json.put("shelved-until", until.toString()));
        return json;
    }

    private static ObjectNode keys(AlarmId id) {
        ObjectNode json = Json.object();
        id.keys().forEach(json::put);
        return json;
    }

    private static Edit put(Path path, JsonNode json) {
        return new Edit.Put(path, json.toString(), null);
    }

    private void report(List<Edit> edits) {
        targets.report(TargetId.SYSTEM, edits, clock.instant());
    }
}
