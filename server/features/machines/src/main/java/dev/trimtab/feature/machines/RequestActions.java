package dev.trimtab.feature.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.provisioning.configrepo.InstallPlan;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.feature.machines.Installation.Phase;
import java.time.Duration;

/** The actions that people call: {@code install}, and the two that end an installation. */
record RequestActions(Installations installations) implements ActionHandler {
    @Override
    public boolean isDryRun(ActionCall call) {
        return !call.input().path("erase-disk").asBoolean();
    }

    @Override
    public JsonNode call(ActionCall call) {
        return installations.with(call, slot -> {
            requireAllowed(slot);
            Machine machine = slot.machine();
            InstallPlan plan = machine.plan();
            ObjectNode output = JsonNodeFactory.instance
                    .objectNode()
                    .put("requested", !isDryRun(call))
                    .put("effect", effect(machine, plan));
            if (isDryRun(call)) {
                return output;
            }
            var request = Installation.requested(
                    slot.now(), minutes(call, "boot-within"), call.principal().subject(), machine.macs());
            slot.put(request, new Installations.Permit(plan.fingerprint(), minutes(call, "ready-within")));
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
        if (slot.get().filter(one -> one.phase() == Phase.INSTALLING).isPresent()) {
            throw machine.refusal(
                    "its installer may still be running. If that has failed, call cancel-installation first");
        }
    }

    private static String effect(Machine machine, InstallPlan plan) {
        String disk = machine.node().text("install-disk");
        String what = plan.image().isEmpty()
                ? "erases " + (disk.isEmpty() ? "its only disk" : "its disk " + disk) + " and installs Ubuntu"
                : "runs its installer, which may erase all its disks";
        return "The next network boot of " + machine.name() + " " + what + ". No undo brings the data back.";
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
