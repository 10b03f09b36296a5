package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Selector;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a change and a template have in common: the members are targets or places in them, and going back undoes each wave's transaction. */
abstract class OnTargets implements Subject {
    private static final long POLL_MILLIS = 200;
    private static final String NEWER = "somebody has changed its values since the rollout began";
    private static final int MEMBERS_PER_MILLI = 5;

    final Poll poll;
    private final Supplier<Map<String, Member>> members = Suppliers.memoize(this::read);

    /** Everything that one poll looks at. The {@code reader} gives targets with the rights of whoever asks. */
    record Poll(
            Kernel kernel,
            Order order,
            Rollout rollout,
            Policy policy,
            Evidence evidence,
            Function<String, VisibleTarget> reader) {}

    OnTargets(Poll poll) {
        this.poll = poll;
    }

    private Map<String, Member> read() {
        Set<String> updated = Set.copyOf(poll.rollout().updated());
        long lastForward = poll.rollout().lastForward();
        Instant now = poll.kernel().clock().instant();
        Map<String, Member> all = new LinkedHashMap<>();
        poll.order().places().forEach((name, place) -> {
            var target = new TargetId(place.target());
            poll.kernel().targets().find(target).ifPresent(view -> {
                long latest = poll.evidence().latest(target);
                boolean hasChange = updated.contains(name)
                        && (lastForward == 0
                                || (latest > 0
                                        && latest <= lastForward
                                        && !poll.rollout().undone().contains(latest)));
                Evidence.Report report = poll.evidence().of(target);
                if (hasChange && report.health().equals("ready")) {
                    report = fault(place)
                            .map(fault -> new Evidence.Report("unhealthy", fault, true))
                            .orElse(report);
                }
                boolean mayRunChange = latest > 0 && (hasChange || !report.isConfirmed());
                all.put(
                        name,
                        new Member(
                                name,
                                hasChange,
                                mayRunChange,
                                !hasChange && poll.order().hasOtherValues(name, view) ? NEWER : null,
                                report.health(),
                                report.health().equals("ready"),
                                report.reason(),
                                now,
                                null));
            });
        });
        return all;
    }

    /** What is wrong at a place whose backend has confirmed the change. */
    Optional<String> fault(Order.Place place) {
        return Optional.empty();
    }

    @Override
    public String title() {
        return poll.order().title();
    }

    @Override
    public String noun() {
        return poll.order().isOfPlaces() ? "places" : "targets";
    }

    @Override
    public Policy policy() {
        return poll.policy();
    }

    @Override
    public Collection<Member> members() {
        return members.get().values();
    }

    @Override
    public Optional<Member> member(String name) {
        return Optional.ofNullable(members.get().get(name));
    }

    @Override
    public Predicate<Member> group(String selector) {
        Set<String> matching = poll.kernel().targets().matching(Selector.parse(selector)).stream()
                .map(TargetId::value)
                .collect(Collectors.toSet());
        if (Collections.disjoint(matching, members.get().keySet())) {
            throw Planner.refusal(
                    "the selector '" + selector + "' of a wave matches none of the targets that would change");
        }
        return member -> matching.contains(member.name());
    }

    /** Those that are absent or have failed are judged by the budgets. */
    @Override
    public Collection<String> ownTargets() {
        return members().stream()
                .filter(member -> member.hasChange() && member.isReady())
                .map(Member::name)
                .toList();
    }

    @Override
    public Map<String, Rollout.Skip> left() {
        return Maps.filterKeys(poll.rollout().skipped(), members.get()::containsKey);
    }

    @Override
    public Result goBack(long transaction, String comment, ObjectNode answer) {
        Rollout rollout = poll.rollout();
        answer.put(
                "lastForward",
                rollout.lastForward() > 0 || rollout.made().isEmpty()
                        ? rollout.lastForward()
                        : rollout.made().getLast());
        answer.withArray("undone")
                .addAll(Rollout.JSON.<ArrayNode>valueToTree(rollout.undone()))
                .add(transaction);
        return commit(List.of(), transaction, comment, answer);
    }

    Result commit(List<Effect.Write> writes, String comment, ObjectNode answer) {
        String why = poll.order().comment();
        return commit(writes, 0, why.isEmpty() ? comment : comment + ": " + why, answer);
    }

    private Result commit(List<Effect.Write> writes, long undone, String comment, ObjectNode answer) {
        Order.Author author = poll.order().author();
        answer.set("transactions", Rollout.JSON.valueToTree(poll.rollout().made()));
        return writes.isEmpty() && undone == 0
                ? new StepFunction.Done(answer, "no target has to change")
                : new StepFunction.Commit(
                        new Effect.Change(
                                writes,
                                JsonNodeFactory.instance.objectNode(),
                                comment,
                                undone,
                                poll.order().template() == null),
                        answer,
                        false,
                        author == null ? null : author.principal());
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofMillis(POLL_MILLIS + poll.order().places().size() / MEMBERS_PER_MILLI);
    }

    static List<String> names(List<Member> members) {
        return Lists.transform(members, Member::name);
    }
}
