package dev.trimtab.feature.services.testing;

import java.nio.file.Path;

/** A file cannot be used. The message names it, and the line if there is one. */
public final class WrongFileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public WrongFileException(Path file, String reason) {
        super(file + (reason.startsWith("line ") ? ", " : ": ") + reason);
    }

    public WrongFileException(Path file, Exception cause) {
        this(file, String.valueOf(cause.getMessage()));
        initCause(cause);
    }
}
