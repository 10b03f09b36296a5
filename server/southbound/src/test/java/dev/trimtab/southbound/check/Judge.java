package dev.trimtab.southbound.check;

import dev.trimtab.core.target.ConnectionSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Judges each step by the device, by the configuration and by what the user was told. It knows nothing of the planner.
 * docs/contributing/delivery-check.md has the rules, whose numbers begin each verdict. Not thread-safe.
 */
public final class Judge {
    private static final Pattern PATH = Pattern.compile("/box[\\w/\\[\\]=.]*[\\w\\]]");
    private static final Pattern WHOLE = Pattern.compile("(?m)^! (\\S+) .*written whole$");
    private static final Pattern RETURNS = Pattern.compile("(?m)^\\+ (\\S+) \"(\\w+)\" returns");
    /** The refusals that a retry ends, or turns into one with advice. */
    private static final String RETRIED = ".*(is locked|mandatory leaf|tried again).*";

    private static final String RULES = "/box/rule";

    private final Setting setting;

    /** By the numbers of the transactions: the imports and their undos. */
    private final Set<Integer> imports;
    /** The transactions that add or remove a value, and their undos. */
    private final Set<Integer> ofValues;

    /** What each transaction that was sent by itself has done to the device. */
    private final Map<Integer, Effect> effects;

    /** The transactions that the device has not confirmed. */
    private final List<Waiting> waiting;

    private Step.@Nullable Kind fault;
    private boolean isAllImported;

    /** Whether a correction that may delete most of the device is on its way. */
    private boolean isForced;

    /** What anybody can see between two steps. */
    public record Scene(Values configuration, Values device, int transactions, Told.State state) {}

    private record Effect(Values before, Values after, boolean wasRead) {}

    /** @param undone the number of the transaction that it takes back; 0 for none */
    private record Waiting(int number, int undone, boolean isImport, Values before, Values after, String preview) {}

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
        this.fault = other.fault;
        this.isForced = other.isForced;
        this.isAllImported = other.isAllImported;
    }

    /** All that matters to a step that is no undo. */
    String key() {
        return isAllImported + " " + isForced + (waiting.isEmpty() ? "" : waiting + historyKey());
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
            new Round(step, before, told, after).judge();
            if (!Set.of("", "pending", "refused", Told.DENIED).contains(told.status())) {
                waiting.clear();
            }
            fault = null;
        }
        judgeState(after);
    }

    /** @param other what the device of another target has while it answers; null while the right one does */
    static void judgeOtherDevice(Shape shape, @Nullable Values other, Scene scene) {
        require(
                other == null || other.equals(shape.device().edited("host=n")),
                "7 a device gets what was meant for another",
                String.valueOf(other));
        require(
                (other != null) == scene.state().message().startsWith("another device"),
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
                undone = -1;
            }
            waiting.add(new Waiting(
                    step.kind() == Step.Kind.SERVICE ? -1 : number,
                    undone,
                    isImport,
                    before.configuration().hashed(),
                    after.configuration().hashed(),
                    told.preview()));
            if (isImport) {
                imports.add(number);
            } else if (step.kind() == Step.Kind.VALUE || ofValues.contains(undone)) {
                ofValues.add(number);
            }
        }
        if (step.kind() == Step.Kind.IMPORT && !told.status().equals(Told.DENIED)) {
            isAllImported = true;
        } else if (imports.contains(undone)) {
            isAllImported = false;
        }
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
            require(device.hasOrderOf(configuration), "5 in-sync, but the order differs", RULES);
        }
        String message = scene.state().message();
        require(
                !scene.state().sync().equals("refused")
                        || message.matches(RETRIED)
                        || message.matches("(?s).*(ndo|--correct).*"),
                "6 a refusal without advice",
                message);
    }

    private static void require(boolean holds, String rule, String detail) {
        if (!holds) {
            throw new Verdict(rule, detail);
        }
    }

    /** Whether a text has the path of a node, or of an entry, list or inner container around it. */
    private static boolean names(String text, String node) {
        return PATH.matcher(text).results().anyMatch(path -> Values.isWithin(node, path.group()));
    }

    /** One step of the server, with all the transactions that it may have sent. */
    private final class Round {
        private final Step step;
        private final Scene before;
        private final Told told;
        private final Scene after;
        private final Values had;
        private final Values has;
        private final Values wanted;
        private final String said;
        private final boolean isUnread = fault == Step.Kind.FAILED_READ;

        /** Whether the configuration may be written as a whole. What that overwrites is named, unless a fault has prevented that. */
        private final boolean corrects;

        /** The nodes that the waiting changes are about. */
        private final Set<String> changed = new TreeSet<>();

        Round(Step step, Scene before, Told told, Scene after) {
            this.step = step;
            this.before = before;
            this.told = told;
            this.after = after;
            this.had = before.device().effective();
            this.has = after.device().effective();
            this.wanted = after.configuration().effective();
            this.said = waiting.stream().map(Waiting::preview).collect(Collectors.joining("\n")) + "\n" + told.preview()
                    + "\n" + told.message() + "\n" + told.audit();
            this.corrects = step.kind() == Step.Kind.CORRECT
                    || step.kind() == Step.Kind.FORCE
                    || setting.policy() == ConnectionSettings.Drift.Policy.CORRECT;
            boolean adopts = setting.policy() == ConnectionSettings.Drift.Policy.ADOPT;
            waiting.forEach(one -> one.before().differences(one.after()).stream()
                    .filter(node -> !one.isImport()
                            || (adopts && one.undone() > 0 && one.after().has(node) && !had.equals(has)))
                    .forEach(changed::add));
        }

        void judge() {
            judgeValues();
            had.differences(has).forEach(this::judgeWrite);
            judgeOrder();
            judgeAnswer();
            judgeAdvice();
            // A retry that overwrites a colleague's edit has another effect than its first try.
            waiting.forEach(one -> effects.computeIfPresent(
                    one.number(),
                    (_, first) ->
                            Collections.disjoint(first.after().differences(had), had.differences(has)) ? first : null));
            if (waiting.size() == 1
                    && !waiting.getFirst().isImport()
                    && !Set.of("", "refused").contains(told.status())
                    && !told.preview().equals("held")) {
                Waiting only = waiting.getFirst();
                boolean isFirstTry = after.transactions() > before.transactions();
                Effect undone = effects.get(only.undone());
                if (undone != null && isFirstTry) {
                    judgeUndo(undone);
                }
                effects.remove(-1);
                if (isFirstTry && told.audit().isEmpty() && only.undone() >= 0) {
                    effects.put(only.number(), new Effect(had, has, !isUnread));
                }
            } else if (waiting.stream().anyMatch(one -> one.number() < 0)) {
                effects.remove(-1);
            }
        }

        /** Naming the other values does not allow to change them. Only a correction may, or the repair of a Set without an answer. */
        private void judgeValues() {
            boolean isOnlyOfValues = waiting.stream().allMatch(one -> one.isImport() || ofValues.contains(one.number()))
                    && waiting.stream().anyMatch(one -> ofValues.contains(one.number()));
            boolean mayCorrect = corrects && step.kind().compareTo(Step.Kind.IMPORT) > 0;
            require(
                    !isOnlyOfValues || mayCorrect || changed.containsAll(had.differences(has)),
                    "4 another value of the leaf-list changes",
                    has.toString());
        }

        private void judgeWrite(String node) {
            boolean isAsWanted = Objects.equals(has.get(node), wanted.get(node));
            boolean isUnlogged = corrects && fault != null && isAsWanted;
            if (Values.isEntry(node) && has.has(node) && wanted.has(node) && !(isUnread && !corrects)) {
                wanted.nodes().stream()
                        .filter(inner -> Values.isWithin(inner, node))
                        .forEach(inner -> require(
                                has.has(inner) || said.contains("- " + inner),
                                "2 a part of an entry is created",
                                inner));
            }
            String rule = Values.entryAround(node)
                    .filter(entry -> entry.startsWith(RULES))
                    .orElse("");
            require(
                    !has.has(rule)
                            || wanted.has(rule)
                            || has.has(node)
                            || said.contains("= " + rule)
                            || !changed.contains(rule + "/action"),
                    "2 a part of a rule stays",
                    node);
            if (names(said, node) || isUnlogged || isEmptied(node) || isRestoredUnseen(node)) {
                return;
            }
            boolean isOurs = waiting.stream()
                    .anyMatch(one -> Objects.equals(had.get(node), one.before().get(node))
                            || (one.after().has(node)
                                    && Objects.equals(had.get(node), one.after().get(node))));
            // The result of a retry names what it overwrites, and one without an answer has no result.
            boolean isUntold = fault == Step.Kind.LOST_ANSWER && !isPreviewed();
            require(isOurs || isUnread || isUntold || !had.has(node), "4 a colleague's value goes unnamed", node);
            require(
                    (isAsWanted && changed.contains(node)) || ((isUnread || isUntold) && isBlind(node)),
                    "1 a write that no preview showed",
                    node);
        }

        /** Whether a change that cannot read has to write this too: another case, a member of its leaf-list, or the entry around it. */
        private boolean isBlind(String node) {
            String around = node.contains("/clock/") ? "/box/clock" : node.replaceFirst("\\[\\.=.*", "");
            return changed.stream().anyMatch(other -> Values.isWithin(other, around));
        }

        /** While another device answers, an undo has no preview. The node may then get only what it had before the undone change. */
        private boolean isRestoredUnseen(String node) {
            return step.kind() == Step.Kind.EXCHANGE
                    && waiting.stream()
                            .filter(one -> one.undone() != 0 && one.preview().equals("held"))
                            .map(one -> Optional.ofNullable(effects.get(one.undone())))
                            .anyMatch(undone -> undone.map(effect -> Objects.equals(
                                            has.get(node), effect.before().get(node)))
                                    .orElse(true));
        }

        private boolean isPreviewed() {
            return waiting.size() == 1 && after.transactions() > before.transactions();
        }

        /** Whether it is an entry that comes or goes with named nodes in it. */
        private boolean isEmptied(String node) {
            return Values.isEntry(node)
                    && had.differences(has).stream()
                            .anyMatch(inner -> Values.isWithin(inner, node) && names(said, inner));
        }

        private void judgeOrder() {
            boolean isReordered = waiting.stream()
                    .anyMatch(one -> !one.before().hasOrderOf(one.after())
                            || !one.after().rules().containsAll(one.before().rules()));
            require(
                    has.hasOrderOf(had)
                            || (isReordered && has.hasOrderOf(wanted))
                            || names(said, RULES)
                            || (corrects && fault != null),
                    "1 a move that no preview showed",
                    RULES);
            boolean hasReturned = has.rules().stream().anyMatch(rule -> !had.has(rule) && wanted.has(rule));
            require(
                    !hasReturned || !had.hasOrderOf(wanted) || has.hasOrderOf(wanted) || isUnread || names(said, RULES),
                    "2 an entry is not in its place",
                    RULES);
        }

        private void judgeAnswer() {
            boolean isRefused = told.status().equals("refused");
            require(
                    !(isRefused || told.status().equals(Told.DENIED)) || has.equals(had),
                    "1 a refused step has written",
                    told.message());
            if (step.kind().compareTo(Step.Kind.IMPORT) < 0
                    && fault != Step.Kind.REFUSAL
                    && before.state().sync().matches("in-sync|drifted")) {
                require(
                        isRefused == told.foreseesRefusal()
                                || (isUnread && told.preview().contains("cannot be read")),
                        "1 the preview is wrong about a refusal",
                        told.message());
                // A rule is moved by writing it again and deleted only whole, and a service's values are sent together
                // with those of others.
                require(
                        !isRefused
                                || !isUnread
                                || told.message()
                                        .matches(
                                                ".*((order|values) of .* cannot be changed|only a part of|mandatory leaf).*"),
                        "4 a failed read blocks a change",
                        told.message());
            }
            require(
                    isUnread
                            || told.preview()
                                    .lines()
                                    .noneMatch(line -> line.contains("cannot be saved") && !line.contains("/password")),
                    "4 a readable value is not saved",
                    told.preview());
            if (told.status().equals("applied")) {
                WHOLE.matcher(told.preview())
                        .results()
                        .forEach(line -> require(has.has(line.group(1)), "1 an entry is not written", line.group()));
                changed.forEach(node -> require(
                        Objects.equals(has.get(node), wanted.get(node))
                                || names(said, node)
                                || isKept(node)
                                || isRestoredUnseen(node),
                        "5 applied, but the device differs",
                        node));
                RETURNS.matcher(waiting.size() == 1 ? told.preview() : "")
                        .results()
                        .forEach(line -> require(
                                line.group(2).equals(after.device().get(line.group(1))),
                                "1 a value does not return",
                                line.group()));
            }
        }

        /** Whether the device keeps what it had before any of the waiting changes, and the configuration does not have either. */
        private boolean isKept(String node) {
            Effect undone = effects.get(waiting.getLast().undone());
            return Objects.equals(had.get(node), has.get(node))
                    && (waiting.size() > 1
                            || (waiting.getLast().undone() < 0 && undone == null)
                            || (undone != null
                                    && undone.before().has(node)
                                    && Objects.equals(undone.before().get(node), has.get(node)))
                            || (Values.isEntry(node)
                                    && has.nodes().stream()
                                            .anyMatch(inner -> !inner.equals(node) && Values.isWithin(inner, node))));
        }

        private void judgeUndo(Effect undone) {
            String warnings =
                    told.preview().lines().filter(line -> line.startsWith("!")).collect(Collectors.joining("\n")) + "\n"
                            + told.audit();
            for (String node : undone.before().nodes()) {
                Values.entryAround(node)
                        .filter(entry -> has.has(entry) && !had.has(entry) && !wanted.has(entry) && !isUnread)
                        .ifPresent(_ -> require(has.has(node), "2 a part of an entry returns", node));
            }
            for (String node : undone.before().differences(undone.after())) {
                boolean isUntouched =
                        Objects.equals(had.get(node), undone.after().get(node));
                if (!isUntouched
                        || names(warnings, node)
                        || isUnread
                        || !isSurrounded(node, undone)
                        || (step.kind() == Step.Kind.SERVICE && wanted.has(node))) {
                    continue;
                }
                if (undone.wasRead()) {
                    require(
                            Objects.equals(has.get(node), undone.before().get(node)),
                            "3 an undo does not restore",
                            node);
                } else {
                    require(
                            step.kind() == Step.Kind.SERVICE
                                    || has.has(node)
                                    || !had.has(node)
                                    || !undone.before().has(node)
                                    || (node.contains("/clock/") && warnings.contains("/clock/")),
                            "3 an undo deletes what was not read",
                            node);
                }
            }
            require(
                    !undone.wasRead()
                            || isUnread
                            || !had.rules().equals(undone.after().rules())
                            || has.hasOrderOf(undone.before())
                            || names(warnings, RULES),
                    "3 an undo does not restore the order",
                    RULES);
        }

        /** Whether the entry or the choice around a node is as the change left it. */
        private boolean isSurrounded(String node, Effect undone) {
            String around = Values.isEntry(node)
                    ? node
                    : node.substring(0, node.lastIndexOf('/')).replace("/utc", "");
            return around.equals("/box")
                    || had.differences(undone.after()).stream().noneMatch(other -> Values.isWithin(other, around));
        }

        private void judgeAdvice() {
            long lost = had.nodes().stream().filter(node -> !has.has(node)).count();
            isForced = step.kind() == Step.Kind.FORCE
                    || (isForced
                            && step.kind() != Step.Kind.CORRECT
                            && before.state().sync().matches("refused|pending"));
            require(
                    isForced
                            || !changed.isEmpty()
                            || lost <= 3
                            || 2 * lost <= had.nodes().size(),
                    "6 a correction deletes most of the device",
                    has.toString());
            String advice = before.state().message();
            boolean isAdvised = switch (step.kind()) {
                case CORRECT, FORCE -> advice.contains("--correct");
                case ADOPT ->
                    advice.contains("--adopt")
                            && told.preview().isEmpty()
                            && !before.state().sync().equals("refused");
                case UNDO ->
                    advice.contains("ndo")
                            && waiting.size() == 2
                            && waiting.getLast().undone() == waiting.getFirst().number();
                case IMPORT -> advice.contains("trimtab import");
                case TIMER -> advice.matches(RETRIED);
                default -> false;
            };
            if (!isAdvised || fault != null) {
                return;
            }
            boolean hasMoreAdvice =
                    told.status().equals(Told.DENIED) && told.message().contains("--");
            String sync = after.state().sync();
            boolean isOver = (step.kind() == Step.Kind.UNDO || step.kind() == Step.Kind.TIMER)
                    ? !sync.equals("refused") || !after.state().message().equals(advice)
                    : sync.equals("in-sync") || sync.equals("pending");
            // No adoption takes a hash, and the next one says so.
            boolean lacksOnlyPasswords = step.kind() == Step.Kind.ADOPT
                    && wanted.differences(has).stream().allMatch(node -> node.endsWith("/password"));
            require(
                    isOver || hasMoreAdvice || lacksOnlyPasswords,
                    "6 the advice does not help",
                    advice + " -> " + after.state());
        }
    }
}
