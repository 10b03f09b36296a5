package dev.trimtab.feature.approvals;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.sequence.BrokenInvariant;
import dev.trimtab.api.sequence.Step;
import dev.trimtab.api.sequence.Steps;
import dev.trimtab.api.sequence.Values;
import dev.trimtab.api.sequence.Verbs;
import dev.trimtab.api.sequence.World;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules and approvals. No value under a rule changes unless somebody has approved that value, or its source is exempt. */
public final class ApprovalSteps implements Steps {
    private static final List<Principal> BOARD = Stream.of("bob", "cy")
            .map(name -> new Principal(name, Set.of(Account.ADMINISTRATOR, "board"), "password"))
            .toList();
    private static final String RULE = "/system/approvals/rule[name=guard]";

    private World world;
    private JsonNode ruleBefore = MissingNode.getInstance();
    private long usedApprovals;

    /** What services wanted when that was last approved, or needed no approval. */
    private final Map<TargetId, Map<NodeKey, String>> judged = new HashMap<>();

    @Override
    @Initializer
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb(
                        "protect",
                        step -> world.perform(
                                new Step("set system %s {target: [%s], path: ['%s'], approver-group: [board]}"
                                        .formatted(RULE, step.word(1), step.word(2)))))
                .drawIf(
                        () -> rule().isMissingNode(),
                        "protect $protected",
                        "protect $protected",
                        "set $instance $order ; override $place ; $emergency ; protect $place ; merge $tuning ; wait 30")
                .drawIf(() -> !rule().isMissingNode(), "delete system " + RULE);
        verbs.verb("approve", _ -> decide(true))
                .verb("reject", _ -> decide(false))
                .drawIf(
                        () -> requests(ChangeRequest.Status.WAITING).findAny().isPresent(),
                        "approve",
                        "approve",
                        "approve",
                        "reject");
    }

    private JsonNode rule() {
        return world.system("approvals").path("rule").path(0);
    }

    private Stream<ChangeRequest> requests(ChangeRequest.Status status) {
        return world.platform().changeRequests().all(BOARD.getFirst()).stream()
                .filter(view -> view.status() == status)
                .map(ChangeRequests.View::request);
    }

    /** Decides on the newest request. */
    private void decide(boolean approves) {
        requests(ChangeRequest.Status.WAITING).findFirst().ifPresent(request -> {
            BOARD.forEach(member ->
                    World.attempt(() -> world.platform().changeRequests().decide(member, request.id(), approves, "")));
            if (approves) {
                world.resend(request.id());
            }
        });
    }

    @Override
    public void check(Step step, List<Transaction> committed) {
        JsonNode rule = ruleBefore;
        ruleBefore = rule();
        long used = requests(ChangeRequest.Status.COMMITTED).count();
        boolean isJudged = used > usedApprovals
                || !rule.equals(ruleBefore)
                || Set.of("cancel", "undo-refused", "undo-workflow", "upgrade").contains(step.verb())
                || committed.stream()
                        .anyMatch(transaction -> transaction.principal().equals("rollback-timer"));
        usedApprovals = used;
        if (isJudged) {
            world.targets().forEach(target -> judged.put(target, wanted(target)));
        } else if (!rule.isMissingNode()) {
            var target = new TargetId(rule.at("/target/0").asText());
            var place = new RulePattern(Path.parse(rule.at("/path/0").asText()));
            committed.stream()
                    .filter(one -> one.targets().containsKey(target))
                    .forEach(one -> check(one, target, place));
        }
    }

    private Map<NodeKey, String> wanted(TargetId target) {
        TargetSnapshot snapshot = world.snapshot(target);
        return world.claims(snapshot)
                .within(Path.ROOT)
                .collect(Collectors.toMap(
                        Claim::node,
                        claim -> Values.schema(snapshot.model(), claim.node()).orderedByUser() ? "" : claim.value()));
    }

    /** The end of an override may bring back what was judged. */
    private void check(Transaction transaction, TargetId target, RulePattern place) {
        TargetChange change = requireNonNull(transaction.targets().get(target));
        boolean isRestoring = transaction.principal().equals("services");
        for (Edit edit : change.edits()) {
            Values.changedBy(edit, world.model(change))
                    .forEach((node, value) -> BrokenInvariant.unless(
                            !place.covers(node.path())
                                    || (isRestoring
                                            && value.equals(Optional.ofNullable(judged.getOrDefault(target, Map.of())
                                                    .get(node)))),
                            "a protected value changes only with an approval",
                            transaction.principal() + " makes " + node + " " + value.orElse("absent")));
        }
    }
}
