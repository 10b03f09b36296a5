package dev.trimtab.core.log;

/** A small quota for {@link RecordsTest}. */
public final class SampleQuota extends RecordQuota {
    public SampleQuota() {
        super("samples/", "samples", 4);
    }
}
