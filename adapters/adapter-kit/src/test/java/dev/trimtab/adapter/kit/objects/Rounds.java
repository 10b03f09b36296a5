package dev.trimtab.adapter.kit.objects;

import java.util.Map;

/** Lets the tests of other packages run a backend's checks themselves. */
public final class Rounds {
    private Rounds() {}

    /** Runs one round of the checks of a backend that has not been resumed. */
    public static void run(ObjectsBackend backend) {
        backend.resumeWithoutThreads(Map.of()).run();
    }
}
