package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One cluster of a deployment at one moment.
 *
 * @param own the cluster's entry for the deployment; a missing node if it has none
 * @param wanted the version that the configuration asks for
 * @param hold that lasts, in words; null for none
 * @param state of the deployment on the cluster; a missing node if none is reported
 * @param observed when the cluster last confirmed its state; the epoch if it never has
 * @param message about the cluster as a whole
 */
public record Cluster(
        String name,
        List<String> groups,
        JsonNode own,
        String wanted,
        @Nullable String hold,
        boolean isOnline,
        JsonNode state,
        Instant observed,
        String message) {

    /** Health that was measured against another version says nothing about the wanted one. */
    public String health() {
        if (!isOnline) {
            return "unknown";
        }
        return state.path("wanted-version").asText().equals(wanted)
                ? state.path("health").asText("unknown")
                : "progressing";
    }

    /** Empty if it is not known. */
    public String running() {
        return state.path("running-version").asText();
    }

    /** Why it is not ready, in the backend's words. */
    public String reason() {
        return state.path("message").asText(message);
    }

    Member asMemberOf(String version) {
        Member.Health health = Member.Health.of(health());
        return new Member(
                name,
                wanted.equals(version),
                health == Member.Health.UNKNOWN || running().equals(version),
                hold == null ? null : Member.Hold.FROZEN,
                health,
                health == Member.Health.READY && running().equals(wanted),
                isOnline ? Member.Cause.OTHER : Member.Cause.OFFLINE,
                false,
                reason(),
                observed,
                this);
    }
}
