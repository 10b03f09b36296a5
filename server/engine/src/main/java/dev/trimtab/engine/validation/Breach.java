package dev.trimtab.engine.validation;

import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;

/** A violation with its identity: the rule and the instance. Immutable. Source: ADR 136. */
public final class Breach {
    private final String rule;
    private final Violation violation;
    private final String detail;
    private final int excess;

    record Identity(String rule, Path path, String detail) {}

    /**
     * @param detail what identifies the instance beside its path, such as the value of a reference. It may be a secret
     * @param excess by how many entries a list misses its bound; 0 for other rules
     */
    Breach(String rule, Violation violation, String detail, int excess) {
        this.rule = rule;
        this.violation = violation;
        this.detail = detail;
        this.excess = excess;
    }

    /** The rule's name. Empty for rules that cannot be waived: types, keys, and the statements of {@code trimtab-constraints}. */
    public String rule() {
        return rule;
    }

    public Violation violation() {
        return violation;
    }

    /** Whether an import may store it. An expression that cannot be decided would slow down every later change. */
    boolean isImportable() {
        return !rule.isEmpty() && !violation.rule().equals(Evaluation.UNDECIDED);
    }

    Identity identity() {
        return new Identity(isImportable() ? rule : rule + violation.message(), violation.path(), detail);
    }

    int excess() {
        return excess;
    }
}
