package dev.trimtab.southbound.state;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.google.common.base.Ascii;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.StatePlaces;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.backend.LeftBehind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Publishes one backend's status, as a part of its {@link TargetState}. Thread-safe; updates are published in order. */
public final class StateReport {
    private static final int ERROR_MAX = 1024;
    private static final int LISTED_MAX = 5;
    private static final int DIFFERENCES_MAX = 100;

    private final TargetState target;
    private final String backend;
    private final Path state;
    private final UnaryOperator<String> masked;
    private boolean ended;

    /** The leaves of the loop as they were last published; null before the first time. */
    private @Nullable ShownState shown;

    private List<String> setAside = List.of();

    /** The leaves that {@link #note} has set. */
    private final Map<String, String> notes = new HashMap<>();

    private final SequencedMap<Path, LeftBehind> leftBehind = new LinkedHashMap<>();

    /** @param masked takes the secrets out of a text */
    public StateReport(TargetState target, String backend, UnaryOperator<String> masked) {
        this.masked = masked;
        this.target = target;
        this.backend = backend;
        this.state = target.of(backend);
    }

    public void term(long term) {
        put(leaf("term", Long.toString(term)));
    }

    /** Publishes the leaves of the loop that have changed, in one step. */
    public synchronized void show(ShownState now) {
        ShownState before = shown;
        if (now.equals(before)) {
            return;
        }
        shown = now;
        List<Edit> edits = new ArrayList<>(systems(before == null ? List.of() : before.systems(), now.systems()));
        Map<String, Object> earlier = before == null ? Map.of() : leaves(before);
        leaves(now).forEach((name, value) -> {
            if (!value.equals(earlier.get(name))) {
                edits.add(new Edit.Put(state.child(name), json(value), null));
            }
        });
        ShownState.Problem problem = now.problem();
        if (problem != null && (before == null || !problem.equals(before.problem()))) {
            edits.add(leaf("cause", problem.cause().word()));
            edits.add(leaf("last-error", Ascii.truncate(masked(problem.text()), ERROR_MAX, "")));
        } else if (problem == null && (before == null || before.problem() != null)) {
            edits.add(new Edit.Delete(state.child("last-error"), "\"\""));
            edits.add(new Edit.Delete(state.child("cause"), "\"\""));
        }
        edits.addAll(detection(now.noEvents()));
        if (!now.isConnected()) {
            edits.addAll(noted("subscription-error", ""));
        }
        report(edits);
    }

    private List<Edit> detection(@Nullable String noEvents) {
        String detection = noEvents == null ? "" : noEvents.isEmpty() ? "events" : "timer";
        return Stream.concat(
                        noted("drift-detection", detection).stream(),
                        noted("no-events", noEvents == null ? "" : noEvents).stream())
                .toList();
    }

    private static Map<String, Object> leaves(ShownState shown) {
        Map<String, Object> leaves = new HashMap<>();
        leaves.put("connection", shown.isConnected() ? "connected" : "connecting");
        leaves.put("sync", shown.sync().word());
        Optional.ofNullable(shown.intended()).ifPresent(one -> leaves.put("intended-revision", one.toString()));
        Optional.ofNullable(shown.applied()).ifPresent(one -> leaves.put("applied-revision", one.toString()));
        Optional.ofNullable(shown.contact()).ifPresent(time -> leaves.put("last-contact", time.toString()));
        ShownState.Comparison last = shown.comparison();
        if (last != null) {
            Map<String, Object> drift =
                    new TreeMap<>(Map.of("checked", last.checked().toString(), "differences", last.differences()));
            if (last.additions() > 0) {
                drift.put("additions", last.additions());
            }
            if (!last.authors().isEmpty()) {
                drift.put("authors", last.authors());
            }
            if (last.awaitsPolicy()) {
                drift.put("awaits-policy", true);
            }
            leaves.put("drift", drift);
        }
        return leaves;
    }

    /** Removes the published leaves, after the backend's settings have changed. The next report does not know them, and would leave them there. */
    public synchronized void withdraw() {
        List<Edit> edits = new ArrayList<>();
        edits.addAll(systems(shown == null ? List.of() : shown.systems(), List.of()));
        edits.add(new Edit.Delete(state.child("drift"), "{}"));
        edits.add(new Edit.Delete(state.child("last-test"), "{}"));
        edits.add(new Edit.Delete(state.child("left-behind"), "[]"));
        edits.add(new Edit.Delete(state.child("set-aside"), "[]"));
        edits.add(new Edit.Delete(state.child("overwritten"), "[]"));
        edits.add(new Edit.Delete(state.child("partly-in-effect"), "true"));
        edits.add(new Edit.Delete(state.child("master-arbitration"), "true"));
        edits.add(new Edit.Delete(state.child("observe-only"), "true"));
        edits.add(new Edit.Delete(state.child("drift-policy"), "\"\""));
        edits.addAll(detection(null));
        saved();
        expectedBack(null);
        notImported(List.of());
        subscriptionError("");
        report(edits);
        end();
    }

    /** Stops publishing, so that a reconciler that is still busy does not overwrite the state of its successor. */
    public synchronized void end() {
        ended = true;
    }

    /** The reason for doubt about some nodes. It has no keys, since the state is also for those who may not read them. */
    public static String notShown(List<Path> nodes) {
        return TargetResult.NOT_SHOWN + withoutKeys(nodes);
    }

    static String withoutKeys(List<Path> nodes) {
        return listed(nodes.stream().map(StatePlaces::withoutKeys).distinct().toList());
    }

    /** Names the first few paths, for a message. */
    public static String listed(List<Path> nodes) {
        String first = nodes.stream().limit(LISTED_MAX).map(Path::toString).collect(Collectors.joining(", "));
        return nodes.size() > LISTED_MAX ? first + " and " + (nodes.size() - LISTED_MAX) + " more" : first;
    }

    /** Publishes whether an adapter leaves out something that is configured. */
    void partlyInEffect(boolean isPartly) {
        Path leaf = state.child("partly-in-effect");
        put(isPartly ? new Edit.Put(leaf, "true", null) : new Edit.Delete(leaf, "true"));
    }

    /** Publishes the changes of service instances that a device has refused and does not get, in one sentence each. */
    public synchronized void setAside(List<String> changes) {
        List<String> some =
                changes.stream().map(masked).distinct().limit(DIFFERENCES_MAX).toList();
        if (!some.equals(setAside)) {
            setAside = some;
            Path list = state.child("set-aside");
            put(some.isEmpty() ? new Edit.Delete(list, "[]") : new Edit.Put(list, json(some), null));
            partlyInEffect(!some.isEmpty());
        }
    }

    public void policy(Policy policy) {
        put(
                policy == Policy.OBSERVE
                        ? new Edit.Put(state.child("observe-only"), "true", null)
                        : leaf("drift-policy", Ascii.toLowerCase(policy.name())));
    }

    /** Publishes the values that transactions have overwritten without consent, by the transactions' numbers. */
    public void overwritten(Map<Long, String> texts) {
        Path list = state.child("overwritten");
        List<Map<String, String>> entries = texts.entrySet().stream()
                .map(one -> Map.of("transaction", one.getKey().toString(), "text", masked(one.getValue())))
                .toList();
        put(entries.isEmpty() ? new Edit.Delete(list, "[]") : new Edit.Put(list, json(entries), null));
    }

    /** Shows the result of the device's last test, which is JSON. */
    public void lastTest(String result) {
        put(new Edit.Put(state.child("last-test"), result, null));
    }

    /** Publishes the nodes of the model that the import of an observed device skips. */
    public void notImported(List<Path> nodes) {
        note("not-imported", withoutKeys(nodes));
    }

    /** Publishes why a restart of the device would lose changes. */
    public void unsaved(UnsavedCause cause, String reason) {
        noteUnsaved(cause.word(), masked(reason));
    }

    public void saved() {
        noteUnsaved("", "");
    }

    /** Why a restart of the device would lose changes; empty if it would lose none of ours. */
    public synchronized Optional<UnsavedCause> unsavedCause() {
        return UnsavedCause.of(notes.getOrDefault("unsaved-cause", ""));
    }

    /** Sets the time until which a rebooting device may be away, or removes it. */
    public void expectedBack(@Nullable Instant time) {
        note("expected-back", time == null ? "" : time.toString());
    }

    private synchronized void noteUnsaved(String cause, String reason) {
        put(noted("unsaved-cause", cause), noted("unsaved", reason).toArray(Edit[]::new));
    }

    /** Publishes why the backend reports no state; the text is empty if it does. */
    void subscriptionError(String reason) {
        note("subscription-error", reason);
    }

    private synchronized void note(String name, String text) {
        report(noted(name, masked(text)));
    }

    /** The edit of a leaf that is absent for an empty text; none if the text is the same. */
    private List<Edit> noted(String name, String text) {
        if (text.equals(notes.getOrDefault(name, ""))) {
            return List.of();
        }
        notes.put(name, text);
        return List.of(
                text.isEmpty()
                        ? new Edit.Delete(state.child(name), "\"\"")
                        : leaf(name, Ascii.truncate(text, ERROR_MAX, "")));
    }

    /** Publishes whether the backend gets the term with each change. */
    public synchronized void arbitration(boolean isUsed) {
        if (!json(isUsed).equals(notes.put("master-arbitration", json(isUsed)))) {
            put(new Edit.Put(state.child("master-arbitration"), json(isUsed), null));
        }
    }

    /** The entries that were deleted here and are still on the backend, the oldest first. */
    public synchronized Map<Path, LeftBehind> leftBehind() {
        return new LinkedHashMap<>(leftBehind);
    }

    public synchronized void leftBehind(Map<Path, LeftBehind> more, List<Path> gone) {
        if (!leftBehind.keySet().removeAll(gone) && more.isEmpty()) {
            return;
        }
        leftBehind.putAll(more);
        while (leftBehind.size() > DIFFERENCES_MAX) {
            leftBehind.pollFirstEntry();
        }
        Path list = state.child("left-behind");
        put(
                leftBehind.isEmpty()
                        ? new Edit.Delete(list, "[]")
                        : new Edit.Put(
                                list,
                                json(leftBehind.keySet().stream()
                                        .map(Path::toString)
                                        .map(masked)
                                        .distinct()
                                        .toList()),
                                null));
    }

    /** Publishes the differences between the model and the backend's modules. */
    void modules(List<String> differences) {
        List<Edit> edits = new ArrayList<>();
        edits.add(new Edit.Delete(state.child("module-difference"), "[]"));
        if (!differences.isEmpty()) {
            List<String> some = differences.subList(0, Math.min(differences.size(), DIFFERENCES_MAX));
            edits.add(new Edit.Put(state.child("module-difference"), json(some), null));
        }
        report(edits);
    }

    /** The edits from one report of an adapter's systems to the next. */
    private List<Edit> systems(List<SystemHealth> earlier, List<SystemHealth> now) {
        List<Edit> edits = new ArrayList<>();
        Set<SystemHealth> before = new HashSet<>(earlier);
        Set<SystemHealth> after = new HashSet<>(now);
        for (SystemHealth system : earlier) {
            if (!after.contains(system)) {
                edits.add(new Edit.Delete(entry(system), "{}"));
            }
        }
        for (SystemHealth system : now) {
            if (!before.contains(system)) {
                Map<String, Object> leaves = new TreeMap<>(system.leaves());
                if (!system.leftBehind().isEmpty()) {
                    leaves.put(SystemHealth.LEFT_BEHIND, system.leftBehind());
                }
                if (!system.about().isEmpty()) {
                    leaves.put(SystemHealth.ABOUT, system.about());
                }
                if (!system.alarms().isEmpty()) {
                    leaves.put(SystemHealth.ALARM, system.alarms());
                }
                leaves.put("name", system.name());
                leaves.put("status", system.status().text());
                edits.add(new Edit.Put(entry(system), json(leaves), null));
            }
        }
        return edits;
    }

    private Path entry(SystemHealth system) {
        return state.child(new PathElement("system", Map.of("name", system.name())));
    }

    /** A text without the target's secrets. */
    public String masked(String text) {
        return masked.apply(text);
    }

    private void put(List<Edit> some, Edit... more) {
        report(Stream.concat(some.stream(), Stream.of(more)).toList());
    }

    private void put(Edit... edits) {
        report(List.of(edits));
    }

    private synchronized void report(List<Edit> edits) {
        if (!ended && !edits.isEmpty()) {
            target.report(backend, edits);
        }
    }

    /** Returns the edit of a leaf whose JSON is a string. RFC 7951 writes 64-bit numbers, enumerations and text all as strings. */
    private Edit leaf(String name, String text) {
        return new Edit.Put(state.child(name), json(text), null);
    }

    private static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("texts are always JSON", e);
        }
    }
}
