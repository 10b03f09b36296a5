package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.Arguments;
import dev.trimtab.cli.common.PlannedChange;
import dev.trimtab.client.RefusedException;
import java.io.IOException;
import java.util.function.Supplier;

/** {@code --import}: a change first imports the entries that it refers to and only a device has. */
final class ImportOption extends Arguments {
    private final Supplier<Boolean> isGiven =
            flag("--import", "first imports the entries that the change refers to, if only the device has them");

    /** Makes a change, and gives the exit code. */
    interface Attempt {
        int make(boolean isImporting) throws IOException;
    }

    boolean isGiven() {
        return isGiven.get();
    }

    /** If the server offers an import, a person at a terminal is shown the change with it, and is asked. */
    int offering(PlannedChange change, Attempt attempt) throws IOException {
        try {
            return attempt.make(isGiven());
        } catch (RefusedException e) {
            if (isGiven() || !change.canAsk() || !e.problem().document().has("importable")) {
                throw e;
            }
            return attempt.make(true);
        }
    }

    /** The body of a transaction, with the option in each operation. */
    static ObjectNode in(ObjectNode transaction) {
        ObjectNode copy = transaction.deepCopy();
        copy.path("operations").forEach(operation -> ((ObjectNode) operation).put("import", true));
        return copy;
    }
}
