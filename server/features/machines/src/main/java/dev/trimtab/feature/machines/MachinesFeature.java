package dev.trimtab.feature.machines;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.util.List;

/** Requests for installations, the machines' reports, and the alarm for those that are overdue. */
public final class MachinesFeature implements Feature {
    private final Installations installations;

    public MachinesFeature(Kernel kernel) {
        installations = new Installations(kernel);
    }

    @Override
    public String name() {
        return "machines";
    }

    @Override
    public void actions(Actions actions) {
        String model = ProvisioningPlugin.ID.name();
        var requests = new RequestActions(installations);
        var gate = new GateActions(installations);
        actions.register(model, "/site/device/install", requests);
        actions.register(model, "/site/device/cancel-installation", requests::cancel);
        actions.register(model, "/site/device/mark-ready", requests::markReady);
        actions.register(model, "/site/virtual-machine/mark-ready", requests::markReady);
        actions.register(model, "/site/device/installation/claim", gate::claim);
        actions.register(model, "/site/device/installation/report", gate::report);
    }

    @Override
    public List<Controller> controllers() {
        return List.of(installations.controller());
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(new OverdueAlarms(installations));
    }

    @Override
    public void close() {
        installations.close();
    }
}
