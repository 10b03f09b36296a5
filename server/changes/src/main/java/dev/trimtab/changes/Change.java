package dev.trimtab.changes;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Terms;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;

/** The one request for a change: who wants what, and with which options. */
public record Change(Principal principal, What what, Options options) {
    public Change {
        if (options.how() instanceof How.Deferred && !(what instanceof What.Edits)) {
            throw new IllegalArgumentException("only edits can be verified, scheduled or made in waves");
        }
    }

    /** Creates the request for some operations on any revisions. */
    public Change(Principal principal, List<Operation> operations, Options options) {
        this(principal, new What.Operations(operations, Map.of()), options);
    }

    /** Returns the request for a command that a part of the server has built. Nobody waits for its backends. */
    public static Change of(Command command) {
        Confirmation confirmation = command.confirmation();
        How how = confirmation == null ? new How.AtOnce(false) : new How.Timed(confirmation, false);
        return new Change(command.principal(), new What.OfServer(command, null), Options.of(command.terms(), how));
    }

    public Terms terms() {
        return options.terms();
    }

    public boolean isDryRun() {
        return options.terms().dryRun();
    }

    /** Returns a dry run of this change, which waits for no backend. */
    public Change asDryRun() {
        return new Change(principal, what, options.asDryRun());
    }

    /** The principal as the source of the commands. */
    Principal author() {
        return options.how() instanceof How.Proposed ? principal.as(Source.PROPOSAL) : principal;
    }

    Command command(List<Operation> operations, Map<TargetId, Revision> expected) {
        return new Command(author(), operations, expected, terms()).awaiting(options.confirmation());
    }
}
