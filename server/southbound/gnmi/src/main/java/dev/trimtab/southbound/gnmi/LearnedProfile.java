package dev.trimtab.southbound.gnmi;

import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.southbound.backend.Backend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A backend's stored profile, with the settings that the backend has turned out to need. Thread-safe. Source: ADR 242. */
final class LearnedProfile implements Supplier<DeviceProfile> {
    private final Runnable onLearned;
    private final Map<String, String> settings = new ConcurrentHashMap<>();
    private volatile DeviceProfile profile;

    LearnedProfile(DeviceProfile stored, Runnable onLearned) {
        this.profile = stored;
        this.onLearned = onLearned;
    }

    @Override
    public DeviceProfile get() {
        return profile;
    }

    /** Returns the learned settings by the names of their leaves. */
    Map<String, String> settings() {
        return Map.copyOf(settings);
    }

    /** Returns the profile as it would be with these boolean settings turned on. */
    DeviceProfile with(List<String> forms) {
        return profile.with(leaf -> Optional.of("true").filter(_ -> forms.contains(leaf)));
    }

    /** Turns on the boolean settings with which the backend has taken a Set. */
    void learn(List<String> forms) {
        profile = with(forms);
        forms.forEach(form -> settings.put(form, "true"));
        onLearned.run();
    }

    /** Takes the profile of a backend that needs defaults. Such a backend accepts a Set without them, so no failure would reveal it. */
    void recognise(List<Backend.Module> modules) {
        Vendors.shownBy(modules.stream().map(Backend.Module::name).toList())
                .filter(vendor ->
                        !vendor.needsDefaults().isEmpty() && profile.vendor().equals(Vendors.STANDARD))
                .ifPresent(vendor -> {
                    profile = profile.withHabitsOf(vendor);
                    settings.put("profile", vendor.profile());
                    onLearned.run();
                });
    }
}
