package dev.trimtab.store.raft;

/** A member's store for one set of services. They follow the log, may then lead for one term, and are closed. Thread-safe. */
public final class MemberStore {
    private final RaftMember member;
    private final RatisLog log;
    private final RaftConfigStore store;

    MemberStore(RaftMember member, RatisLog log, RaftConfigStore store) {
        this.member = member;
        this.log = log;
        this.store = store;
    }

    /** Closing it lets the member open the next one. */
    public RaftConfigStore store() {
        return store;
    }

    /** Lets the services write, in a term that {@link RaftMember#termLed} gave. Called once. */
    public void lead(long term) {
        log.lead(term);
    }

    /** Ends their writes, and waits for those that are under way. */
    public void resign() {
        log.close();
    }

    /** Whether the services have to be closed: their term is over, or a snapshot replaces what they read. */
    public boolean isOver() {
        return log.isEnded() || member.isInstallingSnapshot() || (log.term() > 0 && !member.leads(log.term()));
    }

    /** Raises the cluster's version, which every member must know. Fails as a commit does. */
    public void raiseVersion(int version) {
        log.raiseVersion(version);
    }
}
