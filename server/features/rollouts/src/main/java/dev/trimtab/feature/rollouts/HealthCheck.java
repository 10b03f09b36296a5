package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures the members of a rollout against the budgets of its policy, once. A member that has failed stays failed.
 *
 * <p>A member fails at once if it cannot take the change, or if it turns unhealthy after it was ready. Anything else may pass, as
 * when pods start or the server has just restarted, and has the policy's {@code ready-timeout}.
 */
final class HealthCheck {
    private static final int REASONS_MAX = 20;
    private static final int REASON_CHARS_MAX = 400;
    private static final int NAMES_MAX = 5;

    private final Policy policy;
    private final String noun;
    private final Map<String, String> failed;
    private final List<String> absent;

    /** Whether the absent members all answer, and only cannot be read. */
    private final boolean areUnread;

    /** How many of them have had their time. */
    private final long absentTooLong;

    private final List<Member> pending = new ArrayList<>();
    private final Instant unsettledSince;
    private final Duration waited;

    /**
     * @param memo as {@link #memo} gave it at the last poll
     * @param fresh the members that have not been ready with the change yet; one of them that is absent is waited for
     */
    HealthCheck(Rollout rollout, Subject subject, JsonNode memo, Set<String> fresh, Instant now) {
        policy = subject.policy();
        noun = subject.noun();
        failed = new TreeMap<>(rollout.members().failed());
        failed.putAll(failed(memo));
        unsettledSince = memo.has("unsettledSince")
                ? Instant.parse(memo.path("unsettledSince").asText())
                : now;
        waited = Duration.between(unsettledSince, now);
        Set<String> absentBefore = Set.copyOf(rollout.members().absent());
        subject.members(rollout.updated())
                .filter(member -> member.hasChange() && !member.isReady() && !failed.containsKey(member.name()))
                .forEach(member -> judge(
                        member,
                        fresh.contains(member.name()),
                        member.isOffline() && !absentBefore.contains(member.name())));
        absent = subject.members().stream()
                .filter(member -> member.isAbsent() && member.hold() == null && !failed.containsKey(member.name()))
                .map(Member::name)
                .toList();
        areUnread = subject.members(absent).allMatch(Member::isUnread);
        absentTooLong = subject.members(absent)
                .filter(member -> member.isLate(waited, policy))
                .count();
    }

    /** The failed members in a memo. */
    static Map<String, String> failed(JsonNode memo) {
        return memo.path("failed")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().asText()));
    }

    /** Counts a member as failed that answered when it got the change, and no longer does. */
    void lose(Member member) {
        fail(member, "lost after its change");
    }

    /** Adds the members to a memo whose change was undone because it has locked the server out. */
    static void noteLockedOut(ObjectNode memo, List<Member> members) {
        ObjectNode all = memo.withObjectProperty("failed");
        members.forEach(member -> all.put(
                member.name(),
                all.size() < REASONS_MAX ? "a new login fails after its change, so that is undone" : ""));
    }

    boolean hasFailed(Member member) {
        return failed.containsKey(member.name());
    }

    private void judge(Member member, boolean isFresh, boolean isLost) {
        Member.Health health = member.health();
        boolean isLate = member.isLate(waited, policy);
        if (isLost && isLate) {
            lose(member);
        } else if (member.isAbsent() && !isLost) {
            if (isFresh && !isLate) {
                pending.add(member);
            }
        } else if (health == Member.Health.FAILED || (health == Member.Health.UNHEALTHY && !isFresh)) {
            fail(member, health.word());
        } else if (isLate) {
            fail(member, "not ready after " + policy.readyTimeout().toSeconds() + " s");
        } else {
            pending.add(member);
        }
    }

    void fail(Member member, String what) {
        String reason = member.reason().isEmpty() ? what : what + ": " + member.reason();
        failed.put(member.name(), failed.size() < REASONS_MAX ? Ascii.truncate(reason, REASON_CHARS_MAX, "...") : "");
    }

    /** Why the rollout must stop; empty while the budgets hold. */
    Optional<String> problem() {
        if (failed.size() > policy.maxFailed()) {
            String example = failed.entrySet().stream()
                    .filter(one -> !one.getValue().isEmpty())
                    .map(one -> ". " + one.getKey() + ": " + one.getValue())
                    .findFirst()
                    .orElse("");
            return Optional.of(names(failed.keySet()) + " failed, and max-failed is " + policy.maxFailed() + example);
        }
        return absentTooLong > policy.maxAbsent()
                ? Optional.of(names(absent) + (areUnread ? " could not be read after the change" : " stayed absent")
                        + ", and max-absent is " + policy.maxAbsent())
                : Optional.empty();
    }

    /** Whether a member that has the change is still waited for. */
    boolean isPending() {
        return !pending.isEmpty();
    }

    private boolean hasTooManyAbsent() {
        return absent.size() > policy.maxAbsent();
    }

    /** Says what the wave waits for; empty if every member is ready or within a budget. */
    Optional<String> waitingFor() {
        if (hasTooManyAbsent()) {
            return Optional.of(names(absent) + (areUnread ? " to be readable" : " to come online") + " (max-absent is "
                    + policy.maxAbsent() + ")");
        }
        return pending.isEmpty() ? Optional.empty() : Optional.of("the " + noun + " to be ready");
    }

    /** What the next poll has to know. */
    ObjectNode memo() {
        ObjectNode memo = answer();
        if (waitingFor().isPresent()) {
            memo.put("unsettledSince", unsettledSince.toString());
        }
        return memo;
    }

    /** The members of {@link Rollout} that the check changes. */
    ObjectNode answer() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode().set("failed", Rollout.JSON.valueToTree(failed));
        problem().ifPresent(problem -> answer.put("problem", problem));
        return answer;
    }

    static String names(Collection<String> members) {
        return members.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (members.size() > NAMES_MAX ? " and " + (members.size() - NAMES_MAX) + " more" : "");
    }
}
