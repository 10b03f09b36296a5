package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;

/** How objects are compared with their system, to find drift. Optional abilities of a {@link SystemClient}. */
public interface ClientComparison {
    /** Whether what a system holds is what it was given. Systems add members of their own and leave out empty ones. */
    default boolean isHeld(JsonNode sent, JsonNode held) {
        return Holding.isHeld(sent, held);
    }

    /**
     * Whether a member at the top of a body may have secrets. Drift, previews and the audit log then name it without its value. Unless
     * this is overridden, drift shows the values that the model proves to be no secrets.
     */
    default boolean hasSecrets(ObjectKind kind, String member) {
        return true;
    }

    /** Returns false for a kind that exists only in the client, such as a connection. If one is missing, it is put again under every drift policy. */
    default boolean canDrift(ObjectKind kind) {
        return true;
    }

    /** Whether a system leaves out some of what it was given, such as a password. The correction after a restore writes such an object again. */
    default boolean hidesValues(JsonNode sent, JsonNode held) {
        return false;
    }

    /** Whether the drift of an object is left as it is for now, whatever the policy says. Returns at once. */
    default boolean keepsDrift(ObjectKey key) {
        return false;
    }

    /** How many objects one {@link SystemClient#read} of a comparison gets. Always the same answer. */
    default int readsAtOnce() {
        return 50;
    }
}
