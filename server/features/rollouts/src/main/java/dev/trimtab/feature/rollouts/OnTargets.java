package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.feature.rollouts.Member.Health;
import dev.trimtab.feature.rollouts.Member.Hold;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** What a change and a template have in common: the members are targets or places in them, and going back undoes each wave's transaction. */
abstract class OnTargets implements Subject {
    private static final long POLL_MILLIS = 200;
    private static final int MEMBERS_PER_MILLI = 5;
    private static final int ASKED_AT_ONCE = 200;

    final Poll poll;
    private Supplier<Map<String, Member>> members = Suppliers.memoize(this::read);

    /** Everything that one poll looks at. The {@code reader} gives targets with the rights of whoever asks. */
    record Poll(
            Kernel kernel,
            Backends backends,
            String instance,
            Set<String> superseded,
            Order order,
            Rollout rollout,
            Policy policy,
            Verifications verifications,
            Evidence evidence,
            Function<String, VisibleTarget> reader) {}

    OnTargets(Poll poll) {
        this.poll = poll;
    }

    private Map<String, Member> read() {
        Set<String> updated = Set.copyOf(poll.rollout().updated());
        long lastForward = poll.rollout().commits().lastForward();
        Instant now = poll.kernel().clock().instant();
        Map<String, Member> all = new LinkedHashMap<>();
        Set<String> deselected = poll.order().deselected(poll.kernel().targets());
        poll.order().places().forEach((name, place) -> {
            var target = new TargetId(place.target());
            poll.kernel().targets().find(target).ifPresent(view -> {
                long latest = poll.evidence().latest(target);
                boolean hasChange = updated.contains(name)
                        && (lastForward == 0
                                ? !poll.evidence().wasTakenBack(target)
                                : latest > 0
                                        && latest <= lastForward
                                        && !poll.rollout().commits().undone().contains(latest));
                Evidence.Report report = poll.evidence().of(target);
                if (hasChange && poll.evidence().wasCancelled(target)) {
                    report = new Evidence.Report(
                            Health.FAILED, Member.Cause.OTHER, "its change was not confirmed, and is undone", false);
                } else if (hasChange && report.health() == Health.READY) {
                    report = fault(place)
                            .map(fault -> new Evidence.Report(Health.UNHEALTHY, Member.Cause.OTHER, fault, true))
                            .orElse(report);
                }
                Hold hold = null;
                boolean isDue = !updated.contains(name);
                if (!hasChange
                        && (poll.order().hasOtherValues(name, view)
                                || (isDue ? poll.superseded().contains(name) : keepsNewer(name)))) {
                    hold = Hold.NEWER;
                } else if (isDue && deselected.contains(name)) {
                    hold = Hold.DESELECTED;
                } else if (isDue && !isOneWave() && !poll.order().mayOverwrite() && hasDrifted(name, target)) {
                    hold = Hold.DRIFTED;
                }
                boolean mayRunChange = latest > 0 && (hasChange || !report.isConfirmed());
                all.put(
                        name,
                        new Member(
                                name,
                                hasChange,
                                mayRunChange,
                                hold,
                                report.health(),
                                report.health() == Health.READY,
                                report.cause(),
                                report.health() != Health.READY
                                        && poll.backends().limitsCalls(target),
                                report.reason(),
                                now,
                                null));
            });
        });
        return all;
    }

    private boolean keepsNewer(String member) {
        return poll.order().undo() != null && poll.rollout().members().skipped().containsKey(member);
    }

    private boolean hasDrifted(String member, TargetId target) {
        return poll.backends().lastDrift(target).stream()
                .flatMap(one -> one.drift().stream())
                .flatMap(drift -> Stream.concat(drift.edits().stream(), drift.unfit().stream()))
                .filter(edit -> !poll.order().keeps(member, edit.path()))
                .anyMatch(edit -> poll.order().changed(member).anyMatch(path -> Order.overlap(path, edit.path())));
    }

    @Override
    public void compare(Collection<String> names, Instant since) {
        Predicate<TargetId> isFresh = target -> poll.backends().lastDrift(target).stream()
                .allMatch(one -> one.drift()
                        .filter(drift -> drift.checked().isAfter(since))
                        .isPresent());
        compare(members(names)
                .filter(member -> !member.isAbsent() && !isFresh.test(target(member)))
                .toList());
    }

    private void compare(List<Member> some) {
        var _ = ask(some, target -> poll.backends().drift(target).isEmpty());
        members = Suppliers.memoize(this::read);
    }

    @Override
    public void readAgain(Collection<String> names) {
        List<Member> due = members(names)
                .filter(member -> member.isUnread() && poll.verifications().mayReadAgain(target(member)))
                .toList();
        if (!due.isEmpty()) {
            compare(due);
        }
    }

    @Override
    public List<Member> silent(List<Member> some) {
        // Nothing follows the comparison of a single wave, so its login is the newest answer.
        Set<String> answered =
                verifier().filter(_ -> isOneWave()).map(Verifier::loggedIn).orElse(Set.of());
        Set<TargetId> silent = ask(
                some,
                target -> !answered.contains(target.value()) && !poll.backends().answers(target));
        return some.stream().filter(member -> silent.contains(target(member))).toList();
    }

    @Override
    public List<String> unread() {
        return names(members().stream()
                .filter(member -> poll.evidence().isUnread(target(member)))
                .toList());
    }

    /** The targets of some members for which a question to their backends is true. */
    private Set<TargetId> ask(List<Member> some, Predicate<TargetId> question) {
        return some.stream()
                .map(this::target)
                .distinct()
                .filter(poll.backends()::drives)
                .gather(Gatherers.mapConcurrent(
                        ASKED_AT_ONCE, target -> Optional.of(target).filter(question)))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private TargetId target(Member member) {
        return new TargetId(
                Objects.requireNonNull(poll.order().places().get(member.name())).target());
    }

    /** The id of a rollout's unconfirmed wave. */
    static String commitId(String instance) {
        return "rollout-" + instance;
    }

    private ConfirmedCommits commits() {
        return poll.kernel().transactions().confirmedCommits();
    }

    @Override
    public Optional<Instant> confirmBy() {
        return commits()
                .deadline(commitId(poll.instance()), poll.rollout().commits().transaction())
                .map(deadline -> deadline.minus(
                        policy().confirmWithin().orElse(Confirmation.WITHIN_MAX).dividedBy(2)));
    }

    @Override
    public List<Member> confirm() {
        long wave = poll.rollout().commits().transaction();
        List<Member> sent = members().stream()
                .filter(member -> member.hasChange() && poll.evidence().latest(target(member)) == wave)
                .toList();
        Set<TargetId> lost = new HashSet<>();
        silent(sent.stream().filter(Member::isReady).toList()).forEach(member -> lost.add(target(member)));
        // A device that limits our calls has answered. If its change fails later, the rollout undoes that.
        sent.stream()
                .filter(member -> !member.isReady() && !(member.isThrottled() && member.health() != Health.FAILED))
                .forEach(member -> lost.add(target(member)));
        Set<TargetId> lockedOut = verifier()
                        .filter(one -> one.gate().expectsLostLogin() || one.hasPassed())
                        .isPresent()
                ? Set.of()
                : ask(
                        sent.stream()
                                .filter(member -> !lost.contains(target(member)))
                                .toList(),
                        target -> poll.backends()
                                .logIn(target)
                                .filter(login -> !login.failure().isEmpty())
                                .isPresent());
        lost.addAll(lockedOut);
        commits()
                .settle(
                        commitId(poll.instance()),
                        wave,
                        "was not confirmed here",
                        target -> lost.size() == sent.size() || lost.contains(target));
        return sent.stream()
                .filter(member -> lockedOut.contains(target(member)))
                .toList();
    }

    @Override
    public Optional<Verifier> verifier() {
        return policy().health().filter(_ -> poll.order().undo() == null).map(gate -> new Verifier(poll, gate));
    }

    @Override
    public boolean isOneWave() {
        return poll.order().watchOrNone().isOneWave();
    }

    /** What is wrong at a place whose backend has confirmed the change. */
    Optional<String> fault(Order.Place place) {
        return Optional.empty();
    }

    @Override
    public String title() {
        Order order = poll.order();
        return order.comment().isEmpty() ? order.title() : order.comment();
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

    /** Members that have refused the change, or were absent before it, are judged by the budgets alone. */
    @Override
    public Collection<String> ownTargets() {
        Set<String> absentBefore = Set.copyOf(poll.rollout().members().absent());
        return members().stream()
                .filter(member -> member.hasChange()
                        && (member.isReady()
                                || (member.isOffline()
                                        && !absentBefore.contains(member.name())
                                        && !poll.evidence().wasCancelled(target(member)))))
                .map(Member::name)
                .toList();
    }

    @Override
    public Map<String, Rollout.Skip> left() {
        return Maps.filterKeys(poll.rollout().members().skipped(), members.get()::containsKey);
    }

    @Override
    public Result goBack(long transaction, String comment, ObjectNode answer) {
        verifier().ifPresent(one -> one.noteUncompared(transaction));
        commits()
                .settle(
                        commitId(poll.instance()),
                        transaction,
                        "was taken back by rollout " + poll.instance(),
                        _ -> true);
        return commit(List.of(), transaction, comment, noteUndone(transaction, answer));
    }

    /** The transaction comes from the order, since an edited workflow could name any. */
    @Override
    public Result undo(int wave, String comment, ObjectNode answer) {
        Order.Undo undo = poll.order().undo();
        if (undo == null || wave < 1 || wave > undo.transactions().size()) {
            return Subject.super.undo(wave, comment, answer);
        }
        long transaction = undo.transactions().get(wave - 1);
        Map<String, Rollout.Skip> kept = new TreeMap<>(poll.rollout().members().skipped());
        poll.kernel()
                .transactions()
                .rollbacks()
                .changedSince(transaction)
                .forEach(target -> kept.put(target.value(), Rollout.Skip.HELD));
        noteUndone(transaction, answer).set("skipped", Rollout.JSON.valueToTree(kept));
        answer.set(
                "transactions",
                Rollout.JSON.valueToTree(poll.rollout().commits().made()));
        return new StepFunction.Commit(
                new Effect.Change(
                        List.of(), JsonNodeFactory.instance.objectNode(), comment, transaction, undo.keepsNewer()),
                answer,
                true,
                Objects.requireNonNull(poll.order().author()).principal());
    }

    /** A finished rollout takes back only what a member has got when it caught up. The others keep the change. */
    private ObjectNode noteUndone(long transaction, ObjectNode answer) {
        Rollout rollout = poll.rollout();
        answer.put(
                "lastForward",
                rollout.commits().lastForward() > 0
                                || rollout.commits().made().isEmpty()
                                || rollout.position().isFinished()
                        ? rollout.commits().lastForward()
                        : rollout.commits().made().getLast());
        answer.withArray("undone")
                .addAll(Rollout.JSON.<ArrayNode>valueToTree(rollout.commits().undone()))
                .add(transaction);
        return answer;
    }

    Result commit(List<Effect.Write> writes, String comment, ObjectNode answer) {
        return commit(writes, 0, comment, answer);
    }

    private Result commit(List<Effect.Write> writes, long undone, String comment, ObjectNode answer) {
        Order.Author author = poll.order().author();
        answer.set(
                "transactions",
                Rollout.JSON.valueToTree(poll.rollout().commits().made()));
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
                        author == null ? null : author.principal(),
                        policy().confirmWithin()
                                .filter(_ -> undone == 0 && poll.order().template() == null)
                                .map(within -> new Confirmation(commitId(poll.instance()), within))
                                .orElse(null),
                        undone == 0 && verifier().isPresent());
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofMillis(POLL_MILLIS + poll.order().places().size() / MEMBERS_PER_MILLI);
    }

    static List<String> names(List<Member> members) {
        return Lists.transform(members, Member::name);
    }
}
