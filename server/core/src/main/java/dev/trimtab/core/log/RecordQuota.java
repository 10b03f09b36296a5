package dev.trimtab.core.log;

/**
 * The room for the records below one prefix, so that no kind can take that of another. All records are on the heap, and in each snapshot.
 *
 * <p>The module that writes the records names a subclass in {@code META-INF/services}. Records without a quota share one.
 */
public class RecordQuota {
    private final String prefix;
    private final String what;
    private final long bytesMax;

    /** @param what the records are called in a refusal */
    protected RecordQuota(String prefix, String what, long mebibytes) {
        this.prefix = prefix;
        this.what = what;
        this.bytesMax = mebibytes << 20;
    }

    /** The bound of one record. */
    protected int valueBytesMax() {
        return Records.VALUE_BYTES_MAX;
    }

    boolean covers(String key) {
        return key.startsWith(prefix);
    }

    String what() {
        return what;
    }

    long bytesMax() {
        return bytesMax;
    }
}
