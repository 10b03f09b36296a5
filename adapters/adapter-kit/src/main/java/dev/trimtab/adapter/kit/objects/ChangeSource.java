package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.TargetId;

/** The target that asks for some writes, and the configuration that they come from. */
public record ChangeSource(TargetId target, ConfigNode configuration) {}
