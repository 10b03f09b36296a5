package dev.trimtab.engine.validation;

import java.util.Set;
import java.util.function.Predicate;

/**
 * The violations that a change may add.
 *
 * @param waived the names of the rules that are not checked
 * @param admits is asked about each violation that the change adds
 */
public record Tolerance(Set<String> waived, Predicate<Breach> admits) {
    public static final Predicate<Breach> NOTHING = _ -> false;
    /** The violations of YANG's constraints, but not of types and keys. */
    public static final Predicate<Breach> CONSTRAINTS = Breach::isImportable;

    public static final Tolerance NONE = new Tolerance(Set.of(), NOTHING);
}
