package dev.trimtab.southbound.records;

import static dev.trimtab.engine.json.Jackson.JSON;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * The stored records of one backend. They are deleted with the target, except {@link Overwritten}, which lasts as long as the history.
 *
 * @param imports the paths at which all was imported
 * @param partial the entries of which only the keys and the required leaves were imported
 * @param unshared the leaf-lists that were shared until a change wrote or deleted them as a whole
 * @param waitingCommit has the id of the confirmed commit that may wait at the device, if that outlasts its session
 * @param tests has the result of the device's last test, and what a running one has to restore
 */
public record BackendRecords(
        DeviceMemory memory,
        PriorValues prior,
        Deletions deletions,
        ImportedPaths imports,
        ImportedPaths partial,
        ImportedPaths unshared,
        TrustedDevice trusted,
        UnreadUndo unreadUndo,
        Table<String> unsaved,
        LaterConsents consents,
        Table<String> waitingCommit,
        Table<String> tests,
        Table<Notice[]> notices) {
    public static final String OLD_HOLDS = "holds/";
    public static final String LOCATIONS = "locations/";
    public static final String SET_ASIDE = "services/set-aside/";
    static final String FACTS = "devices/";
    static final String PRIOR = "services/prior/";
    static final String POSITIONS = "services/positions/";

    /** The key prefix of the deletions. They share the quota of the {@code DeviceMemory}, and no target has such a name. */
    static final String DELETIONS = FACTS + "#deleted/";

    static final String IMPORTS = FACTS + "#imported/";
    private static final String PARTIAL = FACTS + "#partial/";
    private static final String UNSHARED = FACTS + "#unshared/";
    static final String SERIALS = FACTS + "#serials/";
    static final String DIFFERENCES = FACTS + "#differences/";
    static final String UNREAD_UNDOS = FACTS + "#unread/";
    private static final String UNSAVED = FACTS + "#unsaved/";
    private static final String ACCEPTED = FACTS + "#accepted/";
    private static final String REBOOTS = FACTS + "#reboots/";
    private static final String COMMITS = FACTS + "#commits/";
    private static final String TESTS = FACTS + "#tests/";
    static final String CORRECTIONS = FACTS + "#corrections/";
    private static final String NOTICES = FACTS + "#notices/";
    private static final Codec<Notice[]> NOTICE_CODEC = Codec.json(JSON, Notice[].class);

    /**
     * What a transaction has overwritten without consent.
     *
     * @param until in seconds since 1970
     */
    public record Notice(long transaction, long revision, long until, String text) {}

    public BackendRecords(RecordStore store, BackendId backend) {
        this(
                new DeviceMemory(store, backend),
                new PriorValues(store, backend),
                new Deletions(store, backend),
                new ImportedPaths(store, IMPORTS, backend),
                new ImportedPaths(store, PARTIAL, backend),
                new ImportedPaths(store, UNSHARED, backend),
                new TrustedDevice(store, backend),
                new UnreadUndo(store, backend),
                new Table<>(store, UNSAVED + backend + "#", Codec.TEXT),
                new LaterConsents(new Table<>(store, ACCEPTED + backend + "#", Codec.TEXT)),
                new Table<>(store, COMMITS + backend + "#", Codec.TEXT),
                new Table<>(store, TESTS + backend + "#", Codec.TEXT),
                new Table<>(store, NOTICES + backend + "#", NOTICE_CODEC));
    }

    /** The times of a device's last reboot. */
    public static Table<String> reboots(RecordStore store, BackendId backend) {
        return new Table<>(store, REBOOTS + backend + "#", Codec.TEXT);
    }

    public static void remove(RecordStore store, TargetId target) {
        for (String prefix : List.of(
                OLD_HOLDS,
                LOCATIONS,
                SET_ASIDE,
                FACTS,
                PRIOR,
                POSITIONS,
                DELETIONS,
                IMPORTS,
                PARTIAL,
                UNSHARED,
                SERIALS,
                DIFFERENCES,
                ACCEPTED,
                UNREAD_UNDOS,
                UNSAVED,
                NOTICES,
                CORRECTIONS,
                COMMITS,
                TESTS,
                REBOOTS)) {
            new Table<>(store, prefix + target, Codec.BYTES)
                    .removeIf(row -> row.id().isEmpty()
                            || row.id().startsWith("#")
                            || row.id().startsWith("/"));
        }
    }
}
