package dev.trimtab.cluster;

import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Finds the smallest heap of a cluster. The heaps are stored, so a member that is away counts under every leader. Source: ADR 89. */
public final class MemberHeaps {
    private static final Duration POLL = Duration.ofSeconds(10);

    private final Table<Long> heaps;
    private final Supplier<Map<String, OptionalLong>> members;
    private final LongConsumer smallest;

    /**
     * The smallest heap, read from the store without blocking.
     *
     * @param members as {@link ClusterView#heaps} gives them
     */
    public MemberHeaps(RecordStore store, Supplier<Map<String, OptionalLong>> members, LongConsumer smallest) {
        this.heaps = new Table<>(store, "member-heaps/", Codec.text(Object::toString, Long::valueOf));
        this.members = members;
        this.smallest = smallest;
        tell();
    }

    public Controller controller() {
        return Periodic.onLeader("member-heaps", POLL, this::poll).startingNow();
    }

    void poll() {
        Map<String, OptionalLong> now = members.get();
        now.forEach((member, heap) -> heap.ifPresent(bytes -> heaps.put(member, bytes)));
        heaps.removeIf(row -> !now.containsKey(row.id()));
        tell();
    }

    private void tell() {
        smallest.accept(heaps.rows().stream()
                .map(Table.Row::value)
                .reduce(Runtime.getRuntime().maxMemory(), Math::min));
    }
}
