package dev.trimtab.connections;

/**
 * The evidence on the question whether a backend is the one that the server has written to. Devices and the systems of adapters are judged
 * alike. Source: ADR 148.
 *
 * @param hasOwn whether it has objects or values that only this backend was sent
 * @param hasForeign whether it has objects or values that only a different system was sent
 * @param hasNewIdentity whether its address, host key, certificate or id has changed
 * @param hasOtherValues whether it has other values where the configured ones belong
 */
public record Recognition(boolean hasOwn, boolean hasForeign, boolean hasNewIdentity, boolean hasOtherValues) {
    /** Whether the system that answers is another one that the server knows. */
    public boolean isExchanged() {
        return hasForeign && !hasOwn;
    }

    /** Whether the system that answers must get nothing. Otherwise it is the same backend, or an empty one. */
    public boolean isAnother() {
        return isExchanged() || (hasNewIdentity && hasOtherValues);
    }
}
