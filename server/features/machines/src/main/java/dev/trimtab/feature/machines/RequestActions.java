package dev.trimtab.feature.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import java.time.Duration;

/** The actions that people call: {@code install}, and the two that end an installation. */
record RequestActions(Installations installations) implements ActionHandler {
    @Override
    public boolean isDryRun(ActionCall call) {
        return !call.input().has(ActionCall.CONFIRMATION);
    }

    @Override
    public JsonNode call(ActionCall call) {
        return installations.with(call, slot -> {
            requireAllowed(slot);
            Machine machine = slot.machine();
            String confirmation = Confirmation.of(slot);
            ObjectNode output = JsonNodeFactory.instance.objectNode();
            if (isDryRun(call)) {
                return output.put(ActionCall.CONFIRMATION, confirmation);
            }
            if (!confirmation.equals(call.input().path(ActionCall.CONFIRMATION).asText())) {
                throw machine.refusal(
                        "the confirmation is wrong, used or outdated. Call install without it for a new one");
            }
            var request = Installation.requested(
                    slot.now(), minutes(call, "boot-within"), call.principal().subject(), machine.macs());
            slot.put(request, new Installations.Permit(slot.plan().fingerprint(), minutes(call, "ready-within")));
            return output.put("expires", request.deadline().toString());
        });
    }

    private static void requireAllowed(Installations.Slot slot) {
        Machine machine = slot.machine();
        machine.protector().ifPresent(protector -> {
            throw machine.refusal(
                    "it is active, and the " + protector + " is protected. Set its status to offline first");
        });
        // The installer's own reboot would use a second request.
        if (slot.get().filter(Installation::mayBeRunning).isPresent()) {
            throw machine.refusal(
                    "its installer may still be running. If that has failed, call cancel-installation first");
        }
    }

    private static Duration minutes(ActionCall call, String leaf) {
        return Duration.ofMinutes(call.input().path(leaf).asLong());
    }

    JsonNode cancel(ActionCall call) {
        return installations.with(call, slot -> {
            slot.remove();
            return JsonNodeFactory.instance.objectNode();
        });
    }

    JsonNode markReady(ActionCall call) {
        return installations.with(call, slot -> {
            slot.put(Installation.ready(
                    slot.now(),
                    "Marked ready by " + call.principal().subject() + ".",
                    slot.machine().macs()));
            return JsonNodeFactory.instance.objectNode();
        });
    }
}
