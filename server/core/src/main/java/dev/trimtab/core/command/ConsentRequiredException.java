package dev.trimtab.core.command;

import com.google.common.base.Ascii;
import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.Failure;
import java.util.List;
import java.util.stream.Collectors;

/** Refuses a request because it has destructive effects that it does not allow. Source: ADR 168. */
public final class ConsentRequiredException extends BlockedException {
    private static final long serialVersionUID = 1;
    private static final int NAMED_MAX = 3;
    private static final int TEXT_MAX = 250;

    private final transient List<DestructiveEffect> effects;
    private final transient Consent needed;

    /**
     * @param effects those that lack consent, as the author of the request may read them
     * @param given the consent that the request has
     */
    public ConsentRequiredException(List<DestructiveEffect> effects, Consent given) {
        super(Check.EFFECTS, new Failure.FailedPrecondition(message(effects, given.and(Consent.to(effects)))));
        this.effects = List.copyOf(effects);
        this.needed = given.and(Consent.to(effects));
    }

    private static String message(List<DestructiveEffect> effects, Consent needed) {
        return "nothing is changed, because the request does not allow its effects. " + summary(effects)
                + ". To accept these effects, set " + Consent.OPTION + " to " + needed;
    }

    /** Names the first few effects, each with its kind. */
    public static String summary(List<DestructiveEffect> effects) {
        return effects.stream()
                        .limit(NAMED_MAX)
                        .map(one -> one.target() + (one.system().isEmpty() ? "" : ", " + one.system()) + ": "
                                + Ascii.truncate(one.text(), TEXT_MAX, "...") + " (" + one.kind() + ")")
                        .collect(Collectors.joining("; "))
                + (effects.size() > NAMED_MAX ? "; and " + (effects.size() - NAMED_MAX) + " more" : "");
    }

    /** The effects that lack consent. */
    public List<DestructiveEffect> effects() {
        return effects;
    }

    /** The consent with which the same request would pass. */
    public Consent needed() {
        return needed;
    }
}
