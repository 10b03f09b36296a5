package dev.trimtab.southbound.backend;

import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend.Reading;
import java.util.List;

/** Hears what a backend reports, one call after the other. */
public interface ReportListener {
    /**
     * Something has changed.
     *
     * @param gone paths, which may have wildcards, of what is not there any more; they come before the news
     */
    void told(List<Path> gone, List<Reading> news);

    /** Returns when readers see what was told. */
    default void flush() {}

    /**
     * Nothing more comes. What was told may be wrong from now on.
     *
     * @param refused whether the backend does not report such things at all, so that nobody has to ask again
     */
    void ended(boolean refused);
}
