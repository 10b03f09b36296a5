package dev.trimtab.feature.alarms.route;

import com.google.common.collect.Iterables;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmGroup;
import dev.trimtab.feature.alarms.list.Grouping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How things are for one route.
 *
 * @param news what its receiver should know, the worst first
 * @param lasting the same by their ids, and what is not over although it would not be sent now: an alarm that has come beneath another one
 * @param ends why an alarm whose cause lasts is over for the receiver: {@code closed}, {@code shelved}, or {@code withdrawn} from the route
 */
record Situation(List<Notice> news, Map<String, Notice> lasting, Map<String, String> ends) {
    /** One that waits, with all targets that it is about. */
    record Approval(List<String> targets, Notice notice) {}

    /** A route is also told that it has failed itself: retrying that is how it finds out that it works again. */
    static Situation of(Route route, List<Alarm> alarms, List<Approval> approvals, Function<String, String> advice) {
        Function<Alarm, Notice> notice =
                alarm -> Notice.of(alarm, advice.apply(alarm.id().type()));
        Resource itself = route.resource();
        var now = new Situation(new ArrayList<>(), new HashMap<>(), new HashMap<>());
        List<Alarm> about = new ArrayList<>();
        for (Alarm alarm : alarms.stream().filter(Alarm::isRaised).toList()) {
            if (alarm.id().resource().equals(itself)
                    || route.isAbout(alarm.id().target().value())) {
                about.add(alarm);
            } else {
                now.ends.put(notice.apply(alarm).id(), "withdrawn");
            }
        }
        List<Alarm> severe = new ArrayList<>();
        for (AlarmGroup group : AlarmGroup.of(about)) {
            for (Alarm alarm : Iterables.concat(List.of(group.top()), group.beneath())) {
                Notice one = notice.apply(alarm);
                Alarm deciding = alarm.needsSomebody() ? group.top() : alarm;
                if (!deciding.needsSomebody()) {
                    now.ends.put(one.id(), deciding.isClosed() ? "closed" : "shelved");
                    continue;
                }
                now.lasting.put(one.id(), one);
                if (alarm.id().resource().equals(itself) || !route.minSeverity().isAbove(alarm.severity())) {
                    severe.add(alarm);
                }
            }
        }
        List<Alarm> tops = AlarmGroup.of(severe).stream().map(AlarmGroup::top).toList();
        if (route.grouping().label().isEmpty()) {
            tops.stream().map(notice).forEach(now.news::add);
        } else {
            now.group(route.grouping(), alarms, tops, advice);
        }
        for (Approval approval : approvals) {
            if (route.approvals() && approval.targets().stream().allMatch(route::isAbout)) {
                now.news.add(approval.notice());
                now.lasting.put(approval.notice().id(), approval.notice());
            }
        }
        return now;
    }

    /** Tells of the groups of {@code tops}. A group lasts as long as one of its alarms does, and ends as they do. */
    private void group(Grouping grouping, List<Alarm> alarms, List<Alarm> tops, Function<String, String> advice) {
        Function<List<Alarm>, List<Notice>> groups = some -> some.stream()
                .collect(Collectors.groupingBy(
                        one -> Map.entry(one.id().type(), Notice.groupOf(grouping, one)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .entrySet()
                .stream()
                .map(one -> Notice.ofGroup(
                        one.getKey().getValue(),
                        one.getValue(),
                        advice.apply(one.getKey().getKey())))
                .toList();
        List<Alarm> lasts = new ArrayList<>();
        for (Alarm alarm : alarms.stream().sorted(Alarm.WORST_FIRST).toList()) {
            String id = Notice.of(alarm, "").id();
            String end = ends.get(id);
            if (end != null) {
                ends.put(groups.apply(List.of(alarm)).getFirst().id(), end);
            } else if (lasting.containsKey(id)) {
                lasts.add(alarm);
            }
        }
        news.addAll(groups.apply(tops));
        Iterables.concat(groups.apply(lasts), news).forEach(group -> lasting.put(group.id(), group));
    }
}
