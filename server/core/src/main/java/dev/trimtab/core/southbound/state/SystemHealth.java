package dev.trimtab.core.southbound.state;

import java.util.Map;
import java.util.TreeMap;

/**
 * How one system behind an adapter is.
 *
 * @param leaves what else the adapter says, as {@code trimtab-adapter} has it: {@code since}, {@code reason}, {@code address}
 */
record SystemHealth(String name, Status status, Map<String, String> leaves) {

    /** From the best to the worst. */
    enum Status {
        IN_SYNC("in-sync"),
        NOT_VERIFIED("not-verified"),
        WAITING("waiting"),
        UNREACHABLE("unreachable"),
        REFUSED("refused");

        private final String text;

        Status(String text) {
            this.text = text;
        }

        /** As the model writes it. */
        String text() {
            return text;
        }

        /** A word that is not known is nothing to rely on. */
        static Status of(String text) {
            for (Status status : values()) {
                if (status.text.equals(text)) {
                    return status;
                }
            }
            return WAITING;
        }
    }

    SystemHealth {
        leaves = Map.copyOf(leaves);
    }

    static SystemHealth of(String name, Map<String, String> told) {
        var others = new TreeMap<>(told);
        others.keySet().retainAll(java.util.Set.of("since", "reason", "address"));
        return new SystemHealth(name, Status.of(told.getOrDefault("status", "")), others);
    }
}
