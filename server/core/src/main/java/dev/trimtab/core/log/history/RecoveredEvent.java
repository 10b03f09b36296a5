package dev.trimtab.core.log.history;

import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.tree.Edit;
import java.util.List;
import java.util.Set;

/** An audit event that is rebuilt from its transaction. It lacks the client's address. */
public final class RecoveredEvent {
    private RecoveredEvent() {}

    public static List<AuditEvent> of(CommittedTransaction committed) {
        Transaction transaction = TransactionCodec.decode(committed);
        List<String> what = transaction.targets().entrySet().stream()
                .flatMap(target -> target.getValue().edits().stream()
                        .limit(AuditEvent.WHAT_MAX)
                        .map(edit -> (edit instanceof Edit.Put ? "replace " : "delete ") + target.getKey() + " "
                                + edit.path()))
                .limit(AuditEvent.WHAT_MAX)
                .toList();
        return new AuditEvent(
                        new Principal(transaction.principal(), Set.of(), "", new Origin("", "")),
                        AuditEvent.Action.CHANGE,
                        what,
                        transaction.targets().values().stream()
                                .mapToInt(change -> change.edits().size())
                                .sum(),
                        AuditEvent.Outcome.DONE,
                        transaction.index())
                .naming(TargetChange.places(transaction.targets()));
    }
}
