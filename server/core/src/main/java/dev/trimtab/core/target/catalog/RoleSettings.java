package dev.trimtab.core.target.catalog;

import dev.trimtab.core.feed.Setting;
import java.util.List;
import java.util.Set;

/** {@code /system/roles}, for a {@code SystemSection}. */
public record RoleSettings(List<Role> roles) {

    public record Role(String name, List<Permission> permissions) {}

    public record Permission(
            String name,
            List<String> actions,
            List<String> allow,
            List<String> deny,
            @Setting(Setting.SELF) Selector selector) {}

    /** The targets of a permission or a binding. Labels are written {@code name=value}. */
    public record Selector(boolean allTargets, Set<String> targets, Set<String> labels) {}
}
