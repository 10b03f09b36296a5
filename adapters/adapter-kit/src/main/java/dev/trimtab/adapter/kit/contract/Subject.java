package dev.trimtab.adapter.kit.contract;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An adapter with its systems, as {@link OwnershipContract} drives them.
 *
 * <p>A configuration has up to {@link #ENTRIES} numbered <i>entries</i>, such as hosts or sites, which share no object. Each is in one of
 * {@link #VARIANTS} numbered variants. Variants differ in values, so that going from one to another must delete nothing.
 */
public interface Subject {
    int ENTRIES = 8;
    int VARIANTS = 3;

    /**
     * An object at a system.
     *
     * @param node the path of the effect that names its deletion; the root if it needs none, because an undo brings all of it back
     * @param undescribed what it has that the model does not describe, in any form that stays the same while that does
     */
    record Held(Path node, String undescribed) {}

    /** As {@link dev.trimtab.adapter.kit.Adapter#start}. */
    Backend start(AdapterContext context) throws IOException;

    /**
     * A valid configuration as RFC 7951 JSON. The defaults may be left out.
     *
     * @param variants the variant of each of its entries; at least one
     */
    String configuration(SortedMap<Integer, Integer> variants);

    /**
     * Somebody else makes the objects of an entry, as its variant 0 describes them, with fields that the model does not describe.
     *
     * @param isMarked whether they get the adapter's labels or tag, where it has such
     */
    void plant(int entry, boolean isMarked);

    /** What the systems have of an entry, each object by a name that it keeps when it is changed in place. */
    Map<String, Held> objects(int entry);

    /** Whether the systems have an entry as this variant describes it. */
    boolean holds(int entry, int variant);

    /** False if the adapter cannot find out what a system has. Nothing of others is then planted under a name that is configured. */
    default boolean canAdopt() {
        return true;
    }

    /** False if the objects of a removed entry stay, because the system cannot delete them. */
    default boolean canDelete() {
        return true;
    }

    /** For {@link DeliveryContract}: a colleague changes a configured entry. If this returns false, a second instance of the adapter does it. */
    default boolean edit(int entry, int variant) {
        return false;
    }

    /** See {@link Site#isRestorable}. */
    default boolean isRestorable() {
        return true;
    }

    /** See {@link Site#writes}. */
    default long writes() {
        return 0;
    }

    /** See {@link Site#outage}. */
    default Optional<Disturbance> outage() {
        return Optional.empty();
    }

    /** See {@link Site#refusal}. */
    default Optional<Disturbance> refusal(int entry) {
        return Optional.empty();
    }
}
