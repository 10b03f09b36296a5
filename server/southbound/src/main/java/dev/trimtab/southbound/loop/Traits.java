package dev.trimtab.southbound.loop;

/**
 * The kind of a backend.
 *
 * @param hasSystems whether it is an adapter that compares its systems
 * @param hasInspection whether it is an adapter that can import from them
 */
public record Traits(boolean isDevice, boolean hasSystems, boolean hasInspection) {
    public static final Traits DEVICE = new Traits(true, false, false);
}
