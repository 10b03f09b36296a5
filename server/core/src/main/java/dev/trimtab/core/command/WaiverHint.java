package dev.trimtab.core.command;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.Violation;

/** The end of a refusal's message, with the command that waives the rule. */
public final class WaiverHint {
    private static final String START = " - if the rule is wrong, an administrator can waive it: ";

    private WaiverHint() {}

    public static Violation addTo(Violation violation, ModelId model, String rule) {
        String command = "trimtab models waive " + model.name() + " " + model.version() + " " + rule + " --reason TEXT";
        return new Violation(
                violation.path(),
                violation.rule(),
                violation.value(),
                violation.message() + START + command,
                violation.appTag());
    }

    /** Where it begins in a message; the message's length if it has none. */
    public static int indexIn(String message) {
        int start = message.lastIndexOf(START + "trimtab models waive ");
        return start < 0 ? message.length() : start;
    }
}
