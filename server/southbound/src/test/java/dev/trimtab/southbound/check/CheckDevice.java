package dev.trimtab.southbound.check;

import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ReportListener;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A device with the model {@code shapes}. It answers a read with no more than was asked for. */
final class CheckDevice implements Backend {
    private final Step.@Nullable Kind fault;
    private Values values;

    CheckDevice(Values values, Step.@Nullable Kind fault) {
        this.values = values;
        this.fault = fault;
    }

    Values values() {
        return values;
    }

    @Override
    public void set(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        Values next = values;
        for (Path path : change.deletes()) {
            next = next.without(node -> Values.isWithin(node, path.toString()));
        }
        for (BackendChange.Replacement one : change.replacements()) {
            String path = one.path().toString();
            next = next.without(node -> !node.equals(path) && Values.isWithin(node, path))
                    .merged(path, new String(one.json(), StandardCharsets.UTF_8));
        }
        for (BackendChange.Update one : change.updates()) {
            next = next.merged(one.path().toString(), new String(one.json(), StandardCharsets.UTF_8));
        }
        if (fault == Step.Kind.REFUSAL || !next.isValid()) {
            throw new BackendRefusedException(next.isValid() ? "the device is locked" : "a mandatory leaf is missing");
        }
        values = next.hashed();
        if (fault == Step.Kind.LOST_ANSWER) {
            throw new BackendUnavailableException("no answer", true);
        }
    }

    @Override
    public List<Reading> read(Path at) throws BackendRefusedException {
        return read(List.of(at));
    }

    @Override
    public List<Reading> read(List<Path> places) throws BackendRefusedException {
        if (fault == Step.Kind.FAILED_READ) {
            throw new BackendRefusedException("the device is busy");
        }
        List<String> paths = places.stream().map(Path::toString).toList();
        Values shown = values.without(node -> paths.stream().noneMatch(path -> Values.isWithin(node, path)));
        return shown.nodes().isEmpty()
                ? List.of()
                : List.of(new Reading(Path.ROOT, new Value.Json(shown.json().getBytes(StandardCharsets.UTF_8), true)));
    }

    @Override
    public boolean readsExactly() {
        return true;
    }

    @Override
    public long session() {
        return 1;
    }

    @Override
    public String problem() {
        return "";
    }

    @Override
    public List<Module> modules() {
        return List.of(new Module("shapes", ""));
    }

    @Override
    public void follow(Path path, ReportListener follower) {}

    @Override
    public void close() {}
}
