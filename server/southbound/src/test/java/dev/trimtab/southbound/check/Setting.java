package dev.trimtab.southbound.check;

import dev.trimtab.core.target.ConnectionSettings;
import java.util.List;
import java.util.Locale;

/**
 * A device's drift policy, and whether it is exclusive. An exclusive one begins with an import.
 *
 * @param readsExactly whether the device answers a read as over NETCONF; otherwise as over gNMI
 */
public record Setting(ConnectionSettings.Drift.Policy policy, boolean isExclusive, boolean readsExactly, Plant plant) {
    static final List<Setting> ALL = List.of(
            new Setting(ConnectionSettings.Drift.Policy.REPORT, false),
            new Setting(ConnectionSettings.Drift.Policy.CORRECT, false),
            new Setting(ConnectionSettings.Drift.Policy.ADOPT, false),
            new Setting(ConnectionSettings.Drift.Policy.REPORT, true),
            new Setting(ConnectionSettings.Drift.Policy.CORRECT, true),
            new Setting(ConnectionSettings.Drift.Policy.ADOPT, true));

    public Setting(ConnectionSettings.Drift.Policy policy, boolean isExclusive) {
        this(policy, isExclusive, true, Plant.NONE);
    }

    Setting overGnmi() {
        return new Setting(policy, isExclusive, false, plant);
    }

    Setting with(Plant other) {
        return new Setting(policy, isExclusive, readsExactly, other);
    }

    @Override
    public String toString() {
        return policy.name().toLowerCase(Locale.ROOT)
                + (isExclusive ? ", exclusive" : "")
                + (readsExactly ? "" : ", gnmi");
    }
}
