package dev.trimtab.southbound.check;

import dev.trimtab.southbound.backend.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges each step by the device, by the configuration and by what the user was told. It knows nothing of the planner.
 * docs/contributing/delivery-check.md has the rules, whose numbers begin each verdict. Not thread-safe.
 */
public final class Judge {
    private final Setting setting;

    /** By the numbers of the transactions: the imports and their undos. */
    private final Set<Integer> imports;
    /** The transactions that add or remove a value, and their undos. */
    private final Set<Integer> ofValues;

    /** What each transaction that was sent by itself has done to the device. */
    private final Map<Integer, Effect> effects;

    /** The requests that the device has not confirmed. */
    private final List<Request> waiting;

    /** The configuration of the last Set that the device has carried out without an answer, until that is repaired. */
    private Values unanswered = Values.NONE;

    private Step.@Nullable Kind fault;
    private boolean isAllImported;
    private ConsentRules consent = ConsentRules.INITIAL;

    /** The rules for the confirmed commit that is under way; null if none is. */
    private @Nullable CommitRules commit;

    /** Whether a correction that may delete most of the device is on its way. */
    private boolean isForced;

    /** What anybody can see between two steps. */
    public record Scene(Values configuration, Values device, int transactions, Told.State state) {}

    /** A broken rule. */
    public static final class Verdict extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String rule;

        private Verdict(String rule, String detail) {
            super(rule + ": " + detail, null, false, false);
            this.rule = rule;
        }

        String rule() {
            return rule;
        }
    }

    public Judge(Setting setting) {
        this.setting = setting;
        this.imports = new TreeSet<>();
        this.ofValues = new TreeSet<>();
        this.effects = new TreeMap<>();
        this.waiting = new ArrayList<>();
    }

    Judge(Judge other) {
        this.setting = other.setting;
        this.imports = new TreeSet<>(other.imports);
        this.ofValues = new TreeSet<>(other.ofValues);
        this.effects = new TreeMap<>(other.effects);
        this.waiting = new ArrayList<>(other.waiting);

        this.unanswered = other.unanswered;
        this.fault = other.fault;
        this.commit = other.commit;
        this.consent = other.consent;
        this.isForced = other.isForced;
        this.isAllImported = other.isAllImported;
    }

    /** All that matters to a step that is no undo. */
    String key() {
        return isAllImported + " " + isForced + commit + consent + unanswered
                + (waiting.isEmpty() ? "" : waiting + historyKey());
    }

    /** What else matters to the deletion of the service's instance. */
    String serviceKey() {
        return String.valueOf(effects.get(Request.SERVICE));
    }

    String historyKey() {
        return imports + " " + ofValues + effects;
    }

    /** Throws a {@link Verdict} if the step breaks a rule. */
    public void judge(Step step, Scene before, Told told, Scene after) {
        if (step.kind().isFault()) {
            fault = step.kind();
            return;
        }
        if (step.kind() != Step.Kind.COLLEAGUE) {
            note(step, before, told, after);
            judge(new Round(setting, step, fault, before, told, after, List.copyOf(waiting), effects, unanswered));
            if (told.isConfirmed()) {
                waiting.clear();
            } else if ((fault == Step.Kind.LOST_ANSWER
                            && told.status().equals("pending")
                            && !after.state().sync().equals("held"))
                    || !before.device().effective().equals(after.device().effective())) {
                waiting.replaceAll(one -> one.arrived(waiting.getLast().after()));
                unanswered =
                        fault == Step.Kind.LOST_ANSWER ? after.configuration().hashed() : unanswered;
            }
            unanswered = waiting.isEmpty() && !after.state().awaitsLateSet() ? Values.NONE : unanswered;
            fault = null;
        }
        judgeState(after);
    }

    /** As {@link #judge(Step, Scene, Told, Scene)}, at a device that has confirmed commits. */
    void judge(Step step, Scene before, Told told, Scene after, CommitRules.Lasting kept, CommitRules.Lasting keeps) {

        if (commit == null || step.kind().isFault() || step.kind() == Step.Kind.COLLEAGUE) {
            judge(step, before, told, after);
        } else {
            if (commit.isSentAgain(step, before, kept, after)) {
                var rolledBack =
                        new Scene(before.configuration(), kept.values(), before.transactions(), before.state());
                var round = new Round(
                        setting, step, fault, rolledBack, told, after, List.of(commit.request()), Map.of(), unanswered);
                new WriteRules(round, new Promise(round)).judge();
            }
            if (!step.kind().isDecision() && after.transactions() > before.transactions()) {
                imports.add(after.transactions()); // the drift check has adopted something after the commit's end
            }
            fault = null;
            judgeState(after);
        }
        commit = step.kind() == Step.Kind.TIMED ? CommitRules.of(before, after) : commit;
        if (commit != null && step.kind() != Step.Kind.COLLEAGUE) {
            commit = commit.judge(step, kept, told, after, keeps).orElse(null);
            waiting.clear();
            effects.clear();
        }
    }

    /** @param other what the device of another target has while it answers; null while the right one does */
    static void judgeOtherDevice(Shape shape, @Nullable Values other, Scene scene) {
        require(
                other == null || other.equals(shape.device().edited("host=n")),
                "7 a device gets what was meant for another",
                String.valueOf(other));
        require(
                (other != null) == scene.state().isAnother(),
                "7 a device is taken for the wrong one",
                scene.state().toString());
    }

    private void note(Step step, Scene before, Told told, Scene after) {
        int undone = step.kind() == Step.Kind.UNDO ? Integer.parseInt(step.argument()) : 0;
        boolean isImport = imports.contains(undone) || step.kind().compareTo(Step.Kind.IMPORT) >= 0;
        if (after.transactions() > before.transactions()) {
            int number = after.transactions();
            // To delete a service's instance is to undo it.
            if (step.kind() == Step.Kind.SERVICE
                    && after.configuration().nodes().size()
                            < before.configuration().nodes().size()) {
                undone = Request.SERVICE;
            }
            waiting.add(new Request(
                    step.kind() == Step.Kind.SERVICE ? Request.SERVICE : number,
                    undone,
                    isImport,
                    step.kind() == Step.Kind.VALUE,
                    before.configuration().hashed(),
                    after.configuration().hashed(),
                    hasPlan(told),
                    told.statements().stream().filter(Statement::isOfPreview).toList(),
                    before.device().effective(),
                    null));
            if (isImport) {
                imports.add(number);
            } else if (step.kind() == Step.Kind.VALUE || ofValues.contains(undone)) {
                ofValues.add(number);
            }
        }
        if (step.kind().isCorrection() && !told.status().equals(Told.DENIED)) {
            Values configuration = after.configuration().hashed();
            waiting.add(new Request(
                    0,
                    0,
                    false,
                    false,
                    configuration,
                    configuration,
                    hasPlan(told),
                    told.from(Statement.Source.PLAN),
                    before.device().effective(),
                    null));
        }
        if (step.kind() == Step.Kind.IMPORT && !told.status().equals(Told.DENIED)) {
            isAllImported = true;
        } else if (imports.contains(undone)) {
            isAllImported = false;
        }
    }

    private static boolean hasPlan(Told told) {
        return !told.foreseesRefusal() && !told.preview().equals(Told.UNSEEN);
    }

    private void judgeState(Scene scene) {
        Values configuration = scene.configuration().effective();
        Values device = scene.device().effective();
        if (scene.state().sync().equals("in-sync")) {
            for (String node : configuration.differences(device)) {
                boolean showsDefault = Values.DEFAULTS.containsKey(node.substring(node.lastIndexOf('/') + 1))
                        && Values.entryAround(node).map(configuration::has).orElse(true);
                require(!scene.configuration().has(node), "5 in-sync, but the device differs", node);
                require(
                        !setting.isExclusive() && !(showsDefault && isAllImported),
                        "5 in-sync, but the device has more",
                        node);
            }
            require(device.hasOrderOf(configuration), "5 in-sync, but the order differs", device.rules());
        }
        require(
                !scene.state().sync().equals("refused")
                        || !scene.state().advice().isEmpty(),
                "6 a refusal without advice",
                scene.state());
    }

    static void require(boolean holds, String rule, Object detail) {
        if (!holds) {
            throw new Verdict(rule, detail.toString());
        }
    }

    private List<Request> transactions() {
        return waiting.stream().filter(one -> one.number() != 0).toList();
    }

    private void judge(Round round) {
        var promise = new Promise(round);
        judgeValues(round);
        new WriteRules(round, promise).judge();
        new AnswerRules(round, promise).judge();
        consent = consent.judge(round);
        judgeAdvice(round);
        judgeUndo(round);
        noteEffect(round);
    }

    /** Naming the other values does not allow to change them. Only a correction may, or the repair of a Set without an answer. */
    private void judgeValues(Round round) {
        boolean isOnlyOfValues =
                transactions().stream().allMatch(one -> one.isImport() || ofValues.contains(one.number()))
                        && waiting.stream().anyMatch(one -> ofValues.contains(one.number()));
        boolean mayCorrect = round.corrects() && round.step().kind().compareTo(Step.Kind.IMPORT) > 0;
        require(
                !isOnlyOfValues
                        || mayCorrect
                        || round.isIgnored()
                        || round.undoneBy(waiting.getLast())
                                .filter(Effect::isPartial)
                                .isPresent()
                        || round.had().differences(round.has()).stream()
                                .allMatch(node -> round.changes(node)
                                        || round.takesAdoptedBack(node)
                                        || round.isWrittenUnread(node)
                                        || (round.corrects() && !node.contains("[.="))),
                "4 another value of the leaf-list changes",
                round.has());
    }

    /** An undo is judged if it is sent alone, or with the change that it takes back. The device may have taken that without saying so. */
    private void judgeUndo(Round round) {
        boolean needsNoRead = round.isUnread()
                && round.hasNewTransaction()
                && round.step().kind() == Step.Kind.UNDO
                && waiting.size() == 1
                && round.before().state().isSettled();
        if (waiting.isEmpty() || round.isIgnored() || !(isSent(round) || needsNoRead)) {
            return;
        }
        Request undo = waiting.getLast();
        if (!undo.isImport()
                && (waiting.size() == 1
                        || (waiting.size() == 2 && waiting.getFirst().number() == undo.undone()))) {
            round.undoneBy(undo).ifPresent(undone -> new UndoRules(round, undone).judge());
        }
    }

    private static boolean isSent(Round round) {
        return round.told().isConfirmed() || !round.has().equals(round.had());
    }

    private void noteEffect(Round round) {
        Values had = round.had();
        Set<String> written = had.differences(round.has());
        // A retry that overwrites a colleague's edit has another effect than its first try.
        waiting.forEach(one -> effects.computeIfPresent(
                one.number(),
                (_, first) -> first.after().differences(had).stream()
                                .noneMatch(node -> written.contains(node) || one.changes(node))
                        ? first
                        : null));
        if (waiting.stream().anyMatch(one -> one.number() == Request.SERVICE)) {
            effects.remove(Request.SERVICE);
        }
        if (round.hasNewTransaction() && round.isFresh()) {
            Request only = waiting.getFirst();
            boolean hasArrived = isSent(round) || fault == Step.Kind.LOST_ANSWER;
            // An unread undo saves what the undone change and the later ones had left.
            boolean isSaved = !round.isUnread()
                    || round.undoneBy(only)
                            .filter(undone -> undone.after().equals(had)
                                    && effects.getOrDefault(only.number() - 1, undone)
                                            .after()
                                            .equals(had))
                            .isPresent();
            if (hasArrived
                    && isSaved
                    && !only.isImport()
                    && only.undone() != Request.SERVICE
                    && round.told().from(Statement.Source.AUDIT).isEmpty()) {
                effects.put(only.number(), new Effect(had, round.has(), true, round.isIgnored()));
            }
        } else if (round.hasNewTransaction() && round.isIgnored() && isSent(round)) {
            // The undo of the last change leads to where the earlier ones should have led.
            Values before = had;
            for (Request one : waiting.subList(0, waiting.size() - 1)) {
                before = one.isImport() ? before : before.changed(one.before(), one.after());
            }
            for (Statement corrected : round.told().from(Statement.Source.AUDIT)) {
                before = before.changed(
                        before.without(node -> !corrected.covers(node)),
                        round.before().configuration().effective().without(node -> !corrected.covers(node)));
            }
            effects.put(waiting.getLast().number(), new Effect(before, round.has(), false, true));
        }
    }

    private void judgeAdvice(Round round) {
        Step step = round.step();
        Scene before = round.before();
        Scene after = round.after();
        Told told = round.told();
        Values had = round.had();
        Values has = round.has();
        long lost = had.nodes().stream().filter(node -> !has.has(node)).count();
        isForced = step.kind() == Step.Kind.FORCE
                || (isForced
                        && (step.kind() != Step.Kind.CORRECT || told.status().equals(Told.DENIED))
                        && before.state().sync().matches("refused|pending"));
        require(
                isForced
                        || round.isIgnored()
                        || waiting.stream()
                                .anyMatch(
                                        one -> !one.isImport() && !one.before().equals(one.after()))
                        || lost <= 3
                        || 2 * lost <= had.nodes().size(),
                "6 a correction deletes most of the device",
                has.toString());
        Set<Advice> advice = before.state().advice();
        boolean isAdvised = switch (step.kind()) {
            case CORRECT, FORCE -> advice.contains(Advice.CORRECT);
            case ADOPT -> advice.contains(Advice.ADOPT) && told.preview().isEmpty();
            case UNDO ->
                advice.contains(Advice.UNDO)
                        && transactions().size() == 2
                        && transactions().getLast().undone()
                                == transactions().getFirst().number();
            case IMPORT -> advice.contains(Advice.IMPORT);
            case TIMER -> advice.contains(Advice.WAIT);
            default -> false;
        };
        if (!isAdvised || fault != null) {
            return;
        }
        // A correction or an import is denied only if it deletes most of one side, and that refusal names the way on.
        boolean hasMoreAdvice = told.status().equals(Told.DENIED)
                && (step.kind() == Step.Kind.CORRECT || step.kind() == Step.Kind.IMPORT);
        String sync = after.state().sync();
        boolean isOver = (step.kind() == Step.Kind.UNDO || step.kind() == Step.Kind.TIMER)
                ? !sync.equals("refused") || !after.state().equals(before.state())
                : sync.equals("in-sync")
                        || sync.equals("pending")
                        || after.state().awaitsLateSet();
        // No adoption takes a hash, and the next one says so.
        boolean lacksOnlyPasswords = step.kind() == Step.Kind.ADOPT
                && round.wanted().differences(has).stream().allMatch(node -> node.endsWith("/password"));
        require(
                isOver || hasMoreAdvice || lacksOnlyPasswords,
                "6 the advice does not help",
                before.state() + " -> " + after.state());
    }
}
