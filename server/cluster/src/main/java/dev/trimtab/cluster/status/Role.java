package dev.trimtab.cluster.status;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A node's role in its cluster. */
public enum Role {
    /** It belongs to no cluster yet. */
    WAITING,
    /** It catches up, and does not vote yet. */
    JOINING,
    FOLLOWER,
    LEADER,
    REMOVED,
    /** The member does not answer. */
    UNREACHABLE;

    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
