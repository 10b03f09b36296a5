package dev.trimtab.southbound.archive;

import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.records.BackendContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when one device's own text is fetched, and stores it. For one thread. */
public final class TextFetches {
    private static final Logger log = LoggerFactory.getLogger(TextFetches.class);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration RETRY = Duration.ofHours(1);

    private final BackendContext context;
    private final Backend backend;
    private final DeviceArchive archive;
    private Instant last = Instant.MIN;
    private boolean hasFailed;

    TextFetches(BackendContext context, Backend backend, DeviceArchive archive) {
        this.context = context;
        this.backend = backend;
        this.archive = archive;
    }

    /** An erasure does not reach the archive, and nothing can take a secret out of a text that is not parsed. */
    public static Optional<String> whyOff(LoadedModel model) {
        return Optional.of("the model has write-only secrets, which the archive must not keep")
                .filter(_ -> model.root().hasWriteOnly());
    }

    /** Fetches the text if that is due. A failure costs no version. */
    void fetch(TargetSnapshot given, boolean hasNewVersion, Instant now) {
        if (whyOff(given.model()).isPresent()
                || (!hasNewVersion && Archiver.isWithin(last, hasFailed ? RETRY : DAY, now))) {
            return;
        }
        last = now;
        try {
            backend.ownText()
                    .ifPresent(found -> archive.addText(
                            given.target(), context.log().addedBy(given.target()), found.source(), found.text()));
            hasFailed = false;
        } catch (BackendRefusedException | BackendUnavailableException | RuntimeException e) {
            if (!hasFailed) {
                log.atWarn()
                        .addKeyValue("target", given.target())
                        .addKeyValue("reason", given.masked(e.toString()))
                        .log("the device's own text is not archived");
            }
            hasFailed = true;
        }
    }
}
