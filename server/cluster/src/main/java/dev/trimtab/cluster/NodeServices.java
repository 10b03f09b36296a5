package dev.trimtab.cluster;

import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.store.raft.MemberStore;
import java.util.Optional;

/** The services that a node runs on its member, as the commands need them. Thread-safe. */
public interface NodeServices {
    /** Why they do not start; empty if nothing is wrong. */
    String problem();

    /** Returns a number that changes while they are at work starting or closing. */
    long effort();

    /** The store, while they lead. */
    Optional<MemberStore> leading();

    /** Takes no more requests, lets the writes finish, and runs {@code transfer}. Whoever leads afterwards starts new services. */
    void resign(Runnable transfer);

    /** Runs {@code work} while they are closed. */
    void whileClosed(Runnable work);

    /** Adds to this node's audit log, also while they are closed. Waits while they start or close. */
    void audit(AuditEvent event);
}
