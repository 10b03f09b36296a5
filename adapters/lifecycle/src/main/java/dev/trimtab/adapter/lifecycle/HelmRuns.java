package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which process has made a pending revision, also after a kill of the server. A revision has the name of its run as a label, and a file
 * in the cache has the run's process. Thread-safe for different releases.
 */
record HelmRuns(Path folder) {
    private static final Logger log = LoggerFactory.getLogger(HelmRuns.class);
    static final String LABEL = "trimtab.dev/run";

    /** A start time is computed from the time of boot, which moves when the clock is set. */
    private static final long START_SECONDS_APART = 60;

    /** Helm copies labels to later revisions, also to those of other people. So the name has the revision that the run will make. */
    static String newName(int revision) {
        return revision + "-" + UUID.randomUUID();
    }

    /** @param release unique among all clusters */
    void started(String release, String run, ProcessHandle process) {
        try {
            Files.createDirectories(folder);
            Files.writeString(file(release), run + " " + process.pid() + " " + start(process));
        } catch (IOException e) {
            log.atWarn().setCause(e).log("run of Helm not noted");
        }
    }

    /** Whether the run that has made the revision in this Secret was started on this machine, and has ended. */
    boolean isDead(String release, JsonNode secret) {
        String run = HelmSecrets.label(secret, LABEL);
        try {
            List<String> noted = Splitter.on(' ').splitToList(Files.readString(file(release)));
            return noted.size() == 3
                    && noted.getFirst().equals(run)
                    && run.startsWith(HelmSecrets.label(secret, "version") + "-")
                    && ProcessHandle.of(Long.parseLong(noted.get(1)))
                            .filter(process ->
                                    Math.abs(start(process) - Long.parseLong(noted.get(2))) <= START_SECONDS_APART)
                            .isEmpty();
        } catch (IOException | NumberFormatException _) {
            return false;
        }
    }

    /** The run has left no pending revision. */
    void succeeded(String release) {
        try {
            Files.deleteIfExists(file(release));
        } catch (IOException e) {
            log.atWarn().setCause(e).log("note of a run of Helm not deleted");
        }
    }

    /** Tells a process from a later one with its number. */
    private static long start(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.EPOCH).getEpochSecond();
    }

    private Path file(String release) {
        return folder.resolve(Owner.digest(release));
    }
}
