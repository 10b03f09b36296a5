package dev.trimtab.southbound.drift;

import com.google.common.collect.Lists;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.secret.SecretForms;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.ReportedDrift;
import dev.trimtab.southbound.plan.Departures;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.PastCorrections;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes to the audit log the drift that a correction overwrites, and the drift that a change leaves or restores. Passwords and secrets are left out. An automatic correction also gets a row in the history. */
public record Corrections(Audit audit, Principal timer, PastCorrections history, InstantSource clock) {
    public void record(
            BackendId backend,
            LoadedModel model,
            List<Edit> all,
            @Nullable Principal requester,
            HashedLeaves hashed,
            AuditEvent.Outcome outcome) {
        List<String> lines = all.stream()
                .limit(Drift.EDITS_MAX)
                .map(edit -> place("correct", backend, model, edit.path()) + ", which was "
                        + overwritten(edit, PathResolver.logged(model, edit.path()), hashed))
                .toList();
        record(lines, all.size(), Objects.requireNonNullElse(requester, timer), outcome);
        if (requester == null && outcome == AuditEvent.Outcome.DONE && !all.isEmpty()) {
            try {
                history.add(backend.target(), clock.instant(), Lists.transform(all, Edit::path));
            } catch (FailureException _) {
                // A full store stops no delivery, and the audit log has the correction.
            }
        }
    }

    /** Records an adapter's own corrections. It checks its systems more often than the server, and corrects them if the policy says so. */
    public void collect(BackendContext context, Backend backend) {
        Systems systems = backend.systems().orElse(null);
        TargetSnapshot given = context.sent().confirmed().orElse(null);
        if (systems != null
                && given != null
                && backend.session() != 0
                && Observed.of(() ->
                                ReportedDrift.of(context, given, new Systems.Findings(systems.takeCorrections(), "")))
                        instanceof Observed.Compared done) {
            var hashed = new HashedLeaves(backend.habits(), context.connection().drift());
            record(
                    context.id(),
                    given.model(),
                    done.correctable(Correction.FORCED),
                    null,
                    hashed,
                    AuditEvent.Outcome.DONE);
        }
    }

    /** Writes to the audit log where a device has got something other than its configuration, or was written without a read. */
    public void record(
            BackendId backend, LoadedModel model, Departures found, HashedLeaves hashed, AuditEvent.Outcome outcome) {
        List<String> lines = Stream.concat(
                        found.unread().stream()
                                .map(place -> place("deliver", backend, model, place)
                                        + " without a read, so an edit of others there is lost"),
                        found.nodes().stream()
                                .map(node -> place("deliver", backend, model, node.path()) + ", which is "
                                        + delivered(node, PathResolver.logged(model, node.path()), hashed)))
                .limit(Drift.EDITS_MAX)
                .toList();
        record(lines, found.unread().size() + found.nodes().size(), timer, outcome);
    }

    private void record(List<String> lines, int count, Principal by, AuditEvent.Outcome outcome) {
        int unlisted = count - lines.size();
        for (List<String> some : Lists.partition(lines, AuditEvent.WHAT_MAX)) {
            audit.record(new AuditEvent(by, AuditEvent.Action.CHANGE, some, some.size() + unlisted, outcome, 0));
            unlisted = 0;
        }
    }

    private static String place(String verb, BackendId backend, LoadedModel model, Path path) {
        return verb + " " + backend.target() + " " + SecretKeys.masked(model.root(), path)
                + (backend.isDefault() ? "" : " at " + backend.name());
    }

    private static String delivered(Overwritten.Node node, Instance at, HashedLeaves hashed) {
        return switch (node.kind()) {
            case VALUE ->
                (at.schema().hasSecrets()
                                        || at.schema().isInSecretList()
                                        || hashed.contains(at)
                                        || HeldSecrets.mayBeIn(at.schema(), node.text())
                                ? "another secret"
                                : node.text())
                        + " on the device";
            case ENTRY -> "present on the device";
            case UNKNOWN -> "left as it is on the device";
            case ABSENT -> "left out on the device";
            case ORDER -> "in the device's own order";
        };
    }

    /**
     * Describes an overwritten value without its passwords. The comparison has removed those from the entries that others added, but not
     * from a reordered list.
     */
    private static String overwritten(Edit edit, Instance at, HashedLeaves hashed) {
        String before = edit.before();
        boolean isOpen = !at.schema().hasSecrets()
                && !HeldSecrets.mayBeIn(at.schema(), before)
                && !hashed.contains(at)
                && (Nodes.isValue(at.schema()) || edit instanceof Edit.Delete);
        return before == null
                ? "missing"
                : isOpen || ReportedDrift.isDescription(edit, at.schema()) ? SecretForms.masked(before) : "different";
    }
}
