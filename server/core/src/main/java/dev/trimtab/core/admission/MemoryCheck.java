package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;

/** Refuses a change that adds data beyond a target's quota, or beyond the configurations' share of the heap. Source: ADR 89. */
public final class MemoryCheck implements AdmissionCheck {

    private final TargetCatalog catalog;
    private volatile long limit;

    MemoryCheck(TargetCatalog catalog) {
        this.catalog = catalog;
        heap(Runtime.getRuntime().maxMemory());
    }

    /** The bytes of configuration at which large targets stop growing. */
    public long limit() {
        return limit;
    }

    /** Sets the heap that the limit is a third of. In a cluster that is the smallest one. */
    public void heap(long bytes) {
        limit = bytes / 3;
    }

    @Override
    public Check place() {
        return Check.MEMORY;
    }

    @Override
    public Verdict check(Write write) {
        long total = write.targets().bytes();
        long growth = 0;
        for (var part : write.parts().entrySet()) {
            total += part.getValue().bytes() - write.targets().bytes(part.getKey());
            growth += growth(write, part.getValue());
        }
        for (Candidate.Part part : write.parts().values()) {
            if (growth(write, part) > 0) {
                requireQuota(write, part);
                if (growth > 0 && total > limitFor(part)) {
                    throw refusal(
                            part,
                            "the configurations have filled the server's memory, so target "
                                    + part.tree().target()
                                    + " cannot grow; delete configuration, or give every node a larger heap");
                }
            }
        }
        return Verdict.ALLOW;
    }

    /** A migration builds on an empty tree. */
    private static long growth(Write write, Candidate.Part part) {
        return part.migrated().isPresent()
                ? part.bytes() - write.targets().bytes(part.tree().target())
                : part.growth();
    }

    private void requireQuota(Write write, Candidate.Part part) {
        TargetId target = part.tree().target();
        catalog.quotaBytes(target, write.systemAfter()).ifPresent(quota -> {
            if (part.bytes() > quota) {
                throw refusal(
                        part,
                        "target " + target + " would exceed its quota of " + (quota >> 20)
                                + " MiB with this change; add less, delete configuration, or have an administrator raise "
                                + TargetCatalog.entry(target).child("quota"));
            }
        });
    }

    /** When a large target has filled the memory, small ones can still grow, and an administrator can still act. */
    private long limitFor(Candidate.Part part) {
        if (part.tree().target().equals(TargetId.SYSTEM)) {
            return limit + limit / 6;
        }
        return part.bytes() <= limit / 8 ? limit + limit / 8 : limit;
    }

    private static FailureException refusal(Candidate.Part part, String message) {
        return new Failure.NoRoom(part.tree().target(), message).asException();
    }
}
