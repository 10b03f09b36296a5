package dev.trimtab.cli.feature.rollouts;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ConsentOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.PlannedChange;
import dev.trimtab.cli.common.StartTime;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.StartOption;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.contract.rollouts.RolloutMoveDto;
import dev.trimtab.contract.rollouts.RolloutsApi;
import dev.trimtab.contract.rollouts.SchedulePreviewDto;

/** {@code rollouts move}. */
final class MoveCommand {
    private MoveCommand() {}

    static void declare(Declaration move) {
        var id = RolloutCommands.idOf(move);
        var time = move.argument("TIME", "the new start time, " + StartTime.EXAMPLES, StartTime.class);
        var within = move.seconds("--start-within TIME", StartOption.WITHIN);
        var dryRun = move.flag("--dry-run", "prints what the rollout would change now. Nothing is moved");
        var yes = move.flag(
                "-y, --yes", "accepts a difference that has changed. Destructive effects still need --allow-effects");
        var consent = move.options(new ConsentOption());
        OutputOptions output = move.output();
        move.runs(api -> {
            String found = id.apply(api);
            var preview = Call.of(RolloutsApi.PREVIEW_SCHEDULED_ROLLOUT, found).longerBy(PlannedChange.MANY_TARGETS);
            if (dryRun.get()) {
                output.print(api, preview, plan -> difference(move, plan).toList());
                return ExitCode.OK;
            }
            SchedulePreviewDto plan = preview.send(api);
            var body = new RolloutMoveDto(time.get().instant()).withStartWithin(within.get() > 0 ? within.get() : null);
            if (plan.departure() != null) {
                difference(move, plan).toList().forEach(move.terminal().err()::println);
                if (!consent.confirms(move.terminal(), yes.get(), "Accept this difference?", plan.change(), false)) {
                    return ExitCode.REFUSED;
                }
                body = body.withAccept(plan.fingerprint());
            }
            var call = Call.of(RolloutsApi.MOVE_ROLLOUT, found).body(body).longerBy(PlannedChange.MANY_TARGETS);
            output.print(api, consent.addTo(call), RolloutText::details);
            return ExitCode.OK;
        });
    }

    private static Lines difference(Declaration move, SchedulePreviewDto plan) {
        return new Lines()
                .addPresent("The rollout has changed since it was reviewed: {}.", plan.departure())
                .addAll(move.printer().wouldChange(plan.change()));
    }
}
