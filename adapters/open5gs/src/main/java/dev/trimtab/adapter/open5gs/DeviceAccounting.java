package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.EntryTranslation;
import dev.trimtab.adapter.kit.objects.Wanted;
import java.util.List;
import java.util.Optional;

/** Accounts for the leaves of one device. The database gets them with its SIM card. */
record DeviceAccounting(List<Service> services) implements EntryTranslation {
    static final String FIXED = "trimtab-addresses:fixed-address";

    @Override
    public void translate(ConfigNode device, Wanted wanted) {
        if (services.isEmpty() || device.optionalText("sim-card").isEmpty()) {
            device.notNeeded("It has no SIM card, or is in no group of a slice.");
            return;
        }
        for (ConfigNode fixed : device.entries(FIXED, "ip-domain")) {
            var _ = fixed.subtree();
            Optional<Service> service = services.stream()
                    .filter(one -> one.domain().equals(fixed.key("ip-domain")))
                    .findAny();
            if (service.isEmpty()) {
                fixed.notSent("No group of the device uses this IP domain.");
            } else if (!service.get().hasPoolRange()) {
                fixed.differs(
                        "address",
                        "an address that another device may get too",
                        "The pool of Open5GS does not skip fixed addresses. Give the IP domain a pool-range.");
            }
        }
    }
}
