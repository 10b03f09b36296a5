package dev.trimtab.southbound.check;

/**
 * What a transaction that was sent by itself has done to the device.
 *
 * @param wasRead whether the server could read the device before
 * @param isPartial whether the device has left out a part of it
 */
record Effect(Values before, Values after, boolean wasRead, boolean isPartial) {}
