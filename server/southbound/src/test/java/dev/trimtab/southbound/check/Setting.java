package dev.trimtab.southbound.check;

import dev.trimtab.core.target.ConnectionSettings;
import java.util.List;
import java.util.Locale;

/** A device's drift policy, and whether it is exclusive. An exclusive one begins with an import. */
public record Setting(ConnectionSettings.Drift.Policy policy, boolean isExclusive) {
    static final List<Setting> ALL = List.of(
            new Setting(ConnectionSettings.Drift.Policy.REPORT, false),
            new Setting(ConnectionSettings.Drift.Policy.CORRECT, false),
            new Setting(ConnectionSettings.Drift.Policy.ADOPT, false),
            new Setting(ConnectionSettings.Drift.Policy.REPORT, true),
            new Setting(ConnectionSettings.Drift.Policy.CORRECT, true),
            new Setting(ConnectionSettings.Drift.Policy.ADOPT, true));

    @Override
    public String toString() {
        return policy.name().toLowerCase(Locale.ROOT) + (isExclusive ? ", exclusive" : "");
    }
}
