package dev.trimtab.feature.rollouts;

import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.rollouts.RolloutMoveDto;
import dev.trimtab.contract.rollouts.RolloutScheduleDto;
import dev.trimtab.contract.rollouts.SchedulePreviewDto;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The start times in {@code /api/v1/rollouts}. */
record ScheduleResource(Schedules schedules, RestApi api) {
    Optional<RolloutScheduleDto> of(Progress progress) {
        return schedules
                .subjects()
                .schedules
                .find(progress.instance().id())
                .filter(_ -> Progress.hasSchedule(progress.instance()))
                .map(schedule -> new RolloutScheduleDto(
                                schedule.time().start(), schedule.time().latest())
                        .withObstacle(
                                progress.obstacleOf(schedule.time().start()).orElse(null)));
    }

    SchedulePreviewDto preview(Call<?> call) {
        Progress progress = schedules.rollouts().require(call.principal(), call.param("id"));
        Schedule schedule = schedules.requireWaiting(progress);
        CommitResult tried = schedules.tryOut(call.principal(), progress);
        Schedule.Reviewed present = schedules.present(schedule, progress);
        return new SchedulePreviewDto(api.codec().preview(call.principal(), tried), fingerprint(present))
                .withDeparture(schedules
                        .rollouts()
                        .subject(call.principal(), progress)
                        .flatMap(StartGate::edited)
                        .or(() -> schedule.reviewed().departure(present))
                        .orElse(null));
    }

    Progress move(Call<RolloutMoveDto> call, Consent consent) {
        RolloutMoveDto body = call.body();
        String shown = body.accept();
        return schedules.move(
                call.principal(),
                call.param("id"),
                body.startAt(),
                body.startWithin(),
                shown == null ? null : present -> fingerprint(present).equals(shown),
                consent);
    }

    /** The hash has a key, so that nobody can guess a secret from it. */
    private String fingerprint(Schedule.Reviewed reviewed) {
        return api.fingerprints()
                .keyed()
                .get()
                .hashString(reviewed.toString(), StandardCharsets.UTF_8)
                .toString();
    }
}
