package dev.trimtab.core.authz;

import java.util.Locale;

/**
 * The admission chain: what a command has to pass, in this order. {@link Source} says who is exempt. See ADR 87.
 *
 * <p>The first two make the candidate. The others see its real difference, and all of them run: any denial wins, and otherwise the first
 * one that diverts.
 */
public enum Check {
    /** The policy lets the principal write there; or it diverts a proposal to those who may. */
    RIGHTS,
    /** Values are allocated and rendered, and the result fits the model, its plugin, and the references between targets. */
    MODEL,
    /** New settings of a feature can work. */
    SETTINGS,
    /** Another model or version of a target leaves no rule without its nodes. */
    RULE_PATHS,
    /** The added data fits into the quotas of its targets and into the heap. */
    MEMORY,
    /** A loop stays inside its rules. */
    GUARD_RAILS,
    /** No commit that waits for confirmation locks the target. */
    LOCK,
    /** Neither a service nor Git owns the values; or it diverts to a branch. Git may change its own. */
    OWNERSHIP,
    /** The team's own rules in Open Policy Agent allow the change. They may ask for an approval. */
    POLICY,
    /** No rule wants a second person; or it diverts to reviewers. */
    APPROVAL,
    /** The request allows the destructive effects of the change. Only a change that no other check stops is asked about. */
    EFFECTS,

    /** Refuses nothing. It adds records that have to be committed with the change. */
    RECORDS;

    /** As the API names it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
