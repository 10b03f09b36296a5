package dev.trimtab.adapter.kit.objects;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges a sequence by the system's records and by what the user was told. It uses no class of the kit.
 *
 * <ol>
 *   <li>The system gets what the preview showed.
 *   <li>A write makes a whole configured record. Under {@code report} and {@code adopt}, none that a colleague has deleted.
 *   <li>After a change and its undo the system is as before, but for what a preview named. The undo of an import deletes nothing.
 *   <li>No colleague's value goes without being named. A failed read blocks no undo and no deletion.
 *   <li>"Applied" and "no differences" are true, and neither a look nor a restart writes.
 *   <li>There is no dead end, and a record that is gone holds up nothing else.
 *   <li>No record is deleted or taken over that a consent did not name, but for one that a refused change has just made.
 * </ol>
 *
 * <p>A preview cannot name an edit that is made after it, so rule 4 does not cover an edit of a record whose change or correction is under way.
 */
final class Judge {
    private static final List<String> NAMES = List.of("a", "b");

    private final boolean corrects;
    private final boolean adopts;

    private Map<String, Integer> system = Map.of();
    private Map<String, Integer> configuration = Map.of();
    private Map<String, Integer> applied = Map.of();
    private final List<Waiting> waiting = new ArrayList<>();

    /** The records whose present value, or absence, is a colleague's and was never imported. */
    private final Set<String> theirs = new TreeSet<>();

    /** The values that a write may give each record: configured ones, and those that a first change has taken over. */
    private final Set<String> whole = new TreeSet<>();

    /** The records that were written since the last applied transaction, or may have been. */
    private final Set<String> unsettled = new TreeSet<>();

    private final Set<String> consented = new TreeSet<>();

    private @Nullable Undoable undoable;
    private @Nullable Map<String, String> drift;
    private boolean isCorrecting;
    private boolean readsFail;

    /** A transaction that is not applied yet. */
    private record Waiting(Told.Committed told, Set<String> edited) {}

    /** The last change, as long as nothing else has happened to the system. */
    private record Undoable(int number, Map<String, Integer> before, String preview) {}

    /** A broken rule. */
    static final class Breach extends RuntimeException {
        private static final long serialVersionUID = 1;

        Breach(int rule, String text) {
            super("rule " + rule + ": " + text, null, false, false);
        }
    }

    Judge(String policy) {
        this.corrects = policy.equals("correct");
        this.adopts = policy.equals("adopt");
    }

    /** @param now the system's records after the event */
    void see(Told told, Map<String, Integer> now) {
        Set<String> written = different(system, now);
        switch (told) {
            case Told.ColleagueWrote(String name) -> {
                if (now.containsKey(name) && now.get(name).equals(applied.get(name))) {
                    theirs.remove(name);
                } else {
                    theirs.add(name);
                }
                undoable = null;
            }
            case Told.Committed committed -> {
                require(written.isEmpty(), 5, "a preview has written");
                commit(committed);
            }
            case Told.Compared compared -> {
                require(written.isEmpty(), 5, "a comparison has written");
                compared(compared.drift());
            }
            case Told.Consented(Set<String> effects) -> {
                require(written.isEmpty(), 5, "the question for effects has written");
                consented.addAll(effects);
            }
            case Told.ReadsFail(boolean fail) -> readsFail = fail;
            case Told.Restarted() -> require(written.isEmpty(), 5, "a restart has written");
            case Told.Correcting() -> {
                isCorrecting = true;
                undoable = null;
            }
            case Told.Checked(String audit) -> {
                written.forEach(name -> checkWrite(name, now.get(name), corrects, audit));
                undoable = written.isEmpty() ? undoable : null;
                if (corrects) {
                    different(applied, now).stream()
                            .filter(applied::containsKey)
                            .forEach(unsettled::add);
                }
            }
            case Told.Answered answer -> {
                written.forEach(name -> checkWrite(name, now.get(name), isCorrecting, String.valueOf(drift)));
                answered(answer, now);
            }
        }
        system = new TreeMap<>(now);
    }

    private void commit(Told.Committed told) {
        Set<String> edited = different(configuration, told.configuration());
        if (waiting.isEmpty() && told.kind() == Told.Kind.CHANGE && told.preview() != null) {
            undoable = new Undoable(told.number(), system, told.preview());
        } else if (undoable != null && undoable.number() != told.undone()) {
            undoable = null;
        }
        configuration = told.configuration();
        configuration.forEach((name, value) -> whole.add(name + value));
        for (String name : edited) {
            if (system.containsKey(name)) {
                whole.add(name + system.get(name));
            }
            if (told.kind() == Told.Kind.IMPORT) {
                theirs.remove(name);
            }
        }
        waiting.add(new Waiting(told, edited));
    }

    private void compared(@Nullable Map<String, String> shown) {
        drift = shown;
        if (shown != null) {
            configuration.forEach((name, value) -> require(
                    shown.containsKey(name) != value.equals(system.get(name)),
                    5,
                    "the drift of " + name + " is shown wrongly"));
        }
    }

    /** @param listed the drift that a correction names */
    private void checkWrite(String name, @Nullable Integer value, boolean isCorrection, String listed) {

        Integer old = system.get(name);
        List<Waiting> causes =
                waiting.stream().filter(one -> one.edited().contains(name)).toList();
        require(value == null || whole.contains(name + value), 2, name + " gets a value that nobody has asked for");
        require(
                value != null || consented.contains("DELETE " + name) || !applied.containsKey(name),
                7,
                name + " is deleted without consent");
        require(
                old == null
                        || applied.containsKey(name)
                        || unsettled.contains(name)
                        || consented.contains("TAKE_OVER " + name)
                        || causes.stream().anyMatch(one -> one.told().kind() == Told.Kind.UNDO_OF_IMPORT),
                7,
                name + " is taken over without consent");
        boolean isRepair = value != null && (isCorrection || (corrects && causes.isEmpty()));
        require(
                isRepair || !causes.isEmpty() || unsettled.contains(name),
                1,
                name + " is written, and no change has asked for that");
        if (!isRepair && !unsettled.contains(name)) {
            Told.Committed cause = causes.getLast().told();
            require(
                    adopts
                            || cause.kind() != Told.Kind.UNDO_OF_IMPORT
                            || (value != null && (isAdded(name) || !configuration.containsKey(name))),
                    3,
                    "the undo of an import changes or deletes " + name);
            require(
                    corrects
                            || (readsFail && cause.undone() >= 0)
                            || old != null
                            || !theirs.contains(name)
                            || isAdded(name),
                    2,
                    name + " is made again, although a colleague has deleted it");
            if (cause.preview() != null) {
                checkPreview(cause.preview(), name, old, value);
            }
        } else if (causes.isEmpty() && old != null && theirs.contains(name) && !unsettled.contains(name)) {
            require(drift == null || names(listed, name, old), 4, "a correction does not name the value of " + name);
        }
        theirs.remove(name);
    }

    /** Whether a waiting transaction has brought the record into the configuration. */
    private boolean isAdded(String name) {
        return !applied.containsKey(name)
                || waiting.stream().anyMatch(one -> !one.told().configuration().containsKey(name));
    }

    private void checkPreview(String preview, String name, @Nullable Integer old, @Nullable Integer value) {
        if (preview.contains("not compared") || preview.contains("no preview")) {
            return;
        }
        List<String> verbs =
                value == null ? List.of("delete") : old == null ? List.of("create") : List.of("update", "release");
        require(
                verbs.stream().anyMatch(verb -> preview.contains(verb + " record '" + name + "'")),
                1,
                "the preview does not say '" + verbs.getFirst() + "' of " + name);
        require(
                old == null || !theirs.contains(name) || names(preview, name, old),
                4,
                "the preview does not name the colleague's value of " + name);
    }

    private static boolean names(String text, String name, int value) {
        return text.contains("'" + name + "' of http://registry with /value = " + value);
    }

    private void answered(Told.Answered answer, Map<String, Integer> now) {
        List<Waiting> sent = waiting.stream()
                .filter(one -> one.told().number() <= answer.number())
                .toList();
        Map<String, Waiting> last = new HashMap<>();
        sent.forEach(one -> one.edited().forEach(name -> last.put(name, one)));
        Map<String, Integer> goal =
                sent.isEmpty() ? configuration : sent.getLast().told().configuration();
        if (answer.result() == Told.Result.APPLIED) {
            last.forEach((name, one) -> checkApplied(name, one, goal.get(name), now.get(name)));
            if (!answer.message().contains("refuses the values that the object had before")) {
                checkUndo(sent, now);
            }
            waiting.removeAll(sent);
            unsettled.clear();
            if (waiting.isEmpty()) {
                consented.clear();
            }
            applied = goal;
        } else {
            checkHindered(answer, last.keySet(), goal, now);
            unsettled.addAll(last.keySet());

            unsettled.addAll(isCorrecting ? NAMES : List.of());
        }
        isCorrecting &= answer.result() == Told.Result.PENDING;
    }

    private void checkApplied(String name, Waiting by, @Nullable Integer wanted, @Nullable Integer held) {
        Told.Kind kind = by.told().kind();
        boolean mayStay = wanted == null && (kind != Told.Kind.CHANGE || !applied.containsKey(name));
        boolean isDrift = (kind == Told.Kind.UNDO_OF_IMPORT && !adopts)
                || (theirs.contains(name) && Objects.equals(wanted, applied.get(name)))
                || (theirs.contains(name) && unsettled.contains(name));
        boolean isUndoneToo =
                wanted == null && waiting.stream().anyMatch(one -> one.told().undone() >= 0);
        require(
                mayStay || isDrift || isUndoneToo || Objects.equals(wanted, held),
                5,
                "the change is applied, and " + name + " is " + held + " in place of " + wanted);
    }

    private void checkUndo(List<Waiting> sent, Map<String, Integer> now) {
        Undoable change = undoable;
        if (change != null && !sent.isEmpty() && sent.getLast().told().undone() == change.number()) {
            for (String name : different(change.before(), now)) {
                Integer old = change.before().get(name);
                require(
                        change.preview().contains("not compared")
                                || change.preview().contains("no preview")
                                || (configuration.containsKey(name)
                                        && (old == null
                                                ? change.preview().contains("no record '" + name + "'")
                                                : names(change.preview(), name, old))),
                        3,
                        "the undo leaves " + name + " at " + now.get(name) + " in place of " + old);
            }
            undoable = null;
        }
    }

    private void checkHindered(
            Told.Answered answer, Set<String> edited, Map<String, Integer> goal, Map<String, Integer> now) {
        if (answer.message().contains("the read has failed")) {
            require(
                    isCorrecting
                            || !unsettled.isEmpty()
                            || edited.stream().anyMatch(name -> isAdded(name) || (!corrects && goal.containsKey(name)))
                            || waiting.stream().anyMatch(one -> one.told().undone() >= 0),
                    4,
                    "a failed read blocks a change");
        }
        if (answer.result() == Told.Result.REFUSED && !answer.message().contains("locked")) {
            require(answer.message().contains("trimtab drift t --correct"), 6, "a refusal gives no advice");
            for (String name : edited) {
                boolean isGone = goal.containsKey(name) && !system.containsKey(name) && !isAdded(name);
                require(
                        isGone
                                || answer.message().contains("'" + name + "' of http://registry is held back")
                                || theirs.contains(name)
                                || Objects.equals(goal.get(name), now.get(name))
                                || waiting.stream().anyMatch(one -> one.told().kind() != Told.Kind.CHANGE),
                        6,
                        name + " waits for another record");
            }
        }
    }

    /** The faults are over, and the user has followed every advice and asked for a correction. */
    void requireEnd() {
        require(waiting.isEmpty(), 6, "a change waits for good");
        configuration.forEach(
                (name, value) -> require(value.equals(system.get(name)), 6, "the drift of " + name + " stays"));
    }

    private static Set<String> different(Map<String, Integer> one, Map<String, Integer> other) {
        Set<String> names = new TreeSet<>(NAMES);
        names.removeIf(name -> Objects.equals(one.get(name), other.get(name)));
        return names;
    }

    private static void require(boolean condition, int rule, String text) {
        if (!condition) {
            throw new Breach(rule, text);
        }
    }
}
