package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Comparators;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.Signature;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Done;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The functions {@code rollout.*}, for one poll. The workflows {@code rollout}, {@code change-rollout} and {@code rolling-change} put them in order. */
public final class RolloutSteps {
    /** A comparison that is older is repeated before a member gets the change. */
    private static final Duration COMPARISON_AGE = Duration.ofSeconds(30);

    private static final Duration DRIFT_AGE_MIN = Duration.ofSeconds(5);

    static final String NOT_REACHED = "not reached";

    /** The status of the problem with which a rollout stops if a member may still have the change after the undo. */
    static final int UNCONFIRMED_UNDO = 504;

    private static final String BASELINE = "a target of the wave to report something that works";

    private final Invocation call;
    private final ReadService reads;
    private final Rollout rollout;
    private final Subject subject;
    private final JsonNode memo;

    private interface Step {
        Result of(RolloutSteps steps) throws ProblemException;
    }

    private RolloutSteps(Invocation call, Subjects subjects) throws ProblemException {
        this.call = call;
        reads = subjects.reads();
        rollout = Rollout.of(subjects.lists.whole(call.arguments().path("rollout")))
                .orElseThrow(() -> problem("'rollout' is not what rollout.plan gives"));
        memo = subjects.lists.whole(call.memo());
        subject = subjects.of(call.instance(), rollout, call.targets());
    }

    static void addTo(Library library, Subjects subjects, Schedules schedules) {
        Function<Step, StepFunction> polled = step -> call -> {
            var steps = new RolloutSteps(call, subjects);
            Result result = step.of(steps);
            JsonNode kept = switch (result) {
                case Done done -> done.value();
                case StepFunction.Wait wait -> wait.memo();
                case StepFunction.Pause pause -> pause.memo();
                case StepFunction.Commit commit -> commit.value();
            };
            subjects.lists.shorten((ObjectNode) kept, steps.rollout, call.isDryRun());
            return result;
        };
        Signature ofRollout = Signature.of("rollout");
        library.add(
                "rollout.start-wave",
                Signature.of("rollout", "wave"),
                polled.apply(steps -> steps.startWave(schedules)));
        library.add("rollout.soak", ofRollout, polled.apply(RolloutSteps::soak));
        library.add("rollout.finish", ofRollout, polled.apply(RolloutSteps::finish));
        library.add("rollout.catch-up", Signature.of("rollout", "within"), polled.apply(RolloutSteps::catchUp));
        library.add("rollout.settle", ofRollout, polled.apply(RolloutSteps::settle));
        library.add(
                "rollout.go-back",
                new Signature(List.of("rollout"), List.of("transaction")),
                polled.apply(RolloutSteps::goBack));
        library.add("rollout.undo-wave", Signature.of("rollout", "wave"), polled.apply(RolloutSteps::undoWave));
        library.add("rollout.await-back", ofRollout, polled.apply(RolloutSteps::awaitBack));
    }

    /** Of the waves that were healthy on another server, only the last is waited for again, with all their clusters and its gate. */
    private Result healthyWave(int wave) {
        ObjectNode answer = answer(
                JsonNodeFactory.instance.objectNode(),
                wave < rollout.position().resumed() ? Rollout.Stage.GATE : Rollout.Stage.DEPLOYING,
                rollout.members().skipped());
        return new Done(
                answer.set("joined", Rollout.JSON.valueToTree(rollout.updated())),
                "the wave was healthy before the recovery");
    }

    /** Gives the change to the wave's members, and to those skipped earlier that can take it by now. */
    private Result startWave(Schedules schedules) {
        int wave = call.arguments().path("wave").asInt();
        if (wave >= 1 && wave <= rollout.position().resumed()) {
            return healthyWave(wave);
        }
        HealthCheck check = check(Set.of());
        Optional<StartGate> gate = wave == 1 ? schedules.gate(call, subject) : Optional.empty();
        return gate.flatMap(StartGate::unlessDue)
                .or(() -> blocked(check))
                .or(() -> alarmAtStart().map(reason -> await(check.memo(), reason)))
                .or(() -> closedWindow().map(reason -> await(check.memo().put(RolloutAlarms.PLANNED, true), reason)))
                .or(() -> lost(check))
                .or(() -> gate.flatMap(StartGate::unlessAsReviewed))
                .orElseGet(() -> start(wave, gate.map(StartGate::opens).orElse(call.since()), check.answer()));
    }

    /** @param since when the wave became due */
    private Result start(int wave, Instant since, ObjectNode answer) {
        Set<String> due = new LinkedHashSet<>(rollout.position().clusters(wave));
        rollout.updated().forEach(due::remove);
        compare(subject.isOneWave() ? Set.of() : due);
        Map<String, Rollout.Skip> skipped = new TreeMap<>();
        List<Member> started = new ArrayList<>();
        subject.members(due)
                .forEach(member -> subject.skip(member)
                        .filter(_ -> !member.hasChange())
                        .ifPresentOrElse(skip -> skipped.put(member.name(), skip), () -> started.add(member)));
        if (subject.isOneWave() && !skipped.isEmpty()) {
            return new Done(
                    answer.put(
                            "problem",
                            "nothing is changed, because a target has changed or gone offline since the request"),
                    "");
        }
        if (!hasBaseline(started)) {
            return subject.verifier().orElseThrow().isBaselineLate(Duration.between(since, call.now()))
                    ? new Done(answer.put("problem", "nothing can be watched at the targets of wave " + wave), "")
                    : new StepFunction.Wait(answer, BASELINE, Verifier.POLL);
        }
        List<String> names = names(started.stream());
        answer(answer, Rollout.Stage.DEPLOYING, skipped).put("wave", wave);
        answer.set(
                "joined",
                Rollout.JSON.valueToTree(names.stream()
                        .filter(rollout.members().skipped()::containsKey)
                        .toList()));
        return subject.start(
                started,
                (subject.isOneWave()
                                ? ""
                                : "Wave " + wave + " of "
                                        + rollout.position().waves().size() + ": ")
                        + subject.title()
                        + on(names),
                noteHealth(answer, started));
    }

    private boolean hasBaseline(List<Member> started) {
        return call.isDryRun()
                || started.isEmpty()
                || subject.verifier()
                        .map(one -> one.noteBaseline(
                                started,
                                Comparators.max(call.since(), call.now().minus(Verifier.POLL.multipliedBy(2)))))
                        .orElse(true);
    }

    private boolean isLate(Instant since) {
        return !call.now().isBefore(since.plus(subject.policy().readyTimeout()));
    }

    /** Notes the members that are absent or not ready before their wave. */
    private ObjectNode noteHealth(ObjectNode answer, List<Member> started) {
        answer.set(
                "absent",
                Rollout.JSON.valueToTree(
                        names(Stream.concat(subject.members(rollout.members().absent()), started.stream())
                                .filter(Member::isAbsent))));
        List<String> unready = names(started.stream().filter(member -> !member.isReady()));
        if (!unready.isEmpty()) {
            answer.set(
                    "unready",
                    Rollout.JSON.valueToTree(Stream.concat(rollout.members().unready().stream(), unready.stream())
                            .toList()));
        }
        return answer;
    }

    private void compare(Collection<String> due) {
        if (!call.isDryRun()) {
            subject.compare(
                    due, Collections.max(List.of(call.since(), call.now().minus(COMPARISON_AGE))));
        }
    }

    /** Somebody may have mended the drift that holds a member. The longer it has lasted, the more rarely the device is asked. */
    private void compareDrifted() {
        List<String> held = names(subject.members(rollout.members().skipped().keySet())
                .filter(member -> member.hold() == Member.Hold.DRIFTED));
        if (!held.isEmpty()) {
            Duration age = Comparators.max(
                    DRIFT_AGE_MIN, Duration.between(call.since(), call.now()).dividedBy(2));
            subject.compare(held, call.now().minus(age));
        }
    }

    /** The readers of each target see the comment, and may not know the other targets. */
    private String on(List<String> names) {
        return rollout.goal().kind() == null ? " on " + HealthCheck.names(names) : "";
    }

    private static List<String> names(Stream<Member> members) {
        return members.map(Member::name).toList();
    }

    /** Waits until the wave is ready and has stayed so for the soak time. Answers with the gate. */
    private Result soak() {
        if (rollout.position().wave() == rollout.position().resumed()
                && rollout.position().stage() == Rollout.Stage.GATE) {
            return new Done(JsonNodeFactory.instance.objectNode(), "the wave was healthy before the recovery");
        }
        if (call.isDryRun()) {
            return await(
                    gate(JsonNodeFactory.instance.objectNode()),
                    "wave " + rollout.position().wave() + " to be ready and to soak");
        }
        if (isConfirmationDue()) {
            return confirm(memo.deepCopy());
        }
        boolean wasReady = call.memo().has("wasReady");
        if (!wasReady) {
            subject.readAgain(rollout.position().clusters(rollout.position().wave()));
        }
        HealthCheck check = check(wasReady ? Set.of() : fresh());
        if (check.problem().isPresent()) {
            return new Done(check.answer(), "");
        }
        ObjectNode next = check.memo();
        if (check.waitingFor().isPresent()) { // the soak time begins again afterwards
            return await(
                    wasReady ? next.put("wasReady", true) : next,
                    check.waitingFor().get());
        }
        boolean isSoaking = call.memo().has("soakEnds");
        Duration soakTime = subject.policy().soakTime();
        Instant begun =
                isSoaking ? Instant.parse(call.memo().path("soakEnds").asText()).minus(soakTime) : call.now();
        // A pause moves this time, since nobody watches the members meanwhile. Their alarms count all the same.
        Instant watched = Instant.parse(call.memo().path("soakingSince").asText(begun.toString()));
        Instant end = watched.plus(soakTime);
        SoakGate gate = soakGate().alarms(begun).bounds();
        if (gate.closed().isPresent()) {
            return atClosedGate(gate, isSoaking, check);
        }
        next.put("wasReady", true)
                .put("soakEnds", begun.plus(soakTime).toString())
                .put("soakingSince", watched.toString());
        if (call.now().isBefore(end)) {
            return await(
                    next.put(RolloutAlarms.PLANNED, true),
                    (subject.isOneWave() ? "the change to settle" : "the soak time") + ", until "
                            + end.truncatedTo(ChronoUnit.SECONDS));
        }
        List<String> stale = subject.policy().soakTime().isZero() ? List.of() : notObservedSince(end);
        return stale.isEmpty()
                ? compared(check, next, end).orElseGet(() -> afterSoak(check, next))
                : await(next, HealthCheck.names(stale) + " to be observed after the soak time");
    }

    /** The result if something does not work as before the wave. */
    private Optional<Result> compared(HealthCheck check, ObjectNode next, Instant soakEnd) {
        Duration waited = Duration.between(soakEnd, call.now());
        Verifier.Finding finding =
                subject.verifier().map(one -> one.compare(waited)).orElse(Verifier.Finding.WORKS);
        return switch (finding) {
            case WORKS -> Optional.empty();
            case OPEN -> Optional.of(new StepFunction.Wait(next, finding.text, Verifier.pause(waited)));
            case LOST, UNKNOWN -> Optional.of(new Done(check.answer().put("problem", finding.text), ""));
        };
    }

    private boolean isConfirmationDue() {
        return subject.confirmBy().filter(time -> !call.now().isBefore(time)).isPresent();
    }

    /** The next poll finds the members that were undone. */
    private Result confirm(ObjectNode next) {
        HealthCheck.noteLockedOut(next, subject.confirm());
        return await(next, "the confirmation of the wave");
    }

    /** A connection outlasts the change that cuts it, so all members that have the change are asked before each step. */
    private boolean findsLost(HealthCheck check) {
        List<Member> silent = call.isDryRun() ? List.of() : subject.silent(ready(rollout.updated(), check));
        silent.forEach(check::lose);
        return !silent.isEmpty();
    }

    private Optional<Result> lost(HealthCheck check) {
        return findsLost(check) ? blocked(check) : Optional.empty();
    }

    /** A wave in which no member is ready proves nothing. */
    private Result afterSoak(HealthCheck check, ObjectNode next) {
        if (subject.confirmBy().isPresent()) {
            return confirm(next);
        }
        if (findsLost(check)) {
            return await(next.setAll(check.answer()), "the " + subject.noun() + " to be ready");
        }
        boolean isUnproven = ready(fresh(), check).isEmpty()
                && (ready(rollout.updated(), check).isEmpty()
                        || subject.members().stream()
                                .anyMatch(member -> !member.hasChange()
                                        && subject.skip(member).isEmpty()));
        return isUnproven && !memo.has("wasUnproven")
                ? new StepFunction.Pause(
                        next.put("wasUnproven", true),
                        "none of the " + subject.noun() + " of wave "
                                + rollout.position().wave()
                                + " became ready, so the wave proves nothing. Resume to go on, or abort")
                : new Done(gate(check.answer()), "");
    }

    private List<Member> ready(Collection<String> names, HealthCheck check) {
        return subject.members(names)
                .filter(member -> member.hasChange() && member.isReady() && !check.hasFailed(member))
                .toList();
    }

    /** What is against the gate stops a soak. Before it begins, or while something is not known, the gate has the time that members have. */
    private Result atClosedGate(SoakGate gate, boolean isSoaking, HealthCheck check) {
        String reason = gate.closed().orElseThrow();
        Instant since =
                Instant.parse(call.memo().path("closedSince").asText(call.now().toString()));
        if ((isSoaking && gate.broken().isPresent()) || isLate(since)) {
            return new Done(check.answer().put("problem", "the gate is closed: " + reason), "");
        }
        return await(check.memo().put("wasReady", true).put("closedSince", since.toString()), "the gate: " + reason);
    }

    private Optional<String> alarmAtStart() {
        return call.isDryRun()
                ? Optional.empty()
                : soakGate().alarms(call.now()).closed().map(reason -> "the gate: " + reason);
    }

    private SoakGate soakGate() {
        return new SoakGate(call, reads, subject.ownTargets(), subject.policy());
    }

    /** The members of the wave that count as ready only by an earlier observation. */
    private List<String> notObservedSince(Instant time) {
        return subject.members(fresh())
                .filter(member -> member.isReady() && member.observed().isBefore(time.truncatedTo(ChronoUnit.SECONDS)))
                .map(Member::name)
                .sorted()
                .toList();
    }

    /** The members that the present wave has updated. */
    private Set<String> fresh() {
        Set<String> fresh =
                new HashSet<>(rollout.position().clusters(rollout.position().wave()));
        rollout.position().clusters(rollout.position().wave() - 1).forEach(fresh::remove);
        fresh.addAll(rollout.members().joined());
        subject.members(rollout.members().absent())
                .filter(Member::isAbsent)
                .forEach(member -> fresh.remove(member.name()));
        return fresh;
    }

    private ObjectNode gate(ObjectNode answer) {
        return answer(answer, Rollout.Stage.GATE, rollout.members().skipped())
                .set("gate", subject.policy().gate());
    }

    private Result finish() {
        HealthCheck check = check(Set.of());
        return blocked(check).or(() -> lost(check)).orElseGet(() -> {
            Map<String, Rollout.Skip> left = new TreeMap<>(subject.left());
            return subject.finish(
                    "Rollout finished: " + subject.title(),
                    notReached(catchingUp(check.answer(), left), unconfirmed(left.keySet())));
        });
    }

    /** The members that were left, and those that have the change and do not answer. */
    private List<String> unconfirmed(Set<String> left) {
        return names(subject.members().stream()
                .filter(member -> left.contains(member.name()) || (member.hasChange() && member.isAbsent())));
    }

    /** An instance with the names of clusters has no room for one more list. */
    private ObjectNode notReached(ObjectNode answer, List<String> members) {
        Function<String, Optional<Member.Hold>> hold =
                name -> subject.member(name).map(Member::hold).filter(one -> one != Member.Hold.FROZEN);
        answer.put(Progress.HAS_UNREACHED, members.stream().map(hold).anyMatch(Optional::isEmpty));
        Map<String, List<String>> byReason = members.stream()
                .collect(Collectors.groupingBy(
                        name -> hold.apply(name).map(one -> one.note).orElse(NOT_REACHED),
                        () -> new TreeMap<>(Comparator.<String>reverseOrder()),
                        Collectors.toList()));
        List<String> notes = new ArrayList<>();
        byReason.forEach((reason, some) -> notes.add(reason + ": " + HealthCheck.names(some)));
        List<String> unread = subject.unread();
        if (!unread.isEmpty()) {
            notes.add(unread.size() + " not confirmed by a read: " + HealthCheck.names(unread));
        }
        answer.put("note", notes.isEmpty() ? null : String.join("; ", notes));
        return rollout.goal().kind() == null ? answer : answer.set("absent", Rollout.JSON.valueToTree(members));
    }

    /** Waits until a skipped member can be updated. */
    private Result catchUp() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        if (CatchUpCheck.stage(call).equals(CatchUpCheck.UNDOING)) {
            return new Done(answer, "the next step waits for the undo");
        }
        if (call.isDryRun() || call.isLate() || subject.isSuperseded()) {
            return new Done(
                    answer(answer, Rollout.Stage.DONE, rollout.members().skipped()),
                    "the skipped " + subject.noun() + " stay as they are");
        }
        if (rollout.goal().downgrade() && rollout.members().skipped().isEmpty()) {
            return subject.finish("Rollout finished: " + subject.title(), catchingUp(answer, Map.of()));
        }
        Optional<String> closed = subject.hold().map(RolloutSteps::endOf).or(this::closedWindow);
        if (closed.isEmpty()) {
            compare(names(subject.members(rollout.members().skipped().keySet())
                    .filter(member -> member.skip().isEmpty())));
            compareDrifted();
        }
        Map<String, Rollout.Skip> skipped = new TreeMap<>();
        List<Member> started = new ArrayList<>();
        boolean isVerified = subject.verifier().isPresent();
        for (Member member : subject.members(rollout.members().skipped().keySet())
                .filter(one -> !one.hasChange())
                .toList()) {
            if (closed.isEmpty() && member.skip().isEmpty() && (started.isEmpty() || !isVerified)) {
                started.add(member);
            } else {
                skipped.put(member.name(), member.skip().orElse(Rollout.Skip.ABSENT));
            }
        }
        if (rollout.goal().kind() != null
                && started.isEmpty()
                && !skipped.containsValue(Rollout.Skip.ABSENT)
                && subject.members(skipped.keySet()).noneMatch(member -> member.hold() == Member.Hold.DRIFTED)) {

            return new Done(answer(answer, Rollout.Stage.DONE, skipped), "");
        }
        if (skipped.size() == rollout.members().skipped().size()) {
            return await(
                    answer.put(RolloutAlarms.PLANNED, closed.isPresent()),
                    closed.orElse(HealthCheck.names(skipped.keySet()) + " to catch up"));
        }
        if (!hasBaseline(started)) {
            return new StepFunction.Wait(answer, BASELINE, Verifier.POLL);
        }
        List<String> names = names(started.stream());
        notReached(catchingUp(answer, skipped), unconfirmed(skipped.keySet()))
                .set("joined", Rollout.JSON.valueToTree(names));
        if (isVerified && !started.isEmpty()) {
            answer.put(CatchUpCheck.STAGE, CatchUpCheck.COMPARING);
        }
        if (rollout.goal().downgrade()) { // these clusters need the permission, so one more transaction removes it
            answer(answer, Rollout.Stage.CATCHING_UP, skipped);
        }
        return subject.catchUp(started, "Catching up: " + subject.title() + on(names), answer);
    }

    /** Waits for the answers of the members that have caught up, and for their health check. */
    private Result settle() {
        HealthCheck check = check(Set.copyOf(rollout.members().joined()));
        if (CatchUpCheck.stage(call).equals(CatchUpCheck.UNDOING)) {
            ObjectNode answer = catchingUp(settled(check), rollout.members().skipped());
            return catchUpCheck().flatMap(one -> one.awaitUndo(answer)).orElseGet(() -> new Done(answer, ""));
        }
        if (isConfirmationDue()) {
            return confirm(check.memo());
        }
        if (call.isDryRun()) {
            return new Done(settled(check), "");
        }
        if (check.isPending() && check.problem().isEmpty()) {
            return await(check.memo(), "the " + subject.noun() + " that catch up to be ready");
        }
        return catchUpCheck().flatMap(one -> one.compare(check)).orElseGet(() -> {
            if (subject.confirmBy().isPresent()) {
                return confirm(check.memo());
            }
            subject.silent(ready(rollout.members().joined(), check)).forEach(check::lose);
            return new Done(settled(check), "");
        });
    }

    private ObjectNode settled(HealthCheck check) {
        return notReached(
                        check.answer(), unconfirmed(rollout.members().skipped().keySet()))
                .putNull(CatchUpCheck.STAGE);
    }

    private Optional<CatchUpCheck> catchUpCheck() {
        return subject.verifier()
                .filter(_ -> !CatchUpCheck.stage(call).isEmpty())
                .flatMap(verifier -> subject.members(rollout.members().joined())
                        .findFirst()
                        .map(member -> new CatchUpCheck(call, rollout, subject, verifier, member)));
    }

    private Result goBack() throws ProblemException {
        if (rollout.position().isFinished()) {
            throw problem(
                    "the rollout has finished, so it can only be undone. On the command line, run 'trimtab rollouts undo "
                            + call.instance() + "'");
        }
        return subject.goBack(
                call.arguments().path("transaction").asLong(),
                "Going back from " + subject.title(),
                JsonNodeFactory.instance.objectNode());
    }

    private Result undoWave() {
        int wave = call.arguments().path("wave").asInt();
        List<String> due = rollout.position().clusters(wave).stream()
                .skip(rollout.position().clusters(wave - 1).size())
                .toList();
        ObjectNode answer =
                JsonNodeFactory.instance.objectNode().put("wave", wave).put(Progress.WENT_BACK, false);
        return subject.undo(
                wave,
                "Wave " + wave + " of " + rollout.position().waves().size() + ": " + subject.title(),
                noteHealth(answer, subject.members(due).toList()));
    }

    /** A rollout has not gone back while a member that answers may still have the change. One that has only just ceased to answer is waited for. */
    private Result awaitBack() throws ProblemException {
        if (call.isDryRun()) {
            return new Done(JsonNodeFactory.instance.objectNode(), "");
        }
        subject.readAgain(rollout.updated());
        List<Member> updated = subject.members(rollout.updated()).toList();
        List<String> late = names(updated.stream().filter(member -> !member.isReady() && !member.isAbsent()));
        Set<String> absentBefore = Set.copyOf(rollout.members().absent());
        Duration waited = Duration.between(call.since(), call.now());
        if (updated.stream()
                .filter(member -> !member.isLate(waited, subject.policy()))
                .anyMatch(member -> member.isAbsent()
                        ? member.mayRunChange() && !absentBefore.contains(member.name())
                        : !member.isReady() && !member.differs())) {
            return await(
                    JsonNodeFactory.instance.objectNode(), "the " + subject.noun() + " to be ready without the change");
        }
        List<String> unconfirmed = names(updated.stream().filter(Member::mayRunChange));
        subject.verifier()
                .ifPresent(one -> one.noteUnconfirmedUndo(rollout.commits().lastForward(), unconfirmed));
        requireUndone(updated);
        Optional<StepFunction.Wait> recovery = subject.verifier()
                .flatMap(one -> one.awaitRecovery(rollout.commits().lastForward(), call, unconfirmed.size()));
        if (recovery.isPresent()) {
            return recovery.get();
        }
        requireReadyAgain(updated);
        List<String> left = names(updated.stream()
                .filter(member -> (member.isAbsent() && member.mayRunChange())
                        || (rollout.goal().kind() != null && member.hold() != null)));
        ObjectNode answer = notReached(JsonNodeFactory.instance.objectNode().put(Progress.WENT_BACK, true), left);
        List<String> edited = names(updated.stream().filter(Member::keepsOwnValue));
        if (!edited.isEmpty()) {
            addNote(answer, "left with values that somebody has set at the device: " + HealthCheck.names(edited));
        }
        if (subject.verifier()
                .filter(one -> one.hasNotRecovered(rollout.commits().lastForward()))
                .isPresent()) {
            addNote(
                    answer.put(Verifications.NOT_RECOVERED, rollout.commits().lastForward()),
                    "not everything worked again after the undo");
        }
        if (rollout.goal().kind() != null) {
            Map<String, Rollout.Skip> skipped = new TreeMap<>(rollout.members().skipped());
            updated.stream()
                    .filter(member -> member.hold() != null)
                    .forEach(member -> skipped.put(member.name(), Rollout.Skip.HELD));
            answer.set("skipped", Rollout.JSON.valueToTree(skipped));
        }
        return new Done(
                answer,
                late.isEmpty()
                        ? answer.path("note").asText("")
                        : "not ready after the rollback: " + HealthCheck.names(late));
    }

    static void addNote(ObjectNode answer, String more) {
        String note = answer.path("note").asText("");
        answer.put("note", note.isEmpty() ? more : note + "; " + more);
    }

    private void requireUndone(List<Member> updated) throws ProblemException {
        List<Member> keeping = updated.stream()
                .filter(member -> !member.isAbsent()
                        && member.mayRunChange()
                        && (rollout.goal().kind() != null || !member.hasChange()))
                .toList();
        if (!keeping.isEmpty()) {
            String advice = keeping.stream().allMatch(Member::differs)
                    ? ". 'trimtab drift TARGET --correct --dry-run' shows what a correction would write"
                    : keeping.stream().allMatch(Member::isUnread)
                            ? ". The undo is acknowledged, and no read has confirmed it. 'trimtab drift TARGET' shows whether the device has it. Correct it if not, and run 'trimtab rollouts resume "
                                    + call.instance() + "'"
                            : ". The server retries the undo, and 'trimtab targets TARGET' says why it waits";
            throw new ProblemException(Problem.standard(
                    "communication",
                    UNCONFIRMED_UNDO,
                    "the rollout could not be rolled back: " + HealthCheck.names(names(keeping.stream()))
                            + " may still have the change" + (rollout.goal().kind() == null ? "" : advice)));
        }
    }

    /** A member that worked before the change has to work after the rollback. A target that keeps somebody's newer values has had none. */
    private void requireReadyAgain(List<Member> updated) throws ProblemException {
        Set<String> unready = Set.copyOf(rollout.members().unready());
        List<Member> down = updated.stream()
                .filter(member -> !member.isReady() && !member.isAbsent() && !unready.contains(member.name()))
                .filter(member -> rollout.goal().kind() == null || member.hold() == null)
                .toList();
        if (!down.isEmpty()) {
            Member first = down.getFirst();
            throw new ProblemException(Problem.standard(
                    "communication",
                    502,
                    HealthCheck.names(names(down.stream())) + " worked before, and not after the rollback. "
                            + first.name() + ": "
                            + (first.reason().isEmpty() ? first.health().word() : first.reason())));
        }
    }

    private HealthCheck check(Set<String> fresh) {
        return new HealthCheck(rollout, subject, memo, fresh, call.now());
    }

    /** The result if the members so far, or a hold, keep the rollout from going on. */
    private Optional<Result> blocked(HealthCheck check) {
        if (call.isDryRun()) {
            return Optional.empty();
        }
        if (check.problem().isPresent()) {
            return Optional.of(new Done(check.answer(), ""));
        }
        return check.waitingFor()
                .or(() -> subject.hold().map(RolloutSteps::endOf))
                .map(reason -> await(
                        check.memo()
                                .put(RolloutAlarms.PLANNED, check.waitingFor().isEmpty()),
                        reason));
    }

    private static String endOf(String hold) {
        return "the end of a hold (" + hold + ")";
    }

    private Optional<String> closedWindow() {
        return subject.policy()
                .closedUntil(call.now())
                .filter(_ -> !call.isDryRun())
                .map(opening -> "the next window, at " + opening);
    }

    private Result await(ObjectNode next, String reason) {
        return new StepFunction.Wait(next, reason, subject.pollInterval());
    }

    private static ObjectNode catchingUp(ObjectNode answer, Map<String, Rollout.Skip> skipped) {
        return answer(answer, skipped.isEmpty() ? Rollout.Stage.DONE : Rollout.Stage.CATCHING_UP, skipped);
    }

    private static ObjectNode answer(ObjectNode answer, Rollout.Stage stage, Map<String, Rollout.Skip> skipped) {
        answer.set("stage", Rollout.JSON.valueToTree(stage));
        return answer.set("skipped", Rollout.JSON.valueToTree(skipped));
    }

    private static ProblemException problem(String reason) {
        return new ProblemException(Problem.standard("validation", 400, reason));
    }
}
