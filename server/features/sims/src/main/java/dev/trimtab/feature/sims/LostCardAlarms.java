package dev.trimtab.feature.sims;

import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;

/** The lost SIM cards that have service, because {@link LostCardKeeper} cannot suspend them again. */
record LostCardAlarms(LostReports lost) implements AlarmSource {
    private static final AlarmType HAS_SERVICE = new AlarmType(
            "lost-card-has-service",
            "Suspend the card, or remove what is in the way. The server tries again at least every 30 seconds.");
    /** Until then, the suspension may still be on its way. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "lost-cards";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(HAS_SERVICE);
    }

    @Override
    public void check(Findings findings) {
        for (var row : lost.resumed()) {
            LostReports.Resumed card = row.value();
            findings.raise(new Finding(
                            HAS_SERVICE.at(new Resource(new TargetId(card.target()), card.card())),
                            Severity.MAJOR,
                            "An automatic undo has resumed this SIM card, which its owner has reported lost. The server has not been able to suspend it again, and its log says why")
                    .after(PATIENCE));
        }
    }

    @Override
    public boolean isIdle() {
        return lost.resumed().isEmpty();
    }
}
