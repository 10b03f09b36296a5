package dev.trimtab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemberHeapsTest {
    private final ConfigStore store = ConfigStore.inMemory();
    private final AtomicLong smallest = new AtomicLong();

    private MemberHeaps leader(Map<String, OptionalLong> members) {
        return new MemberHeaps(store, () -> members, smallest::set);
    }

    @Test
    void smallestHeapCountsUnderEveryLeaderUntilItsMemberIsRemoved() {
        leader(Map.of("a", OptionalLong.of(2000), "b", OptionalLong.of(1000))).poll();
        assertThat(smallest.getAndSet(0)).isEqualTo(1000);

        MemberHeaps next = leader(Map.of("a", OptionalLong.of(2000), "b", OptionalLong.empty()));
        assertThat(smallest.getAndSet(0)).isEqualTo(1000);
        next.poll();
        assertThat(smallest.get()).isEqualTo(1000);

        leader(Map.of("a", OptionalLong.of(2000))).poll();
        assertThat(smallest.get()).isEqualTo(2000);
    }
}
