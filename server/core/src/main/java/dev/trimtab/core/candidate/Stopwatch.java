package dev.trimtab.core.candidate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** When a command passed the stages of its commit, in {@link System#nanoTime}. A stage that it has not reached is left out. */
public final class Stopwatch {
    private static final long NEVER = Long.MIN_VALUE;

    private final long received = System.nanoTime();
    private volatile long authorized = NEVER;
    private volatile long begun = NEVER;
    private volatile long validated = NEVER;
    private final LongConsumer onCommit;

    public Stopwatch() {
        this(_ -> {});
    }

    /** @param onCommit gets the index of the transaction before any reader sees it */
    public Stopwatch(LongConsumer onCommit) {
        this.onCommit = onCommit;
    }

    /** One of {@code authorize}, {@code queue}, {@code validate} and {@code commit}. */
    public record Stage(String name, long start, long end) {}

    /** Its operations are allowed, and decoded. */
    public void authorized() {
        authorized = System.nanoTime();
    }

    /** A builder has taken it. If it is built again, or a plugin is asked, that counts as validation. */
    public void begun() {
        if (begun == NEVER) {
            begun = System.nanoTime();
        }
    }

    /** Its candidate is valid and waits for the log. */
    public void validated() {
        validated = System.nanoTime();
    }

    public void committed(long transaction) {
        onCommit.accept(transaction);
    }

    /** The stages up to now. */
    public List<Stage> stages() {
        String[] names = {"authorize", "queue", "validate", "commit"};
        long[] times = {received, authorized, begun, validated, NEVER};
        long now = System.nanoTime();
        List<Stage> stages = new ArrayList<>(names.length);
        for (int i = 0; times[i] != NEVER; i++) {
            stages.add(new Stage(names[i], times[i], times[i + 1] == NEVER ? now : times[i + 1]));
        }
        return stages;
    }
}
