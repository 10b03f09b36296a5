package dev.trimtab.core.log.checkpoint;

import dev.trimtab.core.log.Base;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.time.Instant;

/**
 * Identifies a saved configuration of a target. Two that are equal stand for the same configuration.
 *
 * @param transaction the one that led to the configuration
 * @param time when that was committed
 */
public record SavedTarget(TargetId target, ModelId model, Base base, long transaction, Instant time) {}
