package dev.trimtab.feature.alarms.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ProxyAlarmsTest {
    private static final Map<String, String> UP = Map.of("berlin", "");
    private static final Map<String, String> DOWN = Map.of("berlin", "it takes no connections");
    private static final Instant NOW = Instant.EPOCH;

    @Test
    void alarmBehindAProxyWaitsLongerUntilTheProxyIsSteady() {
        ProxyAlarms steady = ProxyAlarms.NONE.next(UP, NOW);
        ProxyAlarms back = steady.next(DOWN, NOW).next(UP, NOW);

        assertThat(delay(ProxyAlarms.NONE)).isEqualTo(ProxyAlarms.SETTLING);
        assertThat(delay(steady)).isEqualTo(ProxyAlarms.NOTICING);
        assertThat(delay(back.next(UP, NOW.plusSeconds(59)))).isEqualTo(ProxyAlarms.SETTLING);
        assertThat(delay(back.next(UP, NOW.plusSeconds(61)))).isEqualTo(ProxyAlarms.NOTICING);
    }

    private static Duration delay(ProxyAlarms proxies) {
        AlarmId id = AlarmType.BACKEND_UNREACHABLE.at(Resource.of(new TargetId("router")));
        var found = new Found(new ArrayList<>());
        proxies.raiseBehind("berlin", new Finding(id, Severity.MAJOR, "any words"), found);
        return found.all().getFirst().delay();
    }

    private record Found(List<Finding> all) implements Findings {
        @Override
        public void raise(Finding finding) {
            all.add(finding);
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {}

        @Override
        public void keep(Predicate<AlarmId> unknown) {}

        @Override
        public void keepBriefly(Predicate<AlarmId> unknown) {}

        @Override
        public boolean isRaised(AlarmId id) {
            return false;
        }
    }
}
