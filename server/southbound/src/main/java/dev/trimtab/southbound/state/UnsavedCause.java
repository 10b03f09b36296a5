package dev.trimtab.southbound.state;

import com.google.common.base.Ascii;
import dev.trimtab.core.read.DataNode;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Reads the state of a backend; empty if a restart would lose nothing. */
    public static Optional<UnsavedCause> in(DataNode state) {
        return of(state.text("unsaved-cause"));
    }

    static Optional<UnsavedCause> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    public String word() {
        return Ascii.toLowerCase(name());
    }
}
