package dev.trimtab.southbound.check;

/**
 * What a transaction has done to the device, if it was sent by itself or the device has ignored a part of it.
 *
 * @param isSeen false if the device never had the earlier state, since it has ignored the changes that lead there
 * @param isPartial whether the device has left out a part of it
 */
record Effect(Values before, Values after, boolean isSeen, boolean isPartial) {}
