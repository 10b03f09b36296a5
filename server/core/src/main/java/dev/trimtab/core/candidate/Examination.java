package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;

/** What is known about the destructive effects of one command. Asked on a builder's thread, so it calls no backend. Source: ADR 168. */
public interface Examination {
    /** For a command that no backend gets. */
    Examination EXEMPT = (_, _) -> Optional.of(Map.of());

    /**
     * Decides whether a candidate may be committed.
     *
     * @param source as the admission chain has classified the command
     * @return the lineages that tell delivery what it may do, where the command's own do not; empty if the command's own thread has to
     *     find the effects first
     */
    Optional<Map<TargetId, Lineage>> admit(Candidate candidate, Source source);
}
