package dev.trimtab.testing;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Gives {@code await()} the timeout {@link Timeouts#AWAIT} in every module that depends on this one. JUnit finds it as a service. */
public final class AwaitDefaults implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Timeouts.AWAIT);
    }
}
