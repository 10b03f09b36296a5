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

/**
 * A device with the model {@code shapes}. It answers a read with no more than was asked for. Over NETCONF that is one tree from the
 * root. Over gNMI it is one value for each path that exists, with the defaults that are in use.
 */
final class CheckDevice implements Backend {
    private final Setting setting;
    private final Step.@Nullable Kind fault;
    private Values values;

    CheckDevice(Values values, Step.@Nullable Kind fault, Setting setting) {
        this.values = values;
        this.fault = fault;
        this.setting = setting;
    }

    Values values() {
        return values;
    }

    @Override
    public void set(BackendChange sent) throws BackendRefusedException, BackendUnavailableException {
        BackendChange change = setting.plant().sent(sent);
        Values deleted = values.without(
                node -> change.deletes().stream().anyMatch(path -> Values.isWithin(node, path.toString())));
        Values next = written(deleted, change);
        if (fault == Step.Kind.REFUSAL || !next.isValid()) {
            throw new BackendRefusedException(next.isValid() ? "the device is locked" : "a mandatory leaf is missing");
        }
        if (fault == Step.Kind.IGNORED_UPDATES) {
            values = deleted;
        } else if (fault != Step.Kind.IGNORED_SET) {
            values = setting.plant().written(values, next.hashed());
        }
        if (fault == Step.Kind.LOST_ANSWER) {
            throw new BackendUnavailableException("no answer", true);
        }
        if (fault == Step.Kind.FALSE_REFUSAL) {
            throw new BackendRefusedException("the device is locked");
        }
    }

    private static Values written(Values before, BackendChange change) {
        Values next = before;
        for (BackendChange.Replacement one : change.replacements()) {
            String path = one.path().toString();
            next = next.without(node -> !node.equals(path) && Values.isWithin(node, path))
                    .merged(path, new String(one.json(), StandardCharsets.UTF_8));
        }
        for (BackendChange.Update one : change.updates()) {
            next = next.merged(one.path().toString(), new String(one.json(), StandardCharsets.UTF_8));
        }
        return next;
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
        if (!readsExactly()) {
            Values all = values.withDefaults();
            return places.stream()
                    .flatMap(place -> all.json(place.toString()).map(json -> reading(place, json)).stream())
                    .toList();
        }
        List<String> paths = places.stream().map(Path::toString).toList();
        Values shown = values.without(node -> paths.stream().noneMatch(path -> Values.isWithin(node, path)));
        return shown.nodes().isEmpty() ? List.of() : List.of(reading(Path.ROOT, shown.json()));
    }

    private static Reading reading(Path path, String json) {
        return new Reading(path, new Value.Json(Values.withRanges(json).getBytes(StandardCharsets.UTF_8), true));
    }

    @Override
    public boolean readsExactly() {
        return setting.readsExactly();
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
