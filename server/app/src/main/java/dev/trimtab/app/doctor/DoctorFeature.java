package dev.trimtab.app.doctor;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.doctor.DiagnosisDto;
import dev.trimtab.contract.doctor.DoctorApi;
import dev.trimtab.contract.doctor.DoctorFindingDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** Serves {@code /api/v1/doctor}. */
public record DoctorFeature(ServerParts parts) implements Feature {
    @Override
    public String name() {
        return "doctor";
    }

    @Override
    public void routes(RestApi api) {
        api.routes().answer(DoctorApi.CHECK_SERVER, this::check);
        api.routes().handle(DoctorApi.GET_SUPPORT_BUNDLE, this::bundle);
    }

    private DiagnosisDto check(Call<?> call) {
        return new DiagnosisDto(diagnose(call, callersTime(call)).stream()
                .map(one -> new DoctorFindingDto(
                                one.check(), Ascii.toLowerCase(one.status().name()), one.text())
                        .withRemedy(Strings.emptyToNull(one.remedy())))
                .toList());
    }

    private static Optional<Instant> callersTime(Call<?> call) {
        try {
            return Optional.of(call.query().text("time", ""))
                    .filter(text -> !text.isEmpty())
                    .map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException _) {
            throw new Failure.Malformed(Path.ROOT, "query parameter 'time' is no time such as 2027-01-01T12:00:00Z")
                    .asException();
        }
    }

    private List<Diagnosis.Result> diagnose(Call<?> call, Optional<Instant> callersTime) {
        if (!parts.kernel()
                .authorizer()
                .decide(call.principal(), Action.ADMIN, TargetId.SYSTEM)
                .allows(Path.ROOT)) {
            throw new Failure.Denied(call.principal().subject() + " may not check the server").asException();
        }
        try {
            return new Checklist(parts).run(callersTime);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Failure.Unavailable("the server", Duration.ofSeconds(1)).asException();
        }
    }

    /** The archive is whole before the answer begins, so that a failure is an error and not a short file. */
    private void bundle(Call<?> call) {
        byte[] archive = SupportBundle.ofServer(parts, diagnose(call, Optional.empty()));
        call.ctx()
                .contentType("application/zip")
                .header("Content-Disposition", "attachment; filename=\"trimtab-support.zip\"")
                .result(archive);
    }
}
