package dev.trimtab.feature.machines;

import com.google.common.hash.Hashing;
import dev.trimtab.adapter.provisioning.configrepo.InstallPlan;
import java.nio.charset.StandardCharsets;

/** The text that a request has to repeat. As part of the input, it is what an approver reads and approves. */
final class Confirmation {
    private static final int DIGEST_LENGTH = 12;

    private Confirmation() {}

    static String of(Installations.Slot slot) {
        Machine machine = slot.machine();
        InstallPlan plan = slot.plan();
        String last =
                slot.get().map(one -> one.status() + " since " + one.since()).orElse("none");
        String text = "The next network boot of %s (%s) %s. Status: %s. Installation: %s."
                .formatted(
                        machine.name(), String.join(", ", plan.macs()), effect(machine, plan), machine.status(), last);
        String facts = text + machine.macs() + plan.fingerprint() + slot.nonce();
        String digest =
                Hashing.sha256().hashString(facts, StandardCharsets.UTF_8).toString();
        return text + " [" + digest.substring(0, DIGEST_LENGTH) + "]";
    }

    private static String effect(Machine machine, InstallPlan plan) {
        String disk = machine.node().text("install-disk");
        return plan.image().isEmpty()
                ? "erases " + (disk.isEmpty() ? "its only disk" : "its disk " + disk) + " and installs Ubuntu"
                : "runs its installer, which may erase all its disks";
    }
}
