package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Principal;
import java.time.Duration;
import java.util.Locale;

/**
 * A command that decides who may change a target, and changes no configuration itself.
 *
 * @param author of the commit that it is about; the principal's own name for a claim
 * @param duration from that commit to its new deadline; zero unless it is extended
 */
public record Control(Kind kind, Principal principal, String author, Duration duration) {
    public enum Kind {
        CONFIRM,
        CANCEL,
        EXTEND,
        /** Of mastership among gNMI clients. */
        CLAIM;

        public String verb() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
