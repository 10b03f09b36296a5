package dev.trimtab.feature.alarms.site;

import com.google.common.base.Suppliers;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.feature.alarms.source.TargetFindings;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Devices that should be connected and are not. */
public final class DeviceAlarms implements AlarmSource {
    static final AlarmType DISCONNECTED = new AlarmType(
            "device-disconnected",
            "Check the device, its SIM card and its cell. If it is away on purpose, disable it in its group.");

    private final Targets targets;
    private final Supplier<NetworkSettings> settings;
    private final TargetFindings found;

    public DeviceAlarms(Targets targets, Supplier<NetworkSettings> settings) {
        this.targets = targets;
        this.settings = settings;
        this.found = new TargetFindings(targets, Aspect.STATE);
    }

    @Override
    public String name() {
        return "devices";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(DISCONNECTED);
    }

    @Override
    public void check(Findings findings) {
        NetworkSettings now = settings.get();
        if (now.expectedDevices().equals("none")) {
            return;
        }
        found.check(now, (view, own) -> absent(view, now).forEach(own::raise), findings);
        Map<Resource, Set<String>> unknown = new HashMap<>();
        findings.keep(id -> {
            Path device = id.resource().path();
            return unknown.computeIfAbsent(Resource.of(id.target(), device.parent()), this::untold)
                    .contains(device.elements().getLast().keys().get("device-id"));
        });
    }

    private static List<Finding> absent(TargetView view, NetworkSettings settings) {
        List<Finding> absent = new ArrayList<>();
        for (Site site : Site.of(view)) {
            Supplier<Set<String>> expected = Suppliers.memoize(() -> expected(site));
            for (DataNode device : site.state().entries("device")) {
                DataNode state = device.at("state");
                String id = device.text("device-id");
                String last = state.text("last-connected");
                if (state.text("connected").equals("No")
                        && (!last.isEmpty() || settings.expectedDevices().equals("all"))
                        && expected.get().contains(id)) {
                    String text = "The device " + id + " at " + site.name()
                            + (last.isEmpty() ? " has not connected" : " is not connected since " + last);
                    absent.add(new Finding(DISCONNECTED.at(site.entry("device", id)), Severity.WARNING, text)
                            .after(settings.deviceAbsentAfter()));
                }
            }
        }
        return absent;
    }

    /** The devices whose alarms stay: their core does not tell whether they are connected. */
    private Set<String> untold(Resource place) {
        Set<String> devices = new HashSet<>();
        targets
                .findLoaded(place.target())
                .filter(_ -> !targets.backends(place.target()).isEmpty())
                .stream()
                .flatMap(view -> Site.of(view).stream())
                .filter(site -> site.resource().equals(place))
                .forEach(site -> {
                    devices.addAll(expected(site));
                    site.state().entries("device").stream()
                            .filter(device -> device.at("state", "connected").exists())
                            .forEach(device -> devices.remove(device.text("device-id")));
                });
        return devices;
    }

    /** Those that are enabled in a group of a slice, and have an active, enabled SIM card. */
    private static Set<String> expected(Site site) {
        Map<String, DataNode> devices = site.config().entries("device", "device-id");
        Map<String, DataNode> cards = site.config().entries("sim-card", "sim-id");
        return site.servedGroups().stream()
                .flatMap(Site::members)
                .filter(id -> {
                    DataNode card =
                            cards.get(devices.getOrDefault(id, DataNode.MISSING).text("sim-card"));
                    return card != null
                            && Site.isEnabled(card)
                            && Set.of("", "active").contains(card.text("status"));
                })
                .collect(Collectors.toSet());
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
