package dev.trimtab.netconf.data;

/**
 * How edits are written for a device.
 *
 * @param usesRemove whether it has the operation {@code remove}
 * @param isSingle whether all has to be in one edit-config. Otherwise a first one deletes the entries that move, which needs no {@code insert}
 */
public record EditStyle(boolean usesRemove, boolean isSingle) {}
