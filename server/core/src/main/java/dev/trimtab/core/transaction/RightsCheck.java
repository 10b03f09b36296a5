package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Mistakes;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Step;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The start of the admission chain, on the caller's thread: bounds, rights, and each value's type. */
record RightsCheck(Targets targets, Authorizer authorizer, int operationsMax) {
    private static final int COMMENT_MAX = 1000;
    private static final int KEY_MAX = 200;

    /** Turns a client's command into a proposal if a part of it is allowed only as that. */
    Command orProposal(Command command) {
        Principal principal = command.principal();
        if (!command.is(Trait.INTERACTIVE) || principal.proposal() != null) {
            return command;
        }
        Map<TargetId, PolicyDecision> writer = new HashMap<>();
        for (Operation operation : command.operations()) {
            PolicyDecision decision = writer.computeIfAbsent(
                    operation.target(), target -> authorizer.decide(principal, Action.WRITE, target));
            if (!allows(decision, operation)
                    && allows(authorizer.decide(principal, Action.PROPOSE, operation.target()), operation)) {
                return command.asProposal();
            }
        }
        return command;
    }

    /**
     * The steps of a command, by target. None for one of the server's own undos, which have no bounds: the builder decodes them.
     *
     * @throws MistakesException with every operation that is not allowed, or does not fit its model
     */
    Map<TargetId, PendingCommand.DecodedSteps> check(Command command) {
        if (!command.mustPass(Check.RIGHTS)) {
            return Map.of();
        }
        checkBounds(command);
        var mistakes = new Mistakes(command);
        List<Operation> allowed = authorize(command, command.right(), mistakes);
        refuseRevisionsOfOthers(command, allowed, mistakes);
        Map<TargetId, PendingCommand.DecodedSteps> decoded = decode(allowed, mistakes);
        mistakes.failIfAny();
        return decoded;
    }

    /** The answer to a revision that is expected tells whether the target exists, and which one it has. */
    private void refuseRevisionsOfOthers(Command command, List<Operation> allowed, Mistakes mistakes) {
        Set<TargetId> expected = new TreeSet<>(command.expected().keySet());
        allowed.forEach(operation -> expected.remove(operation.target()));
        expected.removeIf(target -> maySee(command.principal(), target));
        expected.forEach(target ->
                mistakes.add(target, List.of(), Targets.notFound(target).failure()));
    }

    void checkCount(int operations) {
        if (operations > operationsMax) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "the request has " + operations + " operations; at most " + operationsMax + " are allowed")
                    .asException();
        }
    }

    void checkBounds(Command command) {
        // One operation can add many entries. Its undo, and the commit of its proposal, have one for each.
        if (!command.is(Trait.UNDO) && command.principal().proposal() == null) {
            checkCount((int) command.operations().stream()
                    .filter(operation -> !(operation instanceof Operation.Require))
                    .count());
        }
        if (command.comment().length() > COMMENT_MAX
                || command.terms().idempotencyKey().length() > KEY_MAX) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "a comment has at most " + COMMENT_MAX + " characters, an idempotency key " + KEY_MAX)
                    .asException();
        }
    }

    /** The operations that the principal may do; the others are mistakes, and nothing more is told of them. */
    List<Operation> authorize(Command command, Action action, Mistakes mistakes) {
        Principal principal = command.principal();
        Map<TargetId, PolicyDecision> decisions = new HashMap<>();
        List<Operation> allowed = new ArrayList<>(command.operations().size());
        for (Operation operation : command.operations()) {
            PolicyDecision decision = decisions.computeIfAbsent(
                    operation.target(), target -> authorizer.effective(principal, action, target));
            if (!allows(decision, operation)) {
                mistakes.add(operation, refusal(principal, operation));
            } else if (action == Action.PROPOSE && guessesSecretKey(principal, operation)) {
                mistakes.add(
                        operation,
                        new Failure.Denied(principal.subject()
                                + " needs the right reveal to propose a change of an entry whose key is a secret"));
            } else {
                allowed.add(operation);
            }
        }
        return allowed;
    }

    /** Validation can tell whether such an entry exists. A writer gains nothing by that, since they can add one. */
    private boolean guessesSecretKey(Principal principal, Operation operation) {
        TargetId target = operation.target();
        return targets.findLoaded(target)
                .map(view -> view.model())
                .filter(model -> model.root().hasSecretLists())
                .filter(_ -> !allows(authorizer.decide(principal, Action.WRITE, target), operation))
                .flatMap(model -> DryRunChanges.hiddenEntries(
                                model,
                                operation,
                                authorizer.visibility(PolicyDecision.EVERYTHING, principal, target, model.root()))
                        .findAny())
                .isPresent();
    }

    /** A condition writes nothing, and is for whoever may write something there. */
    private boolean allows(PolicyDecision decision, Operation operation) {
        if (decision.isEverything()) {
            return true;
        }
        SchemaNode root = targets.findLoaded(operation.target())
                .map(target -> target.model().root())
                .orElse(null);
        Path path = operation.path();
        if (operation instanceof Operation.Move && !path.isRoot()) {
            path = path.parent().child(path.elements().getLast().name()); // a move changes what the other entries mean
        }
        PolicyDecision.Access access = decision.access(RulePath.of(root, path));
        return operation instanceof Operation.Require
                ? access != PolicyDecision.Access.NONE
                : access == PolicyDecision.Access.ALL;
    }

    /** A target that the principal may not even read does not exist for it. */
    private Failure refusal(Principal principal, Operation operation) {
        TargetId target = operation.target();
        if (!maySee(principal, target)) {
            return new Failure.NotFound("target " + target + " does not exist");
        }
        return new Failure.Denied(principal.subject() + " may not change " + operation.path() + " of target " + target);
    }

    private Map<TargetId, PendingCommand.DecodedSteps> decode(List<Operation> allowed, Mistakes mistakes) {
        Map<TargetId, List<Operation>> byTarget = new LinkedHashMap<>();
        allowed.forEach(operation -> byTarget.computeIfAbsent(operation.target(), _ -> new ArrayList<>())
                .add(operation));
        if (byTarget.containsKey(TargetId.SYSTEM)) {
            // It may add a target or give one another model: the committer knows what the others mean.
            byTarget.keySet().retainAll(Set.of(TargetId.SYSTEM));
        }
        Map<TargetId, PendingCommand.DecodedSteps> decoded = new HashMap<>();
        byTarget.forEach((target, operations) -> targets.find(target)
                .ifPresentOrElse(
                        view -> decoded.put(target, decode(view.snapshot(), operations, mistakes)),
                        () -> operations.forEach(operation ->
                                mistakes.add(operation, Targets.notFound(target).failure()))));
        return decoded;
    }

    private static PendingCommand.DecodedSteps decode(
            TargetSnapshot present, List<Operation> operations, Mistakes mistakes) {
        NormalizedNode root = present.read(YangInstanceIdentifier.of()).orElse(null);
        return new PendingCommand.DecodedSteps(
                present.model(), Step.decode(present.model(), root, operations, mistakes));
    }

    boolean mayDoAll(Command command, Action action) {
        return authorize(command, action, new Mistakes(command)).size()
                == command.operations().size();
    }

    boolean maySee(Principal principal, TargetId target) {
        return authorizer.decide(principal, Action.READ, target).allowsAnything();
    }

    boolean isHidden(Command command) {
        return command.operations().stream()
                .map(Operation::target)
                .distinct()
                .anyMatch(target -> !maySee(command.principal(), target));
    }
}
