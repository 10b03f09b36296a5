package dev.trimtab.cluster;

import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.RaftMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What other members have lately said of themselves. A leader asks all of them, and a follower asks its leader, on the port to which it
 * forwards requests. It counts ticks, as {@link StallTimer} does. Used by one thread, which it never blocks.
 */
final class Contacts {
    private final NodeClient client;
    private final long ticksPerUnit;
    private final long silentTicks;
    private final Map<RaftMember.Peer, Contact> contacts = new HashMap<>();
    private final AtomicLong ticks = new AtomicLong();

    private final class Contact {
        private volatile @Nullable NodeStatus status;

        /** The first answer gets twice the time, because it needs a handshake. */
        private volatile long heard = ticks.get() + silentTicks;

        private volatile boolean isAsking;
        private long due;

        void askIfDue(RaftMember.Peer peer) {
            if (!isAsking && ticks.get() >= due) {
                isAsking = true;
                due = ticks.get() + ticksPerUnit;
                Thread.ofVirtual().name("trimtab-contact").start(() -> ask(peer));
            }
        }

        private void ask(RaftMember.Peer peer) {
            try {
                NodeStatus answer = client.send(
                        NodeAddress.parse(peer.address()),
                        new NodeCommand.Describe(),
                        NodeStatus.class,
                        StallTimer.TICK.multipliedBy(silentTicks));
                if (answer.name().equals(peer.name())) {
                    status = answer;
                    heard = ticks.get();
                }
            } catch (ClusterException _) {
                // The member counts as silent if that lasts.
            } finally {
                isAsking = false;
            }
        }

        boolean isSilent() {
            return ticks.get() - heard > silentTicks;
        }
    }

    Contacts(NodeClient client, Duration electionTimeout) {
        this.client = client;
        this.ticksPerUnit = StallTimer.ticksPerUnit(electionTimeout);
        this.silentTicks = StallTimer.CONFIRMED_UNITS * ticksPerUnit;
    }

    /** Counts one tick, asks those that are due, and returns the recent answers. */
    List<NodeStatus> poll(RaftMember member) {
        ticks.incrementAndGet();
        List<RaftMember.Peer> asked = (member.isElected() ? member.peers().stream() : member.leader().stream())
                .filter(peer -> !peer.name().equals(member.name()))
                .toList();
        contacts.keySet().retainAll(asked);
        asked.forEach(peer -> contacts.computeIfAbsent(peer, _ -> new Contact()).askIfDue(peer));
        return contacts.values().stream()
                .filter(contact -> !contact.isSilent())
                .flatMap(contact -> Optional.ofNullable(contact.status).stream())
                .toList();
    }

    boolean isSilent(RaftMember.Peer peer) {
        Contact contact = contacts.get(peer);
        return contact != null && contact.isSilent();
    }
}
