package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import java.util.Optional;

/** The files of the boot gate. They say how a machine would be installed, never whether. */
final class BootFiles {
    private BootFiles() {}

    static void write(Site site, Output output) throws UntranslatableException {
        var index = new StringBuilder("# NAME BOOT MACS [IMAGE]\n");
        for (Host host : site.hosts()) {
            Optional<String> obstacle = InstallPlan.obstacle(site, host);
            if (obstacle.isPresent()) {
                host.node().notSent("install-disk", "The machine cannot be installed: " + obstacle.get() + ".");
                continue;
            }
            InstallPlan plan = InstallPlan.of(site, host);
            String boot = host.type().orElseThrow().key("boot");
            index.append(String.join(" ", host.name(), boot, String.join(",", plan.macs()), plan.image())
                            .strip())
                    .append('\n');
            if (plan.image().isEmpty()) {
                output.file("boot/" + host.name() + ".ipxe", plan.script());
                output.file("boot/" + host.name() + ".user-data", plan.userData());
            }
        }
        output.commented("boot/machines", index.toString());
    }
}
