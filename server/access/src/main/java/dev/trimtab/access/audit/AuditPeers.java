package dev.trimtab.access.audit;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The members of a cluster, as the audit log asks them. Thread-safe. */
public interface AuditPeers {
    /** Searches the log of each other member. */
    List<AuditMerge.Part> search(AuditFilter filter);

    /** The other members; none while this node is in no cluster. */
    List<Peer> others();

    /** The leader, if it is another member. */
    Optional<Peer> leader();

    /** Another member; equal to every other value for the same one. Its methods throw if it does not answer. */
    interface Peer {
        String name();

        /** See {@link AuditOffer#of}. */
        AuditOffer offer(boolean isRecent) throws IOException;

        AuditOffer.Piece read(AuditOffer.Place place) throws IOException;
    }
}
