package dev.trimtab.workflow;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code retry} of a {@code catch}. */
record RetryReader(Faults faults) {
    Task.Retry read(Yaml retry) {
        faults.allow(retry, Set.of("delay", "backoff", "limit", "jitter"), "'retry'");
        retry.member("jitter").ifPresent(jitter -> faults.allowForNew(jitter, Set.of("from", "to"), "'jitter'"));
        Duration delay = retry.member("delay").map(faults::duration).orElse(Duration.ZERO);
        Optional<Yaml> limit = retry.member("limit");
        limit.ifPresent(one -> faults.allow(one, Set.of("attempt", "duration"), "'limit'"));
        Duration within = limit.flatMap(one -> one.member("duration"))
                .map(faults::duration)
                .orElse(null);
        int attempts = limit.flatMap(one -> one.member("attempt"))
                .flatMap(this::count)
                .orElse(within == null ? 0 : Integer.MAX_VALUE);
        if (attempts < 1) {
            faults.add(retry, "'limit: {attempt: {count: N}}' is missing: retries would have no end");
        }
        return new Task.Retry(
                delay.plus(jitter(retry, "from")),
                delay.plus(jitter(retry, "to")),
                retry.member("backoff").map(this::factor).orElse(1),
                faults.dialect() == Dialect.ORIGINAL ? attempts : attempts - 1,
                within);
    }

    private Optional<Integer> count(Yaml attempt) {
        faults.allowForNew(attempt, Set.of("count", "duration"), "'attempt'");
        attempt.member("duration")
                .ifPresent(duration -> faults.addForNew(
                        duration,
                        "'limit.attempt.duration' is not supported, since an attempt is never interrupted;"
                                + " 'limit.duration' limits the time of all attempts"));
        attempt.member("count")
                .filter(count -> !count.json().isInt())
                .ifPresent(count -> faults.addForNew(count, "'count' is no whole number"));
        return attempt.member("count").map(count -> count.json().asInt());
    }

    private int factor(Yaml backoff) {
        faults.allow(backoff, Set.of("constant", "exponential"), "'backoff'");
        if (backoff.members().size() > 1
                || backoff.members().values().stream()
                        .anyMatch(kind -> !kind.json().isEmpty())) {
            faults.addForNew(backoff, "'backoff' is {constant: {}} or {exponential: {}}, without parameters");
        }
        return backoff.members().containsKey("exponential") ? 2 : 1;
    }

    private Duration jitter(Yaml retry, String end) {
        return retry.member("jitter")
                .map(jitter -> faults.duration(faults.require(jitter, end)))
                .orElse(Duration.ZERO);
    }
}
