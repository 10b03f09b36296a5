package dev.trimtab.core.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a server that can store nothing any more: whoever watches the process starts it again, and the log has everything. */
public final class Breakdown {
    private static final Logger log = LoggerFactory.getLogger(Breakdown.class);
    /** As the virtual machine ends when it is out of memory. */
    private static final int STATUS = 3;

    private Breakdown() {}

    /**
     * Logs the reason, and halts the process.
     *
     * @param what what is broken, as the first half of a sentence
     */
    public static void end(String what, Throwable reason) {
        log.atError().setCause(reason).log(what + ", and the server ends; start it again");
        Runtime.getRuntime().halt(STATUS);
    }
}
