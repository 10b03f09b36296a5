package dev.trimtab.core.transaction;

import dev.trimtab.core.command.Consent;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The section {@code /system/consents}: the effects that every change of a user or a program may have. */
record StandingConsents(List<Entry> consents) {
    record Entry(String user, List<String> allowEffects) {}

    Map<String, Consent> byUser() {
        return consents.stream()
                .collect(Collectors.toUnmodifiableMap(Entry::user, entry -> Consent.parse(entry.allowEffects())));
    }
}
