package dev.trimtab.adapter.kit;

/**
 * A fault that an adapter sees in a system, beside whether it has the configuration.
 *
 * @param name 1 to 100 characters that stay the same while the fault lasts
 * @param text the cause. Everybody who may read a part of the target sees it, so it names no secret and no subscriber.
 */
public record SystemAlarm(String name, Severity severity, String text) {
    private static final int NAME_MAX = 100;

    /** As in RFC 8632. */
    public enum Severity {
        INDETERMINATE,
        WARNING,
        MINOR,
        MAJOR,
        CRITICAL
    }

    public SystemAlarm {
        if (name.isEmpty() || name.length() > NAME_MAX || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the name of an alarm has 1 to " + NAME_MAX + " printable characters");
        }
    }
}
