package dev.trimtab.access.identity;

import com.google.common.base.Ticker;
import java.time.InstantSource;

/** Lets a cache's entries expire by the server's clock. */
final class ClockTicker extends Ticker {
    private final InstantSource clock;

    ClockTicker(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public long read() {
        return clock.millis() * 1_000_000;
    }
}
