package dev.trimtab.engine.validation;

import dev.trimtab.model.Path;

/**
 * One leaf's reference to a list entry of another target.
 *
 * @param leaf the leaf that refers
 * @param value its value
 * @param model the name of the model that the other target must have
 * @param target the other target's name as the configuration gives it, which need not be a valid one
 * @param entry what must exist there
 * @param message what a refusal says first
 */
public record Link(Path leaf, String value, String model, String target, Path entry, String message) {}
