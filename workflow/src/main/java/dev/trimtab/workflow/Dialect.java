package dev.trimtab.workflow;

/** The rules by which a definition is run. An instance keeps the dialect that it began with. See ADR 41. */
public enum Dialect {
    /**
     * Of instances that began in data format 2: no URI templates, no {@code $task}, {@code $input} in few places, {@code count} retries
     * after the first attempt, whole units in durations, and no expression with blanks around it.
     */
    ORIGINAL,
    /** As the Open Workflow Specification 1.0 has it. */
    STANDARD;

    /** Whether a text of a definition is an expression where texts are allowed too. */
    boolean isExpression(String text) {
        return Query.isMarked(this == ORIGINAL ? text : text.strip());
    }
}
