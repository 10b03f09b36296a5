package dev.trimtab.core.command;

import static dev.trimtab.core.authz.Source.PENDING_UNDO;
import static dev.trimtab.core.authz.Source.REFUSAL_UNDO;
import static dev.trimtab.core.authz.Source.SERVICE;
import static dev.trimtab.core.authz.Source.STOP;
import static dev.trimtab.core.authz.Source.UPGRADE;

import com.google.common.collect.ImmutableSet;
import dev.trimtab.core.authz.Source;
import java.util.Locale;

/**
 * The admission chain: what a command has to pass, in this order, and which sources are exempt. See ADR 87.
 *
 * <p>The first two make the candidate. The others see its real difference, and all of them run: any denial wins, and otherwise the first
 * one that diverts.
 */
public enum Check {
    /** The policy lets the principal write there. */
    RIGHTS(PENDING_UNDO, UPGRADE, SERVICE),
    /** Values are allocated, services are rendered, and the result fits the model, its plugin, and the references between targets. */
    MODEL,
    /** New settings of a feature can work. */
    SETTINGS(PENDING_UNDO, UPGRADE),
    /** Another model or version of a target leaves no rule without its nodes. */
    RULE_PATHS(PENDING_UNDO),
    /** What it adds fits into the quotas of its targets and into the heap. */
    MEMORY(PENDING_UNDO, UPGRADE, STOP),
    /** A loop stays inside its rules. */
    GUARD_RAILS(PENDING_UNDO, UPGRADE),
    /** No commit that waits for confirmation locks the target. */
    LOCK(PENDING_UNDO, UPGRADE),
    /** Neither a service nor Git owns the values; or it diverts to a branch. Git may change its own. */
    OWNERSHIP(PENDING_UNDO, UPGRADE, STOP, SERVICE),
    /** No rule wants a second person; or it diverts to reviewers. */
    APPROVAL(PENDING_UNDO, UPGRADE, STOP, REFUSAL_UNDO, SERVICE),
    /** Refuses nothing. It adds records that have to be committed with the change. */
    RECORDS;

    private final ImmutableSet<Source> exempt;

    Check(Source... exempt) {
        this.exempt = ImmutableSet.copyOf(exempt);
    }

    public boolean appliesTo(Source source) {
        return !exempt.contains(source);
    }

    /** As the API names it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
