package dev.trimtab.queries.event;

import com.google.common.collect.Interner;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The sources of events.
 *
 * @param requestVersions as {@link ChangeRequests#versions}, read once for all readers
 * @param decoding held by the reader that decodes a transaction
 * @param texts interns the texts that readers remember
 */
record EventSources(
        ConfigStore store,
        History history,
        ReadService reads,
        Targets targets,
        Models models,
        ChangeSets changeSets,
        ChangeRequests requests,
        Supplier<Map<String, String>> requestVersions,
        ReentrantLock decoding,
        Interner<String> texts) {}
