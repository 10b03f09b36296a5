package dev.trimtab.queries.event;

import com.google.common.collect.Interner;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Where events come from.
 *
 * @param decoding held by the reader that decodes a transaction
 * @param texts what the readers were told, each text once
 */
record EventSources(
        ConfigStore store,
        History history,
        ReadService reads,
        Targets targets,
        Models models,
        ChangeSets changeSets,
        ReentrantLock decoding,
        Interner<String> texts) {}
