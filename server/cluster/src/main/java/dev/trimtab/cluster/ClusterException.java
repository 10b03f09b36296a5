package dev.trimtab.cluster;

import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;

/** Why a command to a node did not succeed, in one sentence for the operator. */
public final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isUnreachable;
    private final boolean mayHaveRun;

    /** The node has refused it, or it has failed there. */
    public ClusterException(String message) {
        super(message);
        this.isUnreachable = false;
        this.mayHaveRun = false;
    }

    ClusterException(String message, boolean isUnreachable, boolean mayHaveRun, Throwable cause) {
        super(message, cause);
        this.isUnreachable = isUnreachable;
        this.mayHaveRun = mayHaveRun;
    }

    /** Whether a command that changes something was sent, and has no answer. */
    boolean mayHaveRun() {
        return mayHaveRun;
    }

    /** Whether the node may be there, and only slow. */
    boolean isTimeout() {
        return getCause() instanceof HttpTimeoutException || getCause() instanceof TimeoutException;
    }

    /** Whether no connection could be made, so that nothing was sent. */
    public boolean isUnreachable() {
        return isUnreachable;
    }
}
