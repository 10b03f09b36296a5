package dev.trimtab.access.identity;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Lets a test hash passwords as a real server does. */
final class FullStrengthHashes implements BeforeEachCallback, AfterEachCallback {
    private final boolean wasWeak = Boolean.getBoolean(WeakHashes.PROPERTY);

    @Override
    public void beforeEach(ExtensionContext context) {
        System.clearProperty(WeakHashes.PROPERTY);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setProperty(WeakHashes.PROPERTY, String.valueOf(wasWeak));
    }
}
