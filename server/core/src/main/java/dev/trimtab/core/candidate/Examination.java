package dev.trimtab.core.candidate;

import dev.trimtab.model.TargetId;
import java.util.Optional;
import java.util.Set;

/** What is known about the destructive effects of one command. Asked on a builder's thread, so it calls no backend. Source: ADR 168. */
public interface Examination {
    /** For a command whose effects need no consent. */
    Examination EXEMPT = _ -> Optional.of(Set.of());

    /**
     * Decides whether a candidate may be committed.
     *
     * @return the targets whose effects are not known, and which delivery has to examine; empty if the command's own thread has to find the
     *     effects first
     */
    Optional<Set<TargetId>> admit(Candidate candidate);
}
