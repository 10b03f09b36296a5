package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** What one check of a source has found. For one thread. */
final class Check extends KeptAlarms {
    /** One source may report so many alarms, so that none can fill the heap. */
    static final int FOUND_MAX = 10_000;

    private static final int OF_EACH_TARGET = 10;

    private final Map<AlarmId, Finding> found = new HashMap<>();
    private final Map<TargetId, Integer> counts = new HashMap<>();

    private final List<Causes.Link> links = new ArrayList<>();
    private final List<Predicate<AlarmId>> keptUntilClosed = new ArrayList<>();
    private final Predicate<AlarmId> isRaised;
    private final Function<AlarmId, Optional<Instant>> closedAt;
    private boolean hasOverflowed;

    Check(Predicate<AlarmId> isRaised) {
        this(isRaised, _ -> Optional.empty());
    }

    Check(Predicate<AlarmId> isRaised, Function<AlarmId, Optional<Instant>> closedAt) {
        this.isRaised = isRaised;
        this.closedAt = closedAt;
    }

    /** Beyond the limit each target still gets a few, so that one cannot hide the faults of all others. */
    @Override
    public void raise(Finding finding) {
        int ofTarget = counts.merge(finding.id().target(), 1, Integer::sum);
        boolean hasRoom = found.size() < FOUND_MAX || (ofTarget <= OF_EACH_TARGET && found.size() < 2 * FOUND_MAX);
        if (hasRoom || isRaised.test(finding.id())) {
            found.put(finding.id(), finding);
        } else {
            hasOverflowed = true;
        }
    }

    @Override
    public void explain(AlarmId cause, AlarmId effects) {
        links.add(new Causes.Link(cause, effects));
    }

    @Override
    public void keepUntilClosed(Predicate<AlarmId> unknown) {
        keptUntilClosed.add(unknown);
    }

    boolean keeps(Alarm alarm) {
        return keeps(alarm.id())
                || (!alarm.isClosed() && keptUntilClosed.stream().anyMatch(unknown -> unknown.test(alarm.id())));
    }

    List<Causes.Link> links() {
        return links;
    }

    @Override
    public boolean isRaised(AlarmId id) {
        return isRaised.test(id);
    }

    @Override
    public Optional<Instant> closedAt(AlarmId id) {
        return closedAt.apply(id);
    }

    Map<AlarmId, Finding> found() {
        return found;
    }

    boolean hasOverflowed() {
        return hasOverflowed;
    }
}
