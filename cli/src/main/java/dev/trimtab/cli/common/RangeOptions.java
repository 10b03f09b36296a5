package dev.trimtab.cli.common;

import dev.trimtab.cli.client.Call;
import dev.trimtab.client.WrongInputException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code --since} and {@code --until}. A range includes the whole of its first and its last day. */
public final class RangeOptions extends Arguments {
    private final Supplier<Optional<UserTime>> since = optionOf(
            "--since TIME", "shows only what happened from this time on, " + UserTime.EXAMPLES, UserTime.class);
    private final Supplier<Optional<UserTime>> until = optionOf(
            "--until TIME", "shows only what happened up to this time, or up to the end of this day", UserTime.class);

    public boolean isGiven() {
        return since.get().isPresent() || until.get().isPresent();
    }

    public <B, A> Call<B, A> addTo(Call<B, A> call) {
        Instant start = since.get().map(UserTime::start).orElse(null);
        Instant end = until.get().map(UserTime::end).orElse(null);
        if (start != null && end != null && start.isAfter(end)) {
            throw new WrongInputException("--since is later than --until");
        }
        return call.query("since", start).query("until", end);
    }
}
