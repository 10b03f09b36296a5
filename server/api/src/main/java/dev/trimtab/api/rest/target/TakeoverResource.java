package dev.trimtab.api.rest.target;

import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfZero;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.targets.BackendOutcomeDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Imports what backends have, and adopts their drift: at one target, or at each one that a selector matches in a transaction of its own. */
public record TakeoverResource(ChangeService changes, ChangeCodec codec, SelectedTargets selected) {
    private static final int EDITS_MAX = 1000;

    /** So many imports run at once, since each has a whole configuration on the heap. */
    private static final int IMPORTED_AT_ONCE = 8;

    public void adopt(Call<?> call) {
        codec.sendCreated(call.ctx(), changes.make(codec.change(call, new What.Adoption(call.target(), true))));
    }

    public void importOne(Call<?> call) {
        var wanted = new What.Import(call.target(), ImportResource.backend(call), ImportResource.paths(call));
        Answer answer = changes.make(codec.change(call, wanted));
        codec.sendCreated(
                call.ctx(), answer.withWarnings(byRule(answer.result().notices().brokenAt(call.target()))));
    }

    /** Returns one warning for each rule, with its first violation. */
    static List<String> byRule(BrokenRules broken) {
        Map<String, Violation> examples = new HashMap<>();
        broken.listed().forEach(one -> examples.putIfAbsent(one.rule(), one.violation()));
        return broken.counts().entrySet().stream()
                .map(rule -> {
                    Violation first = examples.get(rule.getKey());
                    return "breaks a rule" + (rule.getValue() == 1 ? "" : " " + rule.getValue() + " times")
                            + (first == null ? "" : ": " + first.path() + ": " + first.message()) + " (" + rule.getKey()
                            + ")";
                })
                .toList();
    }

    public BackendOutcomesDto adoptAll(Call<?> call) {
        return page(call, SelectedTargets.COMPARED_AT_ONCE, target -> new What.Adoption(target, false));
    }

    public BackendOutcomesDto importAll(Call<?> call) {
        String backend = ImportResource.backend(call);
        List<Path> paths = ImportResource.paths(call);
        return page(call, IMPORTED_AT_ONCE, target -> new What.Import(target, backend, paths));
    }

    /** One idempotency key cannot stand for many transactions, and nobody waits for backends that have the change already. */
    private BackendOutcomesDto page(Call<?> call, int atOnce, Function<TargetId, What> what) {
        Options given = codec.options(call);
        var options = new Options(given.terms().withKey(""), given.how(), null, given.requestsApproval(), () -> false);
        return selected.page(
                call,
                true,
                atOnce,
                target -> outcome(target, changes.make(new Change(call.principal(), what.apply(target), options))));
    }

    private static BackendOutcomeDto outcome(TargetId target, Answer answer) {
        CommitResult result = answer.result();
        boolean isDryRun = answer.change().isDryRun();
        String outcome = result.targets().isEmpty() ? "unchanged" : isDryRun ? "would-change" : "committed";
        return new BackendOutcomeDto(target.value(), outcome)
                .withTransaction(nullIfZero(result.index()))
                .withMessage(nullIfEmpty(String.join("; ", answer.remarks())))
                .withEdits(
                        isDryRun
                                ? TransactionJson.edits(result.targets().values().stream()
                                        .flatMap(one -> one.edits().stream())
                                        .limit(EDITS_MAX)
                                        .toList())
                                : null);
    }
}
