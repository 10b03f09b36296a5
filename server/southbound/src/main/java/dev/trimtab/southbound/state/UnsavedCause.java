package dev.trimtab.southbound.state;

import com.google.common.base.Ascii;

/** Why a device has changes that its restart would lose: the values of the leaf {@code unsaved-cause}. */
public enum UnsavedCause {
    /** The server does not save this device. */
    OFF,
    WAITING,
    FAILED,
    /** A save would also store an edit of somebody else. */
    WITHHELD,
    /** It is not known whether the device saves by itself. */
    UNKNOWN;

    public String word() {
        return Ascii.toLowerCase(name());
    }
}
