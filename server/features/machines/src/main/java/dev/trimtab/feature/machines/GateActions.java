package dev.trimtab.feature.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.provisioning.configrepo.InstallPlan;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.Locale;
import java.util.UUID;

/** The actions that a site's boot gate calls. */
record GateActions(Installations installations) {
    /** Answers only when the request is used up. If the answer is lost, so is the request. */
    JsonNode claim(ActionCall call) {
        String mac = call.input().path("mac-address").asText().toLowerCase(Locale.ROOT);
        return installations.with(call, slot -> {
            Machine machine = slot.machine();
            Installations.Permit permit = slot.permit().orElseThrow(() -> machine.refusal("it has no open request"));
            InstallPlan plan = slot.plan();
            if (!plan.macs().contains(mac)) {
                throw machine.refusal("it has no port " + mac + " to boot from");
            }
            if (!plan.fingerprint().equals(call.input().path("fingerprint").asText())) {
                throw withdraw(slot, "the management server has outdated files. Run its playbook");
            }
            String token = UUID.randomUUID().toString();
            slot.put(Installation.installing(slot.now(), permit.readyWithin(), mac, token));
            return JsonNodeFactory.instance.objectNode().put("token", token);
        });
    }

    /** The machine now boots from its disk. A request that stayed open would erase it at some later boot. */
    private static FailureException withdraw(Installations.Slot slot, String why) {
        slot.put(slot.get().orElseThrow().overdue(slot.now(), "The request was withdrawn: " + why + "."));
        return slot.machine().refusal(why);
    }

    JsonNode report(ActionCall call) {
        return installations.with(call, slot -> {
            Installation started = slot.get()
                    .filter(one -> one.accepts(call.input().path("token").asText(), slot.now()))
                    .orElseThrow(() -> new Failure.Denied("the token is wrong, used or expired").asException());
            JsonNode failure = call.input().path("failure");
            slot.put(
                    failure.isMissingNode()
                            ? Installation.ready(slot.now(), "It has reported.", started.macs())
                            : started.failed(slot.now(), failure.asText()));
            return JsonNodeFactory.instance.objectNode();
        });
    }
}
