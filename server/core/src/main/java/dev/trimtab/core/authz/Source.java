package dev.trimtab.core.authz;

import static dev.trimtab.core.authz.Check.APPROVAL;
import static dev.trimtab.core.authz.Check.EFFECTS;
import static dev.trimtab.core.authz.Check.GUARD_RAILS;
import static dev.trimtab.core.authz.Check.LOCK;
import static dev.trimtab.core.authz.Check.MEMORY;
import static dev.trimtab.core.authz.Check.OWNERSHIP;
import static dev.trimtab.core.authz.Check.RIGHTS;
import static dev.trimtab.core.authz.Check.RULE_PATHS;
import static dev.trimtab.core.authz.Check.SETTINGS;
import static dev.trimtab.core.authz.Source.Trait.AUTOMATIC;
import static dev.trimtab.core.authz.Source.Trait.ENDS_PENDING_COMMIT;
import static dev.trimtab.core.authz.Source.Trait.FROM_FILES;
import static dev.trimtab.core.authz.Source.Trait.INTERACTIVE;
import static dev.trimtab.core.authz.Source.Trait.NO_ALLOCATION;
import static dev.trimtab.core.authz.Source.Trait.PROPOSES;
import static dev.trimtab.core.authz.Source.Trait.PUBLIC_ERRORS;
import static dev.trimtab.core.authz.Source.Trait.REQUESTS_APPROVAL;
import static dev.trimtab.core.authz.Source.Trait.RESTORES_RENDERED;
import static dev.trimtab.core.authz.Source.Trait.RESTORES_SERVER;
import static dev.trimtab.core.authz.Source.Trait.STOPS;
import static dev.trimtab.core.authz.Source.Trait.UNATTENDED;
import static dev.trimtab.core.authz.Source.Trait.UNDO;
import static dev.trimtab.core.authz.Source.Trait.UNDO_AT_BACKENDS;

import com.google.common.collect.ImmutableSet;

/**
 * The source of a command, with its traits and the checks that it is exempt from. Only the server sets it.
 * Other code asks this table, and never compares sources.
 */
public enum Source {
    /** A person or a program, through any edge. */
    CLIENT(has(INTERACTIVE)),
    CLIENT_UNDO(has(INTERACTIVE, UNDO, UNDO_AT_BACKENDS)),
    /** A client that may only propose, or asks for that. A lock concerns whoever commits the proposal. */
    PROPOSAL(has(INTERACTIVE, PROPOSES), LOCK),
    PROPOSED_UNDO(has(INTERACTIVE, PROPOSES, UNDO, UNDO_AT_BACKENDS), LOCK),
    WORKFLOW(has(REQUESTS_APPROVAL)),
    /** A workflow undoes somebody else's transaction, or says itself what its undo consists of. */
    WORKFLOW_UNDO(has(REQUESTS_APPROVAL, UNDO, UNDO_AT_BACKENDS)),
    /** A workflow undoes its own transaction, which was approved with that possibility. */
    COMPENSATION(has(AUTOMATIC, UNDO, UNDO_AT_BACKENDS), APPROVAL, EFFECTS),
    /** Undoes a transaction that a backend refused, as its author asked. */
    REFUSAL_UNDO(has(AUTOMATIC, UNDO, UNDO_AT_BACKENDS), APPROVAL, EFFECTS),
    /** Undoes a pending commit on request. The commit may have taken away what would allow that. */
    CANCELLATION(
            has(AUTOMATIC, UNDO, UNDO_AT_BACKENDS, ENDS_PENDING_COMMIT),
            RIGHTS,
            SETTINGS,
            RULE_PATHS,
            MEMORY,
            GUARD_RAILS,
            OWNERSHIP,
            APPROVAL,
            EFFECTS),
    /** Undoes a pending commit at its deadline. */
    EXPIRY(
            has(AUTOMATIC, UNDO, UNDO_AT_BACKENDS, ENDS_PENDING_COMMIT, UNATTENDED),
            RIGHTS,
            SETTINGS,
            RULE_PATHS,
            MEMORY,
            GUARD_RAILS,
            OWNERSHIP,
            APPROVAL,
            EFFECTS),
    /** A commit of a repository, or a latched value. */
    GIT(has(FROM_FILES, REQUESTS_APPROVAL)),
    /** A commit that calls itself a revert. Nothing proves that, so every rule holds. */
    GIT_REVERT(has(FROM_FILES, REQUESTS_APPROVAL, UNDO_AT_BACKENDS)),
    /** Restores a server from a repository. */
    RECOVERY(has(FROM_FILES, REQUESTS_APPROVAL, UNDO, UNDO_AT_BACKENDS, RESTORES_SERVER, NO_ALLOCATION), EFFECTS),
    RECOVERY_WITH_ALLOCATION(has(FROM_FILES, REQUESTS_APPROVAL, UNDO, UNDO_AT_BACKENDS, RESTORES_SERVER), EFFECTS),
    /** The plugin folder, and values that are adopted from a backend. */
    SERVER(has(PUBLIC_ERRORS), EFFECTS),

    /** The periodic import of an observed device. It records what has happened, so there is nothing to approve. */
    OBSERVATION(has(PUBLIC_ERRORS), APPROVAL, EFFECTS),
    /** Writes rendered values again, when their override has ended. They were checked when they were rendered. */
    RENDERER(has(RESTORES_RENDERED), RIGHTS, OWNERSHIP, APPROVAL, EFFECTS),
    /** Pauses automation, removes an account or suspends SIM cards, and does nothing else. */
    STOP(has(STOPS), MEMORY, OWNERSHIP, APPROVAL, EFFECTS),
    /** Gives stored values the form of this release, which changes no meaning. */
    UPGRADE(has(UNATTENDED), RIGHTS, SETTINGS, MEMORY, GUARD_RAILS, LOCK, OWNERSHIP, APPROVAL, EFFECTS);

    public enum Trait {
        /** A client waits for the answer. A lock refuses even a command that changes nothing, and the command can count as a stop. */
        INTERACTIVE,
        /** It is never committed, and changes no record. Its difference becomes a change request. */
        PROPOSES,
        /** If it needs an approval, the server files the request. */
        REQUESTS_APPROVAL,
        /** It brings back earlier values. Plugins are told so, and the number of its operations has no bound. */
        UNDO,
        /** Adapters are told that it is an undo, and keep the objects that they adopted. */
        UNDO_AT_BACKENDS,
        /** The server undoes exactly one transaction, as was agreed when that was made. Templates' roles are not checked again. */
        AUTOMATIC,
        ENDS_PENDING_COMMIT,
        /** Nobody has decided on it, so loops do not back off. */
        UNATTENDED,
        /** It states all of people's values, and may change those that Git owns. */
        FROM_FILES,
        /** It brings the roles in the same transaction, so templates' roles are not checked. */
        RESTORES_SERVER,
        /** It is refused if a value has to be allocated: the backends still have the earlier one. */
        NO_ALLOCATION,
        /** Its errors are shown in a target's state, so they name nothing of other targets. */
        PUBLIC_ERRORS,
        /** It ends the overrides of the nodes that it names. */
        RESTORES_RENDERED,
        /** It passes a lock unless that prevents the undo, and outlasts Git's value. */
        STOPS
    }

    private final ImmutableSet<Trait> traits;
    private final ImmutableSet<Check> exemptions;

    Source(ImmutableSet<Trait> traits, Check... exemptions) {
        this.traits = traits;
        this.exemptions = ImmutableSet.copyOf(exemptions);
    }

    private static ImmutableSet<Trait> has(Trait... traits) {
        return ImmutableSet.copyOf(traits);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whatever skips the approvals skips the policy too. */
    public boolean mustPass(Check check) {
        return !exemptions.contains(check == Check.POLICY ? Check.APPROVAL : check);
    }

    /** The source of an undo that a client or a workflow asks for. */
    public Source undo() {
        return switch (this) {
            case CLIENT -> CLIENT_UNDO;
            case PROPOSAL -> PROPOSED_UNDO;
            case WORKFLOW -> WORKFLOW_UNDO;
            default -> throw new IllegalStateException(this + " asks for no undo");
        };
    }
}
