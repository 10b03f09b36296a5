package dev.trimtab.southbound.check;

import java.util.List;

/**
 * A transaction, or the request for a correction, that the device has not confirmed.
 *
 * @param number of the transaction; {@link #SERVICE} for a service's, and 0 for a correction
 * @param undone the number of the transaction that it takes back; 0 for none
 * @param before the configuration before it
 * @param statements of its preview or plan
 */
record Request(
        int number,
        int undone,
        boolean isImport,
        Values before,
        Values after,
        Sight sight,
        List<Statement> statements) {
    static final int SERVICE = -1;

    /** What the preview could see of the device. */
    enum Sight {
        READ,
        UNREAD,
        /** There was no plan to show: the device was held, or the plan was refused. */
        NONE
    }

    boolean changes(String node) {
        return !before.agrees(after, node);
    }
}
