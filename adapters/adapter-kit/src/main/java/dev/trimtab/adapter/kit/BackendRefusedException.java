package dev.trimtab.adapter.kit;

import dev.trimtab.model.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The system understood and said no; the same configuration will be refused again. */
public final class BackendRefusedException extends BackendException {
    private static final long serialVersionUID = 1;
    private static final int NAMED_MAX = 3;

    private final boolean isRepeated;
    private final transient Map<Path, String> reasons;
    private final Cause code;
    private boolean isWorded;

    /** What is refused, for programs. */
    public enum Cause {
        CONFIGURATION,
        LOGIN,
        /** The target's {@code adapter-access} does not allow the system. */
        ACCESS
    }

    public BackendRefusedException(Cause code, String reason) {
        this(code, reason, false, Map.of());
    }

    public BackendRefusedException(String reason) {
        this(reason, false);
    }

    /** A refusal of which it is known whether it {@linkplain #isRepeated is repeated}. */
    public BackendRefusedException(String reason, boolean isRepeated) {
        this(Cause.CONFIGURATION, reason, isRepeated, Map.of());
    }

    /** The same with a code. */
    public BackendRefusedException(Cause code, String reason, boolean isRepeated) {
        this(code, reason, isRepeated, Map.of());
    }

    private BackendRefusedException(Cause code, String reason, boolean isRepeated, Map<Path, String> reasons) {
        super(reason, null);
        this.isRepeated = isRepeated;
        this.reasons = reasons;
        this.code = code;
    }

    /**
     * Refuses only the objects of some nodes, on which no other object depends. They stay as they were, and the kit sends the rest of the
     * change without them.
     *
     * @param reasons by the origins of the objects; at least one
     */
    public static BackendRefusedException ofNodes(Map<Path, String> reasons) {
        List<String> all = reasons.values().stream().distinct().sorted().toList();
        int named = Math.min(all.size(), NAMED_MAX);
        return new BackendRefusedException(
                Cause.CONFIGURATION,
                String.join("; ", all.subList(0, named))
                        + (all.size() > named ? "; and " + (all.size() - named) + " more" : ""),
                false,
                Map.copyOf(reasons));
    }

    /**
     * Refuses one entry of an adapter for entries, with a reason that everybody who may read the entry sees. So the reason must name no
     * values of others, as a system's own words may do.
     */
    public static BackendRefusedException worded(String reason) {
        var refusal = new BackendRefusedException(reason);
        refusal.isWorded = true;
        return refusal;
    }

    /** Whether it was made by {@link #worded}. */
    public boolean isWorded() {
        return isWorded;
    }

    /** See {@link #ofNodes}; empty if the whole change is refused. */
    public Set<Path> nodes() {
        return reasons.keySet();
    }

    /** The reason for each of the {@link #nodes}. */
    public Map<Path, String> reasons() {
        return reasons;
    }

    /** Whether only what was refused before is refused again: the systems have all that is new since the previous call. */
    public boolean isRepeated() {
        return isRepeated;
    }

    public Cause code() {
        return code;
    }
}
