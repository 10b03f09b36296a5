package dev.trimtab.southbound.drift;

import com.google.common.collect.Lists;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.ReportedDrift;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes each correction of drift to the audit log, with the values that it overwrote. Passwords and secrets are left out. */
public record Corrections(Audit audit, Principal timer) {
    public void record(
            BackendId backend,
            LoadedModel model,
            List<Edit> all,
            @Nullable Principal requester,
            HashedLeaves hashed,
            AuditEvent.Outcome outcome) {
        List<String> lines = all.stream()
                .limit(Drift.EDITS_MAX)
                .map(edit -> "correct " + backend.target() + " " + SecretKeys.masked(model.root(), edit.path())
                        + (backend.isDefault() ? "" : " at " + backend.name()) + ", which was "
                        + overwritten(edit, PathResolver.logged(model, edit.path()), hashed))
                .toList();
        Principal by = Objects.requireNonNullElse(requester, timer);
        int unlisted = all.size() - lines.size();
        for (List<String> some : Lists.partition(lines, AuditEvent.WHAT_MAX)) {
            audit.record(new AuditEvent(by, AuditEvent.Action.CHANGE, some, some.size() + unlisted, outcome, 0));
            unlisted = 0;
        }
    }

    /** The comparison has taken the passwords out of the entries that others added, and not out of a list in another order. */
    private static String overwritten(Edit edit, Instance at, HashedLeaves hashed) {
        String before = edit.before();
        boolean isOpen = !at.schema().hasSecrets()
                && !hashed.contains(at)
                && (Nodes.isValue(at.schema()) || edit instanceof Edit.Delete);
        return before == null
                ? "missing"
                : isOpen || ReportedDrift.isDescription(edit, at.schema()) ? before : "different";
    }
}
