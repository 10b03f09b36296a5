package dev.trimtab.feature.services.render;

import dev.trimtab.claims.RenderInput;

/** An instance cannot be rendered. The message names nothing but the instance's own values and the template. */
final class RenderException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient RenderInput instance;
    private final String reason;

    RenderException(RenderInput instance, String reason) {
        this(instance, "", reason);
    }

    /** @param origin the rule and its line, as the beginning of the message */
    RenderException(RenderInput instance, String origin, String reason) {
        super(origin + reason, null, false, false);
        this.reason = reason;
        this.instance = instance;
    }

    RenderInput instance() {
        return instance;
    }

    String reason() {
        return reason;
    }
}
