package dev.trimtab.feature.services.render;

import dev.trimtab.claims.RenderInput;

/** An instance cannot be rendered. The message names nothing but the instance's own values and the template. */
final class RenderException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient RenderInput instance;

    RenderException(RenderInput instance, String message) {
        super(message, null, false, false);
        this.instance = instance;
    }

    RenderInput instance() {
        return instance;
    }
}
