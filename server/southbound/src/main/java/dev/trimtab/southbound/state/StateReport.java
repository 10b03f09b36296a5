package dev.trimtab.southbound.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.LeftBehind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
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

    /** Begins the error of a device of which some nodes cannot be read. */
    public static final String NOT_SHOWN = "the device does not show, or the server cannot read: ";

    private static final int ERROR_MAX = 1024;
    private static final int LISTED_MAX = 5;
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final int DIFFERENCES_MAX = 100;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TargetState target;
    private final String backend;
    private final InstantSource clock;
    private final Path state;
    private final UnaryOperator<String> masked;
    private boolean ended;
    private @Nullable Revision intended;
    private Revision committed = Revision.NONE;
    private Revision applied = Revision.NONE;
    private volatile boolean connected;
    private volatile Instant differed = Instant.MIN;
    /** The backend's own state of synchronization. */
    private String sync = "pending";

    private String progress = "";

    /** Whether the last request that has ended has failed. A retry, or a new connection, is no evidence that the backend works again. */
    private boolean isFailing;

    private List<SystemHealth> systems = List.of();
    private List<String> setAside = List.of();

    /** The leaves that {@link #note} has set. */
    private final Map<String, String> notes = new HashMap<>();

    /** How many the last comparison found. */
    private int differences;
    /** Why it is not known what the backend has; empty while there is evidence. A comparison that begins later clears it. */
    private String unverified = "";

    private Cause doubt = Cause.OTHER;
    /** Counts the reasons for doubt. */
    private long doubts;

    private long rounds;
    /** Whether a Set that got no answer may still overwrite something. */
    private boolean awaitsLateSet;

    private final SequencedMap<Path, LeftBehind> leftBehind = new LinkedHashMap<>();

    /** @param masked takes the secrets out of a text */
    public StateReport(TargetState target, String backend, InstantSource clock, UnaryOperator<String> masked) {
        this.masked = masked;
        this.target = target;
        this.backend = backend;
        this.clock = clock;
        this.state = target.of(backend);
    }

    public synchronized void term(long term) {
        intended = null;
        put(leaf("term", Long.toString(term)), leaf("connection", "connecting"), sync("pending"));
    }

    /** Takes back what was found out with settings that count no more. The next report knows nothing of it, and would leave it there. */
    public synchronized void withdraw() {
        List<Edit> edits = new ArrayList<>();
        systems.forEach(system -> edits.add(new Edit.Delete(entry(system), "{}")));
        edits.add(new Edit.Delete(state.child("drift"), "{}"));
        edits.add(new Edit.Delete(state.child("left-behind"), "[]"));
        edits.add(new Edit.Delete(state.child("set-aside"), "[]"));
        edits.add(new Edit.Delete(state.child("partly-in-effect"), "true"));
        edits.add(new Edit.Delete(state.child("master-arbitration"), "true"));
        edits.add(new Edit.Delete(state.child("observe-only"), "true"));
        saved();
        expectedBack(null);
        notImported(List.of());
        subscriptionError("");
        report(edits);
        end();
    }

    /** Reports nothing any more: a reconciler that is still busy does not speak for the one that follows it. */
    public synchronized void end() {
        ended = true;
    }

    public synchronized void intended(Revision revision) {
        if (!revision.equals(intended)) {
            intended = revision;
            put(leaf("intended-revision", revision.toString()));
        }
    }

    /**
     * There is no connection.
     *
     * @param problem why; empty where that is not known
     */
    public synchronized void disconnected(String problem) {
        connected = false;
        subscriptionError("");
        if (!problem.isEmpty()) {
            problem(problem);
        }
        put(leaf("connection", "connecting"), sync("unreachable"));
    }

    public void connected() {
        connected = true;
        put(leaf("connection", "connected"));
    }

    /** Nothing says "in sync" until the backend has confirmed this revision, however long its reconciler waits. */
    public synchronized void committed(Revision revision) {
        boolean wasBehind = isBehind();
        committed = revision;
        if (!wasBehind && isBehind() && sync.equals("in-sync")) {
            put(sync(sync));
        }
    }

    private boolean isBehind() {
        return applied.compareTo(committed) < 0;
    }

    /** Counts the rounds of delivery that have begun; negative while one may be writing. */
    public synchronized long rounds() {
        return sync.equals("pending") ? -1 : rounds;
    }

    public synchronized void pending() {
        rounds++;
        put(sync(isFailing ? "unreachable" : "pending"));
    }

    /**
     * The backend has confirmed a revision.
     *
     * @param isThreatened whether a Set that got no answer may still overwrite something of it
     */
    public synchronized void applied(Revision revision, boolean isThreatened) {
        isFailing = false;
        applied = revision;
        awaitsLateSet = isThreatened;
        List<Edit> edits = new ArrayList<>();
        edits.addAll(doubt());
        edits.add(sync("in-sync"));
        edits.add(leaf("applied-revision", revision.toString()));
        edits.add(contact());
        report(edits);
    }

    /** Nothing says "in sync" until a comparison that begins from now on has found no difference. */
    public synchronized void unverified(Cause cause, String reason) {
        doubt = cause;
        doubts++;
        unverified = reason;
        if (sync.equals("in-sync")) {
            put(doubt(), sync(sync));
        }
    }

    /** The reason for doubt about some nodes. It has no keys, since the state is also for those who may not read them. */
    public static String notShown(List<Path> nodes) {
        return NOT_SHOWN + withoutKeys(nodes);
    }

    private static String withoutKeys(List<Path> nodes) {
        return listed(nodes.stream()
                .map(node -> new Path(node.elements().stream()
                        .map(element -> new PathElement(element.name()))
                        .toList()))
                .distinct()
                .toList());
    }

    /** Names the first few paths, for a message. */
    public static String listed(List<Path> nodes) {
        String first = nodes.stream().limit(LISTED_MAX).map(Path::toString).collect(Collectors.joining(", "));
        return nodes.size() > LISTED_MAX ? first + " and " + (nodes.size() - LISTED_MAX) + " more" : first;
    }

    /** A device has shown something else than it had just confirmed. */
    public void differed() {
        differed = clock.instant();
    }

    /** Whether that was so recent that the device may still show what it had before. */
    public boolean hasJustDiffered() {
        return clock.instant().minus(SETTLING).isBefore(differed);
    }

    /** Returns the count that {@link #drift} needs. Ask for it before a comparison begins. */
    public synchronized long doubts() {
        return doubts;
    }

    private List<Edit> doubt() {
        if (awaitsLateSet) {
            return error(
                    Cause.UNCOMPARED,
                    "an earlier Set got no answer and may still arrive; if it does, what it touched is sent again");
        }
        return unverified.isEmpty()
                ? List.of(
                        new Edit.Delete(state.child("last-error"), "\"\""),
                        new Edit.Delete(state.child("cause"), "\"\""))
                : error(doubt, unverified);
    }

    /** Whether an adapter does not send something that is configured. */
    void partlyInEffect(boolean isPartly) {
        Path leaf = state.child("partly-in-effect");
        put(isPartly ? new Edit.Put(leaf, "true", null) : new Edit.Delete(leaf, "true"));
    }

    /** The changes of service instances that a device has refused and does not get, a sentence each. */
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

    public void observeOnly() {
        put(new Edit.Put(state.child("observe-only"), "true", null));
    }

    /** A read of an observed device has ended. Nothing is pending there, so its drift and doubt decide the state. */
    public synchronized void observed(String problem) {
        if (connected) {
            isFailing = false;
            put(
                    !problem.isEmpty()
                            ? error(Cause.OTHER, problem)
                            : differences > 0 && unverified.isEmpty() ? List.of() : doubt(),
                    sync("in-sync"));
        }
    }

    /** The nodes of the model that the import of an observed device skips. */
    public void notImported(List<Path> nodes) {
        note("not-imported", withoutKeys(nodes));
    }

    /** Says why a restart of the device would lose changes. */
    public void unsaved(UnsavedCause cause, String reason) {
        noteUnsaved(cause.word(), masked(reason));
    }

    public void saved() {
        noteUnsaved("", "");
    }

    /** Why a restart of the device would lose changes; empty if it would lose none of ours. */
    public synchronized Optional<UnsavedCause> unsavedCause() {
        return Stream.of(UnsavedCause.values())
                .filter(cause -> cause.word().equals(notes.get("unsaved-cause")))
                .findFirst();
    }

    /** Sets the time until which a rebooting device may be away, or removes it. */
    public void expectedBack(@Nullable Instant time) {
        note("expected-back", time == null ? "" : time.toString());
    }

    private synchronized void noteUnsaved(String cause, String reason) {
        put(noted("unsaved-cause", cause), noted("unsaved", reason).toArray(Edit[]::new));
    }

    /** Why the backend reports no state; empty if it does. */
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

    /** Whether the backend gets the term with each change. */
    public void arbitration(boolean isUsed) {
        put(new Edit.Put(state.child("master-arbitration"), json(isUsed), null));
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

    /** The backend gets nothing. */
    public synchronized void held(Cause cause, String reason) {
        isFailing = false;
        put(error(cause, reason), sync("held"));
    }

    public synchronized void refused(String reason) {
        isFailing = false;
        put(error(Cause.OTHER, reason), sync("refused"), contact());
    }

    /** A refused change is about to be sent again. */
    public synchronized void retrying() {
        if (hasRefused()) {
            pending();
        }
    }

    public synchronized boolean hasRefused() {
        return sync.equals("refused");
    }

    /** The backend is still at work on a change. */
    public synchronized void unfinished(String howFar) {
        isFailing = false;
        put(error(Cause.OTHER, howFar), sync("pending"), contact());
        progress = howFar;
    }

    /** The backend's last progress message on an unfinished change; empty if there is none. */
    public synchronized String progress() {
        return progress;
    }

    public synchronized void unreachable(String reason) {
        isFailing = true;
        put(error(Cause.OTHER, reason), sync("unreachable"));
    }

    /** The differences between the model and the backend's modules. */
    void modules(List<String> differences) {
        List<Edit> edits = new ArrayList<>();
        edits.add(new Edit.Delete(state.child("module-difference"), "[]"));
        if (!differences.isEmpty()) {
            List<String> some = differences.subList(0, Math.min(differences.size(), DIFFERENCES_MAX));
            edits.add(new Edit.Put(state.child("module-difference"), json(some), null));
        }
        report(edits);
    }

    /** How the systems behind the backend are; none for a backend that is the system itself. */
    synchronized void systems(List<SystemHealth> now) {
        List<Edit> edits = new ArrayList<>();
        Set<SystemHealth> before = new HashSet<>(systems);
        Set<SystemHealth> after = new HashSet<>(now);
        for (SystemHealth system : systems) {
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
                if (!system.alarms().isEmpty()) {
                    leaves.put(SystemHealth.ALARM, system.alarms());
                }
                leaves.put("name", system.name());
                leaves.put("status", system.status().text());
                edits.add(new Edit.Put(entry(system), json(leaves), null));
            }
        }
        systems = List.copyOf(now);
        edits.add(sync(sync));
        report(edits);
    }

    /** The names of the systems behind the backend that are not known to have what was intended. */
    public synchronized List<String> systemsNotInSync() {
        return systems.stream()
                .filter(system -> system.status() != SystemHealth.Status.IN_SYNC)
                .map(SystemHealth::name)
                .toList();
    }

    public synchronized List<String> systems() {
        return systems.stream().map(SystemHealth::name).toList();
    }

    /** The systems in whose place another one answers. */
    public synchronized List<String> heldSystems() {
        return systems.stream()
                .filter(SystemHealth::isAnother)
                .map(SystemHealth::name)
                .toList();
    }

    public synchronized Optional<String> otherTarget(String system) {
        return systems.stream()
                .filter(one -> one.name().equals(system) && !one.otherTarget().isEmpty())
                .map(SystemHealth::otherTarget)
                .findFirst();
    }

    /** Whether a system behind the backend cannot be asked what it holds. */
    public synchronized boolean hasUnverifiableSystem() {
        return systems.stream().anyMatch(system -> system.status() == SystemHealth.Status.NOT_VERIFIED);
    }

    private Path entry(SystemHealth system) {
        return state.child(new PathElement("system", Map.of("name", system.name())));
    }

    /** Nothing says "in sync" while a system behind the backend is not, or differs from the configuration. */
    private synchronized Edit sync(String ofBackend) {
        sync = ofBackend;
        progress = ofBackend.equals("pending") ? progress : "";
        boolean isHeld = !ofBackend.equals("refused") && systems.stream().anyMatch(SystemHealth::isAnother);
        return leaf("sync", isHeld ? "held" : ofBackend.equals("in-sync") ? confirmed() : ofBackend);
    }

    private String confirmed() {
        SystemHealth.Status worst = systems.stream()
                .map(SystemHealth::status)
                .max(Comparator.naturalOrder())
                .orElse(SystemHealth.Status.IN_SYNC);
        return switch (worst) {
            case IN_SYNC, NOT_VERIFIED -> {
                if (differences > 0) {
                    yield "drifted";
                }
                yield awaitsLateSet || !unverified.isEmpty() || worst == SystemHealth.Status.NOT_VERIFIED
                        ? "not-verified"
                        : isBehind() ? "pending" : "in-sync";
            }
            case WAITING -> "pending";
            case REFUSED, UNREACHABLE -> worst.text();
        };
    }

    /**
     * The backend was compared with what it was given.
     *
     * @param additions how many nodes others have added, where that is no drift
     * @param doubtsBefore what {@link #doubts} answered when the comparison began
     */
    public synchronized void drift(int found, int additions, long doubtsBefore) {
        differences = found;
        if (doubts == doubtsBefore && !unverified.isEmpty()) {
            unverified = "";
            if (sync.equals("in-sync")) {
                put(doubt());
            }
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Map<String, Object> drift = new TreeMap<>(Map.of("checked", now.toString(), "differences", found));
        if (additions > 0) {
            drift.put("additions", additions);
        }
        put(new Edit.Put(state.child("drift"), json(drift), null), sync(sync), contact());
    }

    /** Whether the last comparison found differences. */
    public synchronized boolean differs() {
        return differences > 0;
    }

    public void problem(String reason) {
        problem(Cause.OTHER, reason);
    }

    public void problem(Cause cause, String reason) {
        put(error(cause, reason));
    }

    /** Whether there is a connection to the backend. */
    public boolean isConnected() {
        return connected;
    }

    /** A text without the target's secrets. */
    public String masked(String text) {
        return masked.apply(text);
    }

    private List<Edit> error(Cause cause, String text) {
        String reason = masked(text);
        return List.of(
                leaf("cause", cause.word()),
                leaf("last-error", reason.length() > ERROR_MAX ? reason.substring(0, ERROR_MAX) : reason));
    }

    private Edit contact() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return leaf("last-contact", now.toString());
    }

    private void put(List<Edit> error, Edit... more) {
        report(Stream.concat(error.stream(), Stream.of(more)).toList());
    }

    private void put(Edit... edits) {
        report(List.of(edits));
    }

    private synchronized void report(List<Edit> edits) {
        if (!ended && !edits.isEmpty()) {
            target.report(backend, edits);
        }
    }

    /** RFC 7951 writes 64-bit numbers, enumerations and text all as strings. */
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
