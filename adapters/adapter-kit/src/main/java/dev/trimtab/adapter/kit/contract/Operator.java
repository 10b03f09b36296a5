package dev.trimtab.adapter.kit.contract;

/** What people do with one target whose drift policy is {@code report}, for {@link DeliveryContract}. */
public interface Operator {
    /** The result of a comparison. */
    enum Finding {
        SAME,
        DIFFERS,
        UNKNOWN
    }

    /** Commits a variant of an entry. It need not wait for the backend. */
    void set(int entry, int variant);

    /** Takes in an entry that somebody else has made. */
    void importEntry(int entry);

    /** Undoes the last change or import that is not undone. */
    void undo();

    /** Whether the backend is said to have the present configuration. It is polled. */
    boolean isDelivered();

    /** Whether the backend has refused the present configuration. */
    boolean isRefused();

    String preview(int entry, int variant);

    Finding compare();

    void correct();

    void restart();

    /** A colleague changes a configured entry, without Trimtab. */
    void editAsColleague(int entry, int variant);

    /** Restores a backup or gives the backend another address, and returns whether it is then held. */
    boolean isHeldAfterBreak();
}
