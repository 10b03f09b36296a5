package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Publishes the state of a repository in the system model. One thread writes; any may read. */
final class RepositoryState {
    private static final int TEXT_MAX = 2000;

    private final Services services;
    private final Path entry;
    private volatile ObjectNode state = Values.object();

    RepositoryState(Services services, RepositorySettings repository) {
        this.services = services;
        this.entry = Repositories.entry(repository.name());
    }

    ObjectNode get() {
        return state;
    }

    void publish(ObjectNode next) {
        if (!next.equals(state)) {
            ObjectNode qualified = Values.object();
            next.forEachEntry((name, value) -> qualified.set("trimtab-system:" + name, value));
            report(new Edit.Put(entry.child("state"), qualified.toString(), null));
            state = next;
        }
    }

    void withdraw() {
        report(new Edit.Delete(entry, "{}"));
    }

    private void report(Edit edit) {
        services.targets()
                .report(TargetId.SYSTEM, List.of(edit), services.clock().instant());
    }

    static void putFaults(ObjectNode next, List<FileException.Fault> faults) {
        for (FileException.Fault fault : faults) {
            ArrayNode all = next.withArrayProperty("fault");
            ObjectNode entry = all.addObject().put("number", all.size());
            putIfAny(entry, "file", fault.file());
            putIfAny(entry, "reason", fault.reason());
            if (fault.line() > 0) {
                entry.put("line", fault.line());
            }
        }
    }

    static void putIfAny(ObjectNode object, String name, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            object.put(name, printable(text));
        }
    }

    /** Replaces the characters that a YANG string cannot have. */
    static String printable(String text) {
        return text.codePoints()
                .limit(TEXT_MAX)
                .map(c -> Character.isISOControl(c)
                                || !Character.isDefined(c)
                                || Character.getType(c) == Character.SURROGATE
                        ? ' '
                        : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
