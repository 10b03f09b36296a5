package dev.trimtab.core.command;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;

/**
 * The value that an {@link Operation.Allocate} gave to a leaf, or let it keep.
 *
 * @param value in canonical text
 */
public record Allocated(TargetId target, Path path, String value) {}
