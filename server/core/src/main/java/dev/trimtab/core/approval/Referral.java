package dev.trimtab.core.approval;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Diversion;
import dev.trimtab.core.command.Objection;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Diverts a change to reviewers.
 *
 * @param rules that it falls under, each with its approver groups
 * @param targets those in which it changes what a rule protects
 */
public record Referral(
        Approvals approvals, Difference difference, SortedMap<String, Set<String>> rules, List<TargetId> targets)
        implements Diversion {
    /** The one among the objections to a dry run. */
    public static Optional<Referral> among(List<Objection> objections) {
        return objections.stream()
                .flatMap(one -> Stream.ofNullable(
                        one instanceof Objection.Diverted(var _, Referral referral) ? referral : null))
                .findFirst();
    }

    @Override
    public String describe() {
        return Approvals.needs(rules);
    }

    @Override
    public FailureException carryOut(Command command) {
        return approvals.refusal(command, this, false);
    }
}
