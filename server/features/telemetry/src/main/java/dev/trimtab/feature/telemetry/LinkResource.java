package dev.trimtab.feature.telemetry;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.contract.telemetry.LogLinkDto;
import dev.trimtab.contract.telemetry.LogLinksDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.telemetry.link.Links;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** The links to logs: {@code /api/v1/targets/{target}/links} and {@code /api/v1/transactions/{index}/links}. */
record LinkResource(Kernel kernel, History history, Links links) {

    private static final int LISTED_MAX = 100;
    private static final Duration AROUND_COMMIT = Duration.ofMinutes(15);
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    LogLinksDto ofNode(Call<?> call) {
        VisibleTarget target = kernel.reads().read(call.principal(), Action.READ, call.target());
        Path place = target.resolve(call.query().pathOrRoot("path")).path();
        Instant to = call.query().time("to", kernel.clock().instant()).truncatedTo(ChronoUnit.SECONDS);
        if (to.isBefore(Instant.EPOCH) || to.isAfter(LATEST)) {
            throw Json.malformed("query parameter 'to' is not in the years 1970 to 9999");
        }
        Instant from = to.minus(Duration.ofMinutes(call.query().number("minutes", 1, DialResource.MINUTES_MAX, 60)));
        return dto(links.at(target, List.of(place), false, new Links.Range(from, to)));
    }

    LogLinksDto ofTransaction(Call<?> call) {
        Transaction seen = history.require(call.principal(), TransactionResource.index(call))
                .transaction();
        Instant time = seen.time().truncatedTo(ChronoUnit.SECONDS);
        var range = new Links.Range(time.minus(AROUND_COMMIT), time.plus(AROUND_COMMIT));
        return dto(seen.targets().entrySet().stream().flatMap(change -> {
            List<Path> places = each(change.getValue().ownEdits(), Edit::path);
            return kernel.reads().find(call.principal(), Action.READ, change.getKey()).stream()
                    .flatMap(target -> links.at(target, places, true, range));
        }));
    }

    private static LogLinksDto dto(Stream<Links.Found> all) {
        List<LogLinkDto> found = all.limit(LISTED_MAX + 1)
                .map(one -> new LogLinkDto(
                                one.title(), one.target().value(), one.object().toString())
                        .withUrl(nullIfEmpty(one.url()))
                        .withError(nullIfEmpty(one.error())))
                .toList();
        return new LogLinksDto(
                found.size() > LISTED_MAX, found.stream().limit(LISTED_MAX).toList());
    }
}
