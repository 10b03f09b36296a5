package dev.trimtab.cluster;

import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.RaftMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What other members have lately said of themselves. A leader asks all of them, and a follower asks its leader, on the port to which it
 * forwards requests. Used by one thread, which it never blocks.
 */
final class Contacts {
    private static final int SILENT_AFTER_TIMEOUTS = 4;

    private final NodeClient client;
    private final Duration interval;
    private final Map<RaftMember.Peer, Contact> contacts = new HashMap<>();

    private final class Contact {
        private volatile @Nullable NodeStatus status;
        /** The first answer gets twice the time, because it needs a handshake. */
        private volatile long heard = System.nanoTime() + SILENT_AFTER_TIMEOUTS * interval.toNanos();

        private volatile boolean isAsking;
        private long due = System.nanoTime();

        void askIfDue(RaftMember.Peer peer) {
            if (!isAsking && System.nanoTime() - due >= 0) {
                isAsking = true;
                due = System.nanoTime() + interval.toNanos();
                Thread.ofVirtual().name("trimtab-contact").start(() -> ask(peer));
            }
        }

        private void ask(RaftMember.Peer peer) {
            try {
                client.find(NodeAddress.parse(peer.address()))
                        .filter(answer -> answer.name().equals(peer.name()))
                        .ifPresent(answer -> {
                            status = answer;
                            heard = System.nanoTime();
                        });
            } finally {
                isAsking = false;
            }
        }

        boolean isSilent() {
            return System.nanoTime() - heard > SILENT_AFTER_TIMEOUTS * interval.toNanos();
        }
    }

    Contacts(NodeClient client, Duration electionTimeout) {
        this.client = client;
        this.interval = electionTimeout;
    }

    /** Asks those that are due, and returns the recent answers. */
    List<NodeStatus> poll(RaftMember member) {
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
