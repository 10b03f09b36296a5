package dev.trimtab.core.command;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.Violation;

/** The end of a refusal's message, with the command that waives the rule. */
public final class WaiverHint {
    private static final String START = " - if the rule is wrong, an administrator can waive it: ";

    private static final String IMPORT = " - if only the device has that, import it first";

    private WaiverHint() {}

    public static Violation addTo(Violation violation, ModelId model, String rule) {
        String command = "trimtab models waive " + model.name() + " " + model.version() + " " + rule + " --reason TEXT";
        return new Violation(
                violation.path(),
                violation.rule(),
                violation.value(),
                violation.message() + (isOfMissingInstance(violation) ? IMPORT : "") + START + command,
                violation.appTag());
    }

    private static boolean isOfMissingInstance(Violation violation) {
        return violation.rule().equals("leafref") && violation.message().endsWith("does not exist");
    }

    /** Where it begins in a message; the message's length if it has none. */
    public static int indexIn(String message) {
        int start = message.lastIndexOf(START + "trimtab models waive ");
        if (start < 0) {
            return message.length();
        }
        return message.startsWith(IMPORT, start - IMPORT.length()) ? start - IMPORT.length() : start;
    }
}
