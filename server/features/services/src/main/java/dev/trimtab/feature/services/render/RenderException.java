package dev.trimtab.feature.services.render;

import dev.trimtab.core.claim.ServiceInstance;

/** An instance cannot be rendered. The message names nothing but the instance's own values and the template. */
final class RenderException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient ServiceInstance instance;

    RenderException(ServiceInstance instance, String message) {
        super(message, null, false, false);
        this.instance = instance;
    }

    ServiceInstance instance() {
        return instance;
    }
}
