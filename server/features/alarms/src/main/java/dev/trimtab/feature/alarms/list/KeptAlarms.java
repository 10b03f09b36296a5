package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The part of a check's findings that says which alarms stay as they are. For one thread. */
public abstract class KeptAlarms implements Findings {
    private final List<Predicate<AlarmId>> kept = new ArrayList<>();
    private final List<Predicate<AlarmId>> keptBriefly = new ArrayList<>();

    @Override
    public final void keep(Predicate<AlarmId> unknown) {
        kept.add(unknown);
    }

    @Override
    public final void keepBriefly(Predicate<AlarmId> unknown) {
        keptBriefly.add(unknown);
    }

    public final boolean keeps(AlarmId id) {
        return kept.stream().anyMatch(unknown -> unknown.test(id));
    }

    public final boolean keepsBriefly(AlarmId id) {
        return keptBriefly.stream().anyMatch(unknown -> unknown.test(id));
    }

    protected final boolean keepsNothing() {
        return kept.isEmpty() && keptBriefly.isEmpty();
    }
}
