package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** A step {@code trimtab.call}: the call of a YANG action, which is made at most once. */
record ActionStep(TargetId target, Path path, JsonNode input) {
    static final String FUNCTION = "trimtab.call";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BEGUN = "begun";

    static ActionStep of(Effect.Call call) {
        JsonNode with = call.arguments();
        return new ActionStep(
                Configurations.target(with.path("target").asText()),
                Configurations.path(with.path("path").asText()),
                with.hasNonNull("input") ? with.path("input") : JSON.createObjectNode());
    }

    /** The memo of a step whose call may have been made, or of one whose call has not. */
    static JsonNode memo(boolean isBegun) {
        return isBegun ? JSON.createObjectNode().put(BEGUN, true) : JSON.createObjectNode();
    }

    /** Refuses a step that was begun before a restart or a change of leader. */
    void requireNew(Effect.Call call) throws ProblemException {
        if (call.memo().has(BEGUN)) {
            throw new ProblemException(Problem.standard(
                    "communication",
                    504,
                    "the server stopped while it called " + this + ", which may have taken effect"));
        }
    }

    /** Refuses a confirmation that may have been given after the backup too. A restore also repeats triggers and schedules. */
    void requireNoReplay(RecordStore store, Instant began) throws ProblemException {
        if (input.propertyStream().noneMatch(leaf -> leaf.getKey().matches("(.*:)?" + ActionCall.CONFIRMATION))) {
            return;
        }
        if (LastRestore.isAfter(store, began)) {
            throw replay("this work began before the restore. Check that, and start a new instance");
        }
        if (LastRestore.of(store)
                .filter(last -> last.acknowledgedBy().isEmpty())
                .isPresent()) {
            throw replay("nobody has acknowledged the restore. See 'trimtab restore-report'");
        }
    }

    private ProblemException replay(String why) {
        return new ProblemException(Problem.standard("runtime", 409, this + " may have been called already: " + why));
    }

    /** Makes the call, and gives the output. */
    JsonNode call(ActionService actions, Principal workflow) {
        try {
            return JSON.readTree(actions.call(workflow, target, path, json(), false));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
    }

    private Value.Json json() {
        return new Value.Json(input.toString().getBytes(StandardCharsets.UTF_8), false);
    }

    @Override
    public String toString() {
        return target + ":" + path;
    }
}
