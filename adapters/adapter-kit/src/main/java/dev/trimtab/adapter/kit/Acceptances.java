package dev.trimtab.adapter.kit;

import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Where an adapter keeps what its targets accepted. */
interface Acceptances {
    /** The targets to open at the start. */
    List<TargetId> targets() throws IOException;

    OfTarget of(TargetId target);

    /**
     * What an earlier run left of a target.
     *
     * @param json a configuration without defaults; empty if none is kept
     * @param since what was accepted after it
     * @param knowsItsPast whether the ledger tells what was made for the target
     */
    record Accepted(Term term, String json, List<SetRequest> since, boolean knowsItsPast) {
        boolean hasConfiguration() {
            return !json.isEmpty() || !since.isEmpty();
        }
    }

    /** What one target accepted. Not thread-safe. */
    interface OfTarget {
        Accepted read() throws IOException;

        /**
         * Durable when it returns.
         *
         * @param request the default instance if only the term is new
         * @param json the configuration after it, as in {@link Accepted}
         */
        void write(Term term, SetRequest request, Supplier<String> json);

        /** Whether {@link #write} puts configurations on a disk. */
        default boolean keepsConfiguration() {
            return false;
        }

        /** Keeps the term in the place of everything else, because the configuration is confidential. */
        default void withhold(Term term) {}

        /** Nothing may be written afterwards. */
        void delete();
    }
}
