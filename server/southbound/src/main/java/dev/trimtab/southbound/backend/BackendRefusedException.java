package dev.trimtab.southbound.backend;

import dev.trimtab.core.command.DestructiveEffect;
import java.util.List;
import java.util.Set;

/** A backend refused a change for a reason that a retry does not fix; the message is the backend's reason. */
public final class BackendRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isRepeated;
    private final String code;
    private boolean isPartial;
    private String status = "";
    private transient Set<Advice> advice = Set.of();
    private transient List<DestructiveEffect> heldBack = List.of();

    public BackendRefusedException(String reason) {
        this(reason, false);
    }

    public BackendRefusedException(String reason, boolean isRepeated) {
        this(reason, isRepeated, "");
    }

    public BackendRefusedException(String reason, boolean isRepeated, String code) {
        super(reason);
        this.code = code;
        this.isRepeated = isRepeated;
    }

    /** Creates a refusal after which the backend may have kept a part of the change, or all of it. */
    public static BackendRefusedException partial(String reason) {
        var exception = new BackendRefusedException(reason);
        exception.isPartial = true;
        return exception;
    }

    /** Creates the server's own refusal to send a change, with the remedies that its reason names. */
    public static BackendRefusedException advising(String reason, Advice... ways) {
        var exception = new BackendRefusedException(reason);
        exception.advice = Set.of(ways);
        return exception;
    }

    /** Notes the effects for which the change lacks consent, and returns this exception. */
    public BackendRefusedException holdingBack(List<DestructiveEffect> effects) {
        heldBack = effects;
        return this;
    }

    /** Returns the effects of {@link #holdingBack}; empty for any other refusal. */
    public List<DestructiveEffect> heldBack() {
        return heldBack;
    }

    /** Notes the protocol's own code for the refusal, and returns this exception. */
    public BackendRefusedException withStatus(String name) {
        status = name;
        return this;
    }

    /** The protocol's own code for the refusal; empty if it is not known. */
    public String status() {
        return status;
    }

    /** Returns the remedies; empty unless this exception was made by {@link #advising}. */
    public Set<Advice> advice() {
        return advice;
    }

    /** Whether it was made by {@link #partial}. */
    public boolean isPartial() {
        return isPartial;
    }

    /** The code that an adapter has sent with its refusal; empty for none. */
    public String code() {
        return code;
    }

    /** Whether an adapter refuses only what it refused in the previous Set. Its systems then have all newer changes. */
    public boolean isRepeated() {
        return isRepeated;
    }
}
