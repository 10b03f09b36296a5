package dev.trimtab.access.audit;

import dev.trimtab.access.audit.AuditPeers.Peer;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies of the other nodes' audit logs, and of their copies, so that the events outlive every node that has written them. No request waits for
 * it. Thread-safe. See ADR 94.
 */
public final class AuditCopier {
    private static final Logger log = LoggerFactory.getLogger(AuditCopier.class);
    private static final Duration LEADER_EVERY = Duration.ofMillis(500);
    private static final Duration ALL_EVERY = Duration.ofSeconds(10);
    private static final Duration LAST_EVENTS_TIMEOUT = Duration.ofSeconds(30);

    /** So much of a copy's end is fetched again, to see that the file goes on from there. It has the hash of the last line. */
    private static final int OVERLAP_BYTES = 80;

    private final Path audit;
    private final AuditPeers peers;
    private final CopyBounds bounds;

    /** The leader, and former ones whose last events are to come; each with whether all its files were copied once. For one thread. */
    private final Map<Peer, Boolean> followed = new HashMap<>();

    /** Copies nothing until its {@link #controllers} run. */
    public AuditCopier(Path audit, AuditSettings settings, AuditPeers peers, InstantSource clock) {
        this.audit = audit;
        this.peers = peers;
        this.bounds = new CopyBounds(audit, settings, new AgeLimit(clock));
    }

    /** Two, so that a member that does not answer delays no copy of the leader's events. */
    public List<Controller> controllers() {
        return List.of(
                Periodic.onEveryNode("audit-of-leader", LEADER_EVERY, this::copyFromLeader),
                Periodic.onEveryNode("audit-of-members", ALL_EVERY, this::copyFromAll));
    }

    /** The folder of this node's audit log. */
    public Path folder() {
        return audit;
    }

    AuditPeers peers() {
        return peers;
    }

    void copyFromLeader() {
        Optional<Peer> leader = peers.leader();
        leader.ifPresent(peer -> followed.putIfAbsent(peer, false));
        for (Peer peer : List.copyOf(followed.keySet())) {
            boolean isLeader = leader.equals(Optional.of(peer));
            Optional<AuditOffer> copied = copyFrom(peer, isLeader && followed.getOrDefault(peer, false));
            if (copied.filter(offer -> isLeader || offer.leading()).isPresent()) {
                followed.put(peer, true);
            } else {
                followed.remove(peer);
            }
        }
    }

    /**
     * Copies the logs of a member that is about to be removed: nobody asks it afterwards. If it has just led, this waits for its last events.
     * A member that does not answer is skipped.
     */
    public void copyBeforeRemoval(String member) {
        long deadline = System.nanoTime() + LAST_EVENTS_TIMEOUT.toNanos();
        for (Peer peer : peers.others()) {
            while (peer.name().equals(member)
                    && copyFrom(peer, false).filter(AuditOffer::leading).isPresent()
                    && deadline - System.nanoTime() > 0) {
                LockSupport.parkNanos(AuditLog.PAUSE.toNanos());
            }
        }
    }

    /** Returns whether this node has what can be had: each member has answered, or its log was copied before. */
    boolean copyFromAll() {
        try {
            boolean isAll = true;
            for (Peer peer : peers.others()) {
                isAll &= copyFrom(peer, false).isPresent() || hasCopyOf(peer);
            }
            deleteOld();
            return isAll;
        } catch (IOException e) {
            throw new UncheckedIOException("the copies of other nodes' audit logs cannot be read", e);
        }
    }

    private synchronized void deleteOld() throws IOException {
        bounds.deleteOld();
    }

    private boolean hasCopyOf(Peer peer) throws IOException {
        return AuditOffer.copies(audit).stream().anyMatch(copy -> copy.node().equals(peer.name()) && copy.millis() > 0);
    }

    /** The copied range; empty if the member does not answer. A fault of this node's disk is thrown. */
    private Optional<AuditOffer> copyFrom(Peer peer, boolean isRecent) {
        try {
            AuditOffer offer = peer.offer(isRecent);
            String own = onDisk(() -> NodeLog.own(audit).id());
            List<AuditOffer.Log> logs =
                    offer.logs().stream().filter(one -> !one.id().equals(own)).toList();
            Predicate<Path> isWanted = isRecent ? _ -> true : onDisk(() -> bounds.wanted(logs))::contains;
            for (AuditOffer.Log offered : logs) {
                copyLog(peer, offered, offered.equals(offer.logs().getFirst()), isWanted);
            }
            return Optional.of(offer);
        } catch (IOException e) {
            log.atDebug().addKeyValue("member", peer.name()).setCause(e).log("an audit log cannot be copied now");
            return Optional.empty();
        }
    }

    /** @param isOriginal whether it is the member's own log */
    private void copyLog(Peer peer, AuditOffer.Log offered, boolean isOriginal, Predicate<Path> isWanted)
            throws IOException {
        NodeLog copy = NodeLog.copy(audit, offered.id());
        boolean isWhole = true;
        for (AuditOffer.File file : offered.files()) {
            if (isWanted.test(copy.file(file.first())) && !copyFile(peer, offered, file, isOriginal)) {
                isWhole = false;
            }
        }
        NodeLog.Reach reach = isWhole ? offered.reach() : new NodeLog.Reach(offered.node(), 0, 0);
        onDisk(() -> {
            copy.reach(reach);
            return reach;
        });
    }

    /** Returns whether the copy has all that is offered. */
    private boolean copyFile(Peer peer, AuditOffer.Log offered, AuditOffer.File file, boolean isOriginal)
            throws IOException {
        NodeLog copy = NodeLog.copy(audit, offered.id());
        Path path = copy.file(file.first());
        for (long have = path.toFile().length();
                have < file.bytes();
                have = path.toFile().length()) {
            long offset = Math.max(0, have - OVERLAP_BYTES);
            byte[] piece = peer.read(new AuditOffer.Place(offered.id(), file.first(), offset))
                    .bytes();
            if (offset + piece.length <= have) {
                return false; // it has become shorter meanwhile
            }
            if (!onDisk(() -> append(copy, offered.node(), file, offset, piece))) {
                if (!isOriginal) {
                    return false;
                }
                onDisk(() -> setAside(copy, file));
            }
        }
        return true;
    }

    /** False if the piece does not continue the copy. Another thread may have added some of it. */
    private static boolean append(NodeLog copy, String node, AuditOffer.File file, long offset, byte[] piece)
            throws IOException {
        copy.reach(new NodeLog.Reach(node, 0, 0));
        Path path = copy.file(file.first());
        try (var out = new RandomAccessFile(path.toFile(), "rw")) {
            byte[] known = new byte[Math.clamp(out.length() - offset, 0, piece.length)];
            out.seek(offset);
            out.readFully(known);
            if (!Arrays.equals(known, 0, known.length, piece, 0, known.length)) {
                return false;
            }
            if (out.length() < offset || known.length == piece.length) {
                return true;
            }
            out.write(piece, known.length, piece.length - known.length);
        }
        Files.setLastModifiedTime(path, FileTime.fromMillis(file.modified())); // searches and the bounds go by it
        return true;
    }

    /** A power cut has taken the end of the original, or somebody has changed it. What was copied stays, as a log of its own. */
    private Path setAside(NodeLog copy, AuditOffer.File file) throws IOException {
        log.atWarn()
                .addKeyValue("member", copy.reach().node())
                .log("an audit log does not continue its copy; both are kept");
        NodeLog aside = NodeLog.copy(audit, NodeLog.newId());
        aside.reach(new NodeLog.Reach(copy.reach().node(), 0, 0));
        return Files.move(copy.file(file.first()), aside.file(file.first()));
    }

    private interface DiskWork<T> {
        T run() throws IOException;
    }

    private synchronized <T> T onDisk(DiskWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException("the copies of other nodes' audit logs cannot be written", e);
        }
    }
}
