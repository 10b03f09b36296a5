package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores what was last seen of one cluster, when that says something new. For one thread. */
final class LastSeenWriter {
    private static final Logger log = LoggerFactory.getLogger(LastSeenWriter.class);

    /** How much older the stored time may be than the last observation of a cluster that is online. */
    private static final Duration STEP = Duration.ofMinutes(10);

    private final String cluster;
    private final TargetStorage storage;
    private Map<String, String> charts;
    private Map<String, String> bundles;
    private long observed;

    /** Of {@link LastSeen#wanted}, which is too large to be kept for every cluster. */
    private String wanted;

    LastSeenWriter(String cluster, TargetStorage storage, LastSeen stored) {
        this.cluster = cluster;
        this.storage = storage;
        this.charts = stored.charts();
        this.bundles = stored.bundles();
        this.observed = stored.observed();
        this.wanted = digest(stored);
    }

    void write(LastSeen now, boolean isOnline) {
        boolean isSame = now.charts().equals(charts)
                && now.bundles().equals(bundles)
                && digest(now).equals(wanted);
        if (isSame && now.observed() - observed <= (isOnline ? STEP.toSeconds() : 0)) {
            return;
        }
        try {
            storage.writeLastSeen(cluster, now);
            charts = now.charts();
            bundles = now.bundles();
            observed = now.observed();
            wanted = digest(now);
        } catch (BackendUnavailableException e) {
            log.atDebug().addKeyValue("cluster", cluster).setCause(e).log("observation not stored");
        }
    }

    private static String digest(LastSeen seen) {
        return Owner.digest(new TreeMap<>(seen.wanted()).toString());
    }
}
