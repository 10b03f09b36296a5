package dev.trimtab.feature.telemetry;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.raw;
import static dev.trimtab.contract.Dtos.word;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.telemetry.DialDto;
import dev.trimtab.contract.telemetry.DialHistoryDto;
import dev.trimtab.contract.telemetry.DialPointDto;
import dev.trimtab.contract.telemetry.DialSettingDto;
import dev.trimtab.contract.telemetry.DialsDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.model.Path;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** Measurements with their age, and their past: {@code /api/v1/targets/{target}/dials}. */
record DialResource(ReadService reads, Dials dials) {
    private static final int LISTED_MAX = 10_000;
    static final int MINUTES_MAX = 7 * 24 * 60;

    DialsDto list(Call<?> call) {
        Query query = call.query();
        VisibleTarget target = target(call);
        Path place = query.text("path") == null
                ? Path.ROOT
                : target.resolve(query.path("path")).path();
        List<Dials.Measurement> found = dials.below(target, place, query.truth("lists", true))
                .limit(LISTED_MAX + 1)
                .toList();
        Instant now = Instant.now();
        List<DialDto> listed = found.stream()
                .limit(LISTED_MAX)
                .sorted(Comparator.comparing(one -> one.path().toString()))
                .map(one -> dto(one, now))
                .toList();
        return new DialsDto(found.size() > LISTED_MAX, listed);
    }

    private static DialDto dto(Dials.Measurement one, Instant now) {
        var setting = one.setting();
        DialDto dial = new DialDto(one.dial(), one.path().toString(), word(one.status()))
                .withUnits(one.leaf().type().definition().getUnits().orElse(null))
                .withError(nullIfEmpty(one.error()))
                .withSetting(
                        setting == null
                                ? null
                                : new DialSettingDto(setting.path().toString(), setting.text()));
        if (one.value() == null) {
            return dial;
        }
        long ageMillis = Math.max(0, Duration.between(one.time(), now).toMillis());
        return dial.withValue(raw(one.value()))
                .withTime(one.time().truncatedTo(ChronoUnit.MILLIS))
                .withAge(BigDecimal.valueOf(ageMillis, 3));
    }

    DialHistoryDto history(Call<?> call) {
        VisibleTarget target = target(call);
        Path asked = call.query().path("path");
        Path leaf =
                call.query().truth("sum", false) ? asked : target.resolve(asked).path();
        Duration span = Duration.ofMinutes(call.query().number("minutes", 1, MINUTES_MAX, 60));
        return new DialHistoryDto(
                        leaf.toString(),
                        each(dials.history(target, leaf, span), point -> new DialPointDto(point.time(), point.value())))
                .withUnits(new RulePattern(leaf)
                        .in(target.model())
                        .flatMap(node -> node.type().definition().getUnits())
                        .orElse(null));
    }

    private VisibleTarget target(Call<?> call) {
        return reads.read(call.principal(), Action.READ, call.target());
    }
}
