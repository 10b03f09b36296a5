package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** What somebody can decide about an instance of a workflow; named as it is typed. */
enum WorkflowDecision {
    retry("Does the step again at which an instance has failed.", "retry"),
    skip("Goes on behind the step at which an instance has failed; say why.", "skip"),
    cancel("Ends an instance. What it has changed stays; say why.", "cancel"),
    undo("Ends an instance and undoes what it has changed; say why.", "cancel"),
    approve("Says yes to an instance that asks a group you are in.", "approval"),
    refuse("Says no to an instance that asks a group you are in.", "approval");

    private final String description;
    private final String resource;

    WorkflowDecision(String description, String resource) {
        this.description = description;
        this.resource = resource;
    }

    String description() {
        return description;
    }

    String resource() {
        return resource;
    }

    JsonNode body(String reason) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        return switch (this) {
            case retry -> body;
            case skip -> body.put("reason", reason);
            case cancel, undo -> body.put("reason", reason).put("compensate", this == undo);
            case approve, refuse -> body.put("comment", reason).put("approved", this == approve);
        };
    }
}
