package dev.trimtab.api.cluster;

/** Why a command to a node did not succeed, in one sentence for the operator. */
public final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isUnreachable;

    /** The node has refused it, or it has failed there. */
    public ClusterException(String message) {
        super(message);
        this.isUnreachable = false;
    }

    ClusterException(String message, boolean isUnreachable, Throwable cause) {
        super(message, cause);
        this.isUnreachable = isUnreachable;
    }

    /** Whether no connection could be made, so that nothing was sent. */
    public boolean isUnreachable() {
        return isUnreachable;
    }
}
