package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Principal;
import java.time.Duration;
import java.util.Locale;

/**
 * A command that changes no configuration itself: it decides who may change a target, calls an action, or steers a workflow.
 *
 * @param author of the commit that it is about; the principal's own name for a claim and a call; the name of a workflow that is steered
 * @param duration from that commit to its new deadline; zero unless it is extended
 */
public record Control(Kind kind, Principal principal, String author, Duration duration) {
    public enum Kind {
        CONFIRM,
        CANCEL,
        EXTEND,
        /** Of mastership among gNMI clients. */
        CLAIM,
        /** Of a YANG action or RPC, whose effects the server does not know. */
        CALL,
        /** Starts or steers instances of a workflow. */
        STEER;

        public String verb() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
