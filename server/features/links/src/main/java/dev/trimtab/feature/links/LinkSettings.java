package dev.trimtab.feature.links;

import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings below {@code /system/links}. */
record LinkSettings(List<Pairing> plans) {
    static final Path PATH = Path.parse("/system/links");

    record NetBox(String url, String credentials, Duration interval) {}

    /** A plan, which is in a target or in NetBox, and the targets that are compared with it. */
    record Pairing(String name, String selector, String site, Duration delay, @Nullable TargetId target, @Nullable NetBox netbox) {
        Path entry() {
            return PATH.child(new PathElement("plan", Map.of("name", name)));
        }
    }
}
