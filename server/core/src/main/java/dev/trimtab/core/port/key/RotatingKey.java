package dev.trimtab.core.port.key;

import java.util.Optional;

/** A key in the store that {@code trimtab keys} shows and changes. Thread-safe. */
public interface RotatingKey {
    /** Such as {@code signing}. */
    String name();

    /** Tells it from its successors, and reveals nothing of it. Empty while there is none. */
    Optional<String> id();

    /**
     * Makes a new one, and returns a sentence on what follows from that. The caller has checked the rights.
     *
     * @param atOnce whether the earlier one is trusted no more, as far as that is possible
     */
    String rotate(boolean atOnce);
}
