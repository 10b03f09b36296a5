package dev.trimtab.feature.alarms.list;

import com.google.common.collect.Maps;
import dev.trimtab.core.port.alarm.AlarmId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An alarm with those that it causes, the worst first. */
public record AlarmGroup(Alarm top, List<Alarm> beneath) {
    private static final int DEPTH_MAX = 4;

    /** Groups some raised alarms. One whose cause is not among them is at the top. */
    public static List<AlarmGroup> of(List<Alarm> alarms) {
        Map<AlarmId, Alarm> byId = Maps.uniqueIndex(alarms, Alarm::id);
        Map<AlarmId, List<Alarm>> beneath = new HashMap<>();
        List<Alarm> tops = new ArrayList<>();
        for (Alarm alarm : alarms.stream().sorted(Alarm.WORST_FIRST).toList()) {
            AlarmId top = top(alarm, byId).id();
            (top.equals(alarm.id()) ? tops : beneath.computeIfAbsent(top, _ -> new ArrayList<>())).add(alarm);
        }
        return tops.stream()
                .map(top -> new AlarmGroup(top, beneath.getOrDefault(top.id(), List.of())))
                .toList();
    }

    /** Alarms that name each other as their causes are all at the top. */
    private static Alarm top(Alarm alarm, Map<AlarmId, Alarm> byId) {
        Alarm top = alarm;
        for (int i = 0; i < DEPTH_MAX; i++) {
            Alarm parent = top.parent() == null ? null : byId.get(top.parent());
            if (parent == null) {
                return top;
            }
            top = parent;
        }
        return alarm;
    }
}
