package dev.trimtab.access.policy;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;

/** Takes an account that is removed out of the role bindings and the standing consents, so that the next account with its name gets neither. */
public record Bindings(TransactionService transactions, ReadService reads) {
    private static final Path CONSENTS = Path.parse("/system/consents");
    static final Path USERS = Path.parse("/system/bindings/binding[name=*]/user");

    /**
     * Commits the removal of an account and the change of the bindings, all or nothing.
     *
     * @param by who may remove accounts; needs no right to change bindings, and the history names them
     * @param removal of the account's record
     * @return false if the accounts or the server's configuration have changed meanwhile, and nothing was done
     */
    public boolean commitWithout(String account, Principal by, List<RecordChange> removal) {
        Set<String> groups = new HashSet<>(by.groups());
        groups.add("administrator");
        var administrator = new Principal(by.subject(), groups, by.method(), by.origin()).as(Source.STOP);
        VisibleTarget system = reads.read(administrator, Action.READ, TargetId.SYSTEM);
        List<Operation> operations = Stream.concat(
                        system.find(USERS, Content.CONFIG, false).stream()
                                .flatMap(users -> without(account, users).stream()),
                        system
                                .find(
                                        CONSENTS.child(new PathElement("consent", Map.of("user", account))),
                                        Content.CONFIG,
                                        false)
                                .stream()
                                .map(consent -> new Operation.Delete(
                                        TargetId.SYSTEM, consent.instance().path())))
                .toList();
        try {
            transactions.commit(new Command(
                            administrator,
                            operations,
                            "the account " + account + " was removed",
                            "",
                            Map.of(TargetId.SYSTEM, system.revision()),
                            false)
                    .with(removal));
            return true;
        } catch (RecordChangedException _) {
            return false;
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Conflict) {
                return false;
            }
            throw e;
        }
    }

    private static Optional<Operation> without(String account, Match users) {
        List<Value> names = ((LeafSetNode<?>) users.node())
                .body().stream()
                        .<Value>map(user -> new Value.Text(user.body().toString()))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (!names.remove(new Value.Text(account))) {
            return Optional.empty();
        }
        Path path = users.instance().path();
        return Optional.of(
                names.isEmpty()
                        ? new Operation.Delete(TargetId.SYSTEM, path)
                        : new Operation.Replace(TargetId.SYSTEM, path, new Value.Sequence(names)));
    }
}
