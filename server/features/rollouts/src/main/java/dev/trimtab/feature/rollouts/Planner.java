package dev.trimtab.feature.rollouts;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.queries.list.NaturalOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Divides the members into waves. */
final class Planner {
    /** The lists of names have to fit the records of {@link MemberLists}. */
    private static final int NAME_CHARS_MAX = 2_000_000;

    private static final int PERCENT = 100;

    private Planner() {}

    /** A share takes members that can be updated first, so that an early wave tests something. */
    static Rollout plan(Rollout rollout, Subject subject) {
        return plan(rollout, subject, subject.policy().waves());
    }

    static Rollout plan(Rollout rollout, Subject subject, List<Policy.WaveRule> rules) {
        Set<Member> left = subject.members().stream()
                .sorted(Comparator.<Member, Boolean>comparing(
                                member -> member.skip().isPresent() || member.hasChange())
                        .thenComparing(Member::name, subject.hasGivenOrder() ? (_, _) -> 0 : NaturalOrder::compare))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (left.stream().mapToLong(member -> member.name().length()).sum() > NAME_CHARS_MAX) {
            throw refusal("the names of a rollout's " + subject.noun() + " have at most " + NAME_CHARS_MAX
                    + " characters together; split it");
        }
        int all = left.size();
        List<Rollout.Wave> waves = new ArrayList<>();
        for (Policy.WaveRule rule : rules) {
            List<Member> members = rule.group().isEmpty()
                    ? left.stream()
                            .limit(Math.max(rule.count(), Math.ceilDiv(all * rule.percent(), PERCENT)))
                            .toList()
                    : left.stream().filter(subject.group(rule.group())).toList();
            members.forEach(left::remove);
            waves.add(wave(rule.name(), members));
        }
        waves.add(wave("rest", left));
        return rollout.at(
                waves.stream().filter(wave -> !wave.clusters().isEmpty()).toList(), 0, Map.of(), Map.of());
    }

    private static Rollout.Wave wave(String name, Collection<Member> members) {
        return new Rollout.Wave(
                name,
                members.stream().map(Member::name).sorted(NaturalOrder::compare).toList());
    }

    static FailureException refusal(String reason) {
        return new Failure.FailedPrecondition(reason).asException();
    }
}
