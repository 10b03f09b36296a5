package dev.trimtab.changes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.command.Confirmation;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How and when a change takes effect. {@link Choices} makes one of a request's options, and refuses the mixes that have no case here. */
public sealed interface How {
    /** Whether the whole transaction is undone if a backend refuses it while the request waits. */
    default boolean undoesIfRefused() {
        return false;
    }

    record AtOnce(boolean undoesIfRefused) implements How {}

    /** It is undone unless somebody confirms it in time. */
    record Timed(Confirmation confirmation, boolean undoesIfRefused) implements How {}

    /** It becomes a change request, although its author may be allowed to commit it. */
    record Proposed() implements How {}

    /** It is handed over, ends after its answer, and decides by itself whether it stays. Source: ADR 154 and ADR 235. */
    sealed interface Deferred extends How {
        /** The options of its verification; null if it has not asked for one. */
        @Nullable JsonNode verify();

        /** Returns null if it starts at once. */
        @Nullable Start start();

        /** Stands for everything that was asked, so that a repeated request can be told from another one. It may have secrets. */
        String request();
    }

    /** It is undone if something that worked before the change does not work after it. */
    record Verified(JsonNode verify, @Nullable Start start, String request) implements Deferred {}

    record Scheduled(Start start, String request) implements Deferred {
        @Override
        public @Nullable JsonNode verify() {
            return null;
        }
    }

    /**
     * It goes to its targets wave by wave.
     *
     * @param policy its name; empty for the defaults
     * @param sizes of the waves, such as {@code 1,25%}; empty for those of the policy
     */
    record InWaves(
            String policy,
            String sizes,
            @Nullable JsonNode verify,
            @Nullable Start start,
            String request) implements Deferred {}

    /** A change starts at this time or up to some seconds later, or not at all. */
    record Start(Instant at, long withinSeconds) {
        public static final long WITHIN_SECONDS = 3600;
        public static final long WITHIN_SECONDS_MAX = 7 * 86_400;
    }
}
