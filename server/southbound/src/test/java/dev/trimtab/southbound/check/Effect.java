package dev.trimtab.southbound.check;

/**
 * What a transaction has done to the device, if it was sent by itself or the device has ignored a part of it.
 *
 * @param wasRead whether the server could read the device before
 * @param isPartial whether the device has left out a part of it
 */
record Effect(Values before, Values after, boolean wasRead, boolean isPartial) {}
