package dev.trimtab.adapter.git;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.Optional;

/** Writes an adapter's part into a file that others edit too. Touches nothing; may be called several times for one change. */
public interface FileMerge {
    /**
     * The text of a file with the part in it. If the file has the part already, this must be exactly the present text.
     *
     * @param path as it was given to {@link GitClient#part}
     * @param present empty if there is no such file
     * @throws BackendRefusedException if the present text cannot be understood
     */
    String merge(String path, Optional<String> present, JsonNode part) throws BackendRefusedException;

    /** The text of a file when the adapter has no part in it any more; empty to delete the file. By default it stays as it is. */
    default Optional<String> remove(String path, String present) throws BackendRefusedException {
        return Optional.of(present);
    }

    /** The refusal of a change that would replace all of a file that others wrote. */
    static BackendRefusedException ofOthers(String path) {
        return new BackendRefusedException(path
                + " is a file of others, and Trimtab would replace all of it; move or delete it in the repository");
    }
}
