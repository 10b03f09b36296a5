package dev.trimtab.core.runtime.controller;

import dev.trimtab.connections.Loop;
import java.time.Duration;
import java.util.Optional;

/** Background work that a {@link Supervisor} runs. A controller starts no thread for its loop, and lets its exceptions through. See ADR 46. */
public interface Controller {
    /** The kind of work, such as {@code retention}. Controllers with the same name are counted together. */
    String name();

    /** Distinguishes controllers of the same name, for example by their target; empty if there is only one. */
    default String subject() {
        return "";
    }

    /** Whether only the leader runs it, and not every node. A single node is its own leader. */
    boolean isLeaderOnly();

    /** Whether the server is not ready while this keeps failing. */
    default boolean isEssential() {
        return false;
    }

    /** Called once, on the thread that starts it. If this throws, the controller does not run. */
    default void start() {}

    /**
     * Works until it is told to stop, or has finished. After an exception it is called again, so it keeps unfinished work in fields.
     *
     * @throws InterruptedException when it is told to stop
     */
    void run(Context context) throws InterruptedException;

    /** Called once, on the controller's thread, after the last {@link #run}. It is not interrupted. */
    default void stop() {}

    /** A problem that {@link #run} does not throw; empty if there is none. Called by any thread, and must be quick. */
    default Optional<String> health() {
        return Optional.empty();
    }

    /** Whether a stop may interrupt {@link #run}. An interrupt closes any file channel that is in use. */
    default boolean isInterruptible() {
        return true;
    }

    /** The kind of its thread. Long computations need a platform thread, or they hold up requests. */
    default Thread.Builder thread() {
        return Thread.ofVirtual();
    }

    /** The supervisor's interface to a running controller. */
    interface Context {
        /** The controller's own loop, which is stopped with it. */
        Loop loop();

        default boolean isStopping() {
            return loop().isStopped();
        }

        /** Waits; returns false, at once, when the controller is told to stop. */
        default boolean sleep(Duration time) throws InterruptedException {
            return loop().sleep(time);
        }

        /** Reports a piece of work as done. After a failure, this makes the controller healthy and resets its backoff. */
        void succeeded();
    }
}
