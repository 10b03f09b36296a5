package dev.trimtab.core.port.alarm;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;

/**
 * The resource of an alarm: a node of a target. Rights on the node are rights on its alarms.
 *
 * @param place the path as text, which takes less memory than a {@link Path}
 */
public record Resource(TargetId target, String place) {
    /** The server as a whole. */
    public static final Resource SERVER = of(TargetId.SYSTEM);

    public static Resource of(TargetId target) {
        return new Resource(target, "/");
    }

    public static Resource of(TargetId target, Path path) {
        return new Resource(target, path.toString());
    }

    /**
     * Reads {@code TARGET:PATH}.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static Resource parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("a resource is written TARGET:PATH");
        }
        return of(new TargetId(text.substring(0, colon)), Path.parse(text.substring(colon + 1)));
    }

    public Path path() {
        return Path.parse(place);
    }

    /** Whether the other one is this node or below it. */
    public boolean contains(Resource other) {
        return target.equals(other.target)
                && (place.equals("/") || place.equals(other.place) || other.place.startsWith(place + "/"));
    }

    @Override
    public String toString() {
        return target + ":" + place;
    }
}
