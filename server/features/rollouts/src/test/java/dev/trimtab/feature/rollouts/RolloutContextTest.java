package dev.trimtab.feature.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

/** Stored instances and edited workflows have a rollout as one flat object. */
class RolloutContextTest {
    private static JsonNode rewritten(String context) throws JsonProcessingException {
        Rollout rollout = Rollout.of(Rollout.JSON.readTree(context)).orElseThrow();
        return Rollout.JSON.readTree(rollout.context().toString());
    }

    @Test
    void everyMemberIsWrittenAsItWasRead() throws JsonProcessingException {
        String context = """
                {"target": "edge", "deployment": "core", "version": "2.0.0", "from": "1.0.0", "downgrade": true, "kind": "UNDO",
                 "sources": [{"chart": "amf", "version": "3.0.0"}],
                 "waves": [{"name": "canary", "clusters": ["a", "b"]}], "wave": 1, "stage": "catching-up", "resumed": 2, "finished": true,
                 "failed": {"a": "down"}, "skipped": {"b": "HELD"}, "joined": ["c"], "previous": {"d": "0.9.0"},
                 "absent": ["e"], "unready": ["f"],
                 "transaction": 9, "transactions": [5, 7], "lastForward": 7, "undone": [5],
                 "problem": "too many have failed", "note": "not reached: e"}""";

        assertThat(rewritten(context)).isEqualTo(Rollout.JSON.readTree(context));
    }

    @Test
    void contextOfAnEarlierReleaseGetsEmptyLists() throws JsonProcessingException {
        String members = """
                "target": "edge", "deployment": "core", "version": "2.0.0", "from": "1.0.0", "downgrade": false, "sources": [],
                "waves": [], "wave": 0, "stage": "deploying", "resumed": 0, "failed": {}, "skipped": {}, "joined": [], "previous": {}""";
        String added = """
                "absent": [], "unready": [], "transaction": 0, "transactions": [], "lastForward": 0, "undone": [], "finished": false""";

        assertThat(rewritten("{" + members + "}")).isEqualTo(Rollout.JSON.readTree("{" + members + "," + added + "}"));
    }

    @Test
    void contextOfAnotherFormIsNoRollout() throws JsonProcessingException {
        for (String other : new String[] {"{}", "{\"waves\": 3}", "{\"waves\": [], \"failed\": [1]}"}) {
            assertThat(Rollout.of(Rollout.JSON.readTree(other))).isEmpty();
        }
    }
}
