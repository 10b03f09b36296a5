package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.FailureException;
import java.util.List;
import java.util.Optional;

/** Why a check does not let a command be committed as it is. */
public sealed interface Objection {
    Check check();

    /** A sentence for whoever sent the command. */
    String message();

    /** The command is refused. */
    record Denial(Check check, FailureException refusal) implements Objection {
        @Override
        public String message() {
            return refusal.failure().message();
        }
    }

    /** The change would go to somebody else first. */
    record Diverted(Check check, Diversion diversion) implements Objection {
        @Override
        public String message() {
            return diversion.describe();
        }
    }

    /** The one that decides: the first denial, or else the first of all. */
    static Optional<Objection> deciding(List<Objection> all) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return all.stream()
                .filter(Denial.class::isInstance)
                .findFirst()
                .or(() -> all.stream().findFirst());
    }
}
