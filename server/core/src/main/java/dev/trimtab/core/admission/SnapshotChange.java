package dev.trimtab.core.admission;

import dev.trimtab.core.target.TargetSnapshot;

/** A target before and after a change that is not committed. */
public record SnapshotChange(TargetSnapshot before, TargetSnapshot after) {}
