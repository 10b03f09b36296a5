package dev.trimtab.southbound.state;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Remark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An adapter's remarks on the values of one target that are not in effect. Thread-safe. Source: ADR 44. */
public final class Accounting {
    private static final Logger log = LoggerFactory.getLogger(Accounting.class);
    public static final Path ACCOUNTING = Path.parse("/trimtab-adapter:accounting");

    private final StateReport report;
    private volatile @Nullable Answer last;

    /** @param notNeeded the remarks on values that ask nothing of a system; null until somebody has asked for them */
    private record Answer(
            Backend adapter, List<Remark> notInEffect, AtomicReference<@Nullable List<Remark>> notNeeded) {}

    public Accounting(StateReport report) {
        this.report = report;
    }

    /** Asks an adapter after it has answered a Set. */
    public void refresh(Backend adapter) throws BackendUnavailableException {
        try {
            last = new Answer(adapter, read(adapter, "not-in-effect"), new AtomicReference<>());
        } catch (BackendRefusedException e) {
            log.atDebug().setCause(e).log("the adapter has no accounting");
            last = null;
        }
        report.partlyInEffect(notInEffect().orElse(List.of()).stream().anyMatch(Accounting::isLasting));
    }

    /** Whether a remark belongs in the target's state. One on running sessions, or from a read-back, is only about one change. See ADR 83. */
    private static boolean isLasting(Remark remark) {
        return !remark.awaitsAttach() && !remark.isReadBack();
    }

    /** The values that should have an effect and have none; empty while that is unknown. */
    public Optional<List<Remark>> notInEffect() {
        return Optional.ofNullable(last).map(Answer::notInEffect);
    }

    /** Returns the reasons that the adapter has worded for the refused nodes that some edits concern. */
    public List<BackendText> reasonsAt(List<Path> edited) {
        return notInEffect().orElse(List.of()).stream()
                .filter(remark -> remark.isWorded() && edited.stream().anyMatch(remark::concerns))
                .map(Remark::message)
                .toList();
    }

    /** Returns the lasting remarks, with those on values that ask nothing of a system, as far as the adapter reports them now. */
    public Optional<List<Remark>> all() {
        return Optional.ofNullable(last)
                .map(answer -> Stream.concat(answer.notInEffect.stream(), notNeeded(answer).stream())
                        .filter(Accounting::isLasting)
                        .toList());
    }

    private static List<Remark> notNeeded(Answer answer) {
        if (answer.notNeeded.get() == null && answer.adapter.session() != 0) {
            try {
                answer.notNeeded.set(read(answer.adapter, "not-needed"));
            } catch (BackendRefusedException | BackendUnavailableException e) {
                log.atDebug().setCause(e).log("the adapter does not tell what is not needed");
            }
        }
        return Objects.requireNonNullElse(answer.notNeeded.get(), List.of());
    }

    private static List<Remark> read(Backend adapter, String list)
            throws BackendRefusedException, BackendUnavailableException {
        List<Remark> remarks = new ArrayList<>();
        try {
            for (Backend.Reading reading : adapter.readState(ACCOUNTING.child(list))) {
                if (reading.value() instanceof Value.Json(byte[] text, boolean _)) {
                    collect(JSON.readTree(text), remarks);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new BackendRefusedException("its accounting cannot be read: " + e.getMessage());
        }
        return remarks.stream()
                .sorted(Comparator.comparing(remark -> remark.path().toString()))
                .toList();
    }

    /** Reads the accounting of a change. */
    public static Backend.Forecast forecast(byte[] json) throws IOException {
        JsonNode answer = JSON.readTree(json);
        List<Remark> remarks = new ArrayList<>();
        collect(answer.path("not-in-effect"), remarks);
        return new Backend.Forecast(
                remarks,
                answer.path("warning").valueStream().map(JsonNode::asText).toList());
    }

    /** Collects the remarks in an answer. An adapter may answer with the list, or with each entry. */
    private static void collect(JsonNode json, List<Remark> remarks) {
        if (member(json, "path").isEmpty()) {
            json.forEach(inner -> collect(inner, remarks));
            return;
        }
        Path path = Path.parse(member(json, "path"));
        remarks.add(new Remark(
                path,
                Remark.Status.of(member(json, "status")),
                member(json, "reason"),
                member(json, "enforced"),
                Boolean.parseBoolean(member(json, "awaits-attach")),
                new BackendText(
                        Boolean.parseBoolean(member(json, "about-node")) ? path : Path.ROOT, member(json, "message")),
                Boolean.parseBoolean(member(json, "read-back"))));
    }

    private static String member(JsonNode entry, String name) {
        return entry.path(entry.has(name) ? name : "trimtab-adapter:" + name).asText();
    }
}
