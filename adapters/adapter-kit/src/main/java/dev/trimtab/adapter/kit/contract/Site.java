package dev.trimtab.adapter.kit.contract;

import java.util.Optional;

/** What is behind a backend, as {@link DeliveryContract} sees and disturbs it. Entries and variants are as in {@link Subject}. */
public interface Site {

    /** Somebody else makes an entry, as its variant 0 describes it, with values that no configuration has. */
    void plant(int entry);

    /** Whether it has an entry as this variant describes it. */
    boolean holds(int entry, int variant);

    /** What it has of an entry, in a form that stays the same while that does; empty if it has nothing. */
    String content(int entry);

    /** False if the backend cannot find out what is here. */
    default boolean isReadable() {
        return true;
    }

    /** False if an undo cannot give back what a first change has overwritten. Its preview must then mention the undo. */
    default boolean isRestorable() {
        return true;
    }

    /** Grows with each write that it receives; constant if they cannot be counted. */
    default long writes() {
        return 0;
    }

    /** Makes it unreachable; empty if the test cannot. */
    default Optional<Disturbance> outage() {
        return Optional.empty();
    }

    /** Has it refuse the changes of one entry; empty if the test cannot, or if its changes are atomic. */
    default Optional<Disturbance> refusal(int entry) {
        return Optional.empty();
    }
}
