package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * The steps, time and memory that expressions may use while an instance goes from one state to the next. See ADR 40.
 *
 * <p>Memory is charged when a value is created. It is refunded only where the value is known to be garbage. Not thread-safe.
 */
final class Budget {
    /** Most characters of a string that an expression creates. */
    static final int TEXT_MAX = 4_000_000;

    private static final int STEPS_MAX = 10_000_000;
    private static final Duration TIME_MAX = Duration.ofSeconds(10);
    private static final long BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16 << 20, 256 << 20);

    /** A budget that uses more memory or time than this needs a permit. */
    private static final long SMALL_BYTES = 2 << 20;

    private static final long SMALL_NANOS = Duration.ofMillis(20).toNanos();
    /** Bounds the memory of all evaluations together. Static, because there is one heap. */
    private static final Semaphore LARGE = new Semaphore(2, true);

    private static final int STEPS_PER_CLOCK_READ = 32;
    /** The size of a smaller value is not worth remembering. */
    private static final int REMEMBERED_CHARS_MIN = 4096;

    private static final ScopedValue<Budget> PRESENT = ScopedValue.newInstance();

    private final long bytesMax;
    private final LongSupplier nanos;
    private long began;
    private long yielded;
    private boolean hasPermit;
    private int steps;
    private long held;
    /** The last large value that was checked: an accumulator is not measured again in each round. */
    private Checked last = new Checked(new WeakReference<>(null), 0);

    private record Checked(WeakReference<JsonNode> value, long chars) {}

    /** A limit is exceeded. Unchecked, so that jq's {@code try} does not catch it. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException(String message) {
            super(message, null, false, false);
        }
    }

    Budget(long bytesMax, LongSupplier nanos) {
        this.bytesMax = bytesMax;
        this.nanos = nanos;
        this.began = nanos.getAsLong();
    }

    /** Runs work within the present budget, or within a new one if there is none. */
    static <T, X extends Exception> T limit(ScopedValue.CallableOp<T, X> work) throws X {
        return PRESENT.isBound() ? work.call() : new Budget(BYTES_MAX, System::nanoTime).run(work);
    }

    <T, X extends Exception> T run(ScopedValue.CallableOp<T, X> work) throws X {
        try {
            return ScopedValue.where(PRESENT, this).call(work);
        } finally {
            if (hasPermit) {
                LARGE.release();
            }
        }
    }

    static Budget present() {
        return PRESENT.get();
    }

    /** Steps are counted for each expression; time and memory for all together. */
    void beginExpression() {
        steps = 0;
    }

    void step() {
        steps++;
        if (steps > STEPS_MAX) {
            throw new ExceededException("it takes more than " + STEPS_MAX + " steps");
        }
        if (steps % STEPS_PER_CLOCK_READ == 0) {
            checkTime();
        }
    }

    private void checkTime() {
        long now = nanos.getAsLong();
        if (!hasPermit) {
            if (now - began > SMALL_NANOS) {
                acquirePermit();
            }
        } else if (now - began > TIME_MAX.toNanos()) {
            throw new ExceededException("it takes more than " + TIME_MAX.toSeconds() + " s");
        } else if (now - yielded > SMALL_NANOS) {
            yieldCarrier();
            yielded = nanos.getAsLong();
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // virtual threads are not preempted, and requests need the same carriers
    private static void yieldCarrier() {
        Thread.yield();
    }

    /** For work that turns out to be large before it is charged. */
    void requirePermit() {
        if (!hasPermit) {
            acquirePermit();
        }
    }

    private void acquirePermit() {
        LARGE.acquireUninterruptibly();
        hasPermit = true;
        began = nanos.getAsLong();
        yielded = began;
    }

    /** Fails unless so many more bytes may be used. */
    void requireRoom(long bytes) {
        if (bytes > bytesMax - held) {
            throw new ExceededException("it needs more than " + (bytesMax >> 20) + " MB of memory");
        }
        if (!hasPermit && held + bytes > SMALL_BYTES) {
            acquirePermit();
        }
    }

    void charge(long bytes) {
        requireRoom(bytes);
        held += bytes;
    }

    long held() {
        return held;
    }

    /** Refunds all but so many bytes. */
    void keepAtMost(long bytes) {
        held = Math.min(held, bytes);
    }

    /** Whether it is worth finding out how much of what was charged is still in use. */
    boolean isFilling() {
        return held > bytesMax / 4;
    }

    static void requireText(double chars) {
        if (chars > TEXT_MAX) {
            throw new ExceededException("a string would have more than " + TEXT_MAX + " characters");
        }
    }

    /** Measures a value, which must be within the limits. */
    JsonSize measure(JsonNode value) {
        JsonSize size = JsonSize.of(value);
        size.excess().ifPresent(excess -> {
            throw new ExceededException("a value has " + excess);
        });
        if (size.chars() >= REMEMBERED_CHARS_MIN) {
            checkTime();
        }
        return size;
    }

    /** Fails unless a new value is within the limits. It often shares most of its nodes with {@code base}. */
    void check(JsonNode value, JsonNode base) {
        if (value.isTextual()) {
            requireText(value.textValue().length());
        } else if (value.isContainerNode() && !isSmallExtension(value, base)) {
            JsonSize size = measure(value);
            remember(value, size.chars());
        }
    }

    private boolean isSmallExtension(JsonNode value, JsonNode base) {
        if (!last.value().refersTo(base) || value.size() < base.size() || value.isArray() != base.isArray()) {
            return false;
        }
        JsonSize added = JsonSize.added(value, base);
        long chars = last.chars() + added.chars();
        boolean isWithin = chars <= JsonSize.CHARS_MAX && added.excess().isEmpty();
        if (isWithin) {
            remember(value, chars);
        }
        return isWithin;
    }

    private void remember(JsonNode value, long chars) {
        if (chars >= REMEMBERED_CHARS_MIN) {
            last = new Checked(new WeakReference<>(value), chars);
        }
    }

    /** By how many bytes one value is larger than another; 0 if it is not. */
    static long growth(JsonNode before, JsonNode after) {
        return Math.max(
                0,
                JsonSize.added(after, before).bytes()
                        - JsonSize.added(before, after).bytes());
    }
}
