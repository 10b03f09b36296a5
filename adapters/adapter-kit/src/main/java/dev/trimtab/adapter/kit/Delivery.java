package dev.trimtab.adapter.kit;

import java.util.Locale;

/**
 * How far a change has come at the systems of a backend that works in the background. The server shows it as the result of the change's
 * transactions. Source: ADR 98.
 *
 * @param after the revision that the backend had before; the delivery answers for all later ones up to its own
 * @param revision see {@link ChangeInfo#revision}
 * @param reason for people; empty if it is applied, and if it is superseded without having been refused
 */
public record Delivery(long after, long revision, Status status, String reason) {
    /** What became of the change. */
    public enum Status {
        /** A system does not have it yet. */
        PENDING,
        /** Every system that it concerns has it. */
        APPLIED,
        /** A system refuses it. The backend may keep trying. */
        REFUSED,
        /** It was handed on, and whether it is in effect cannot be read. */
        NOT_VERIFIED,
        /** A later change replaced a part of it before that part arrived. */
        SUPERSEDED;

        /** As the YANG module {@code trimtab-adapter} writes it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
