package dev.trimtab.access.identity;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Lets a test class hash passwords as a real server does. */
final class FullStrengthHashes implements BeforeAllCallback, AfterAllCallback {
    private final boolean wasWeak = Boolean.getBoolean(PasswordHash.WEAK_FOR_TESTS);

    @Override
    public void beforeAll(ExtensionContext context) {
        System.clearProperty(PasswordHash.WEAK_FOR_TESTS);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.setProperty(PasswordHash.WEAK_FOR_TESTS, String.valueOf(wasWeak));
    }
}
