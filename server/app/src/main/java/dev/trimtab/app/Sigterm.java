package dev.trimtab.app;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** The signal with which Kubernetes and systemd ask for a stop. Java would end with 143, which Kubernetes shows as an error. */
final class Sigterm {
    private Sigterm() {}

    /** From now on the signal runs the shutdown hooks, and ends the process with 0. The compiler forbids naming Java's class for signals. */
    static void exitWithZero() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle exit = MethodHandles.lookup()
                    .findStatic(System.class, "exit", MethodType.methodType(void.class, int.class));
            MethodHandle onSignal = MethodHandles.dropArguments(MethodHandles.insertArguments(exit, 0, 0), 0, signal);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("TERM"),
                            MethodHandleProxies.asInterfaceInstance(handler, onSignal));
        } catch (ReflectiveOperationException _) {
            // With -Xrs, Java leaves signals to the system.
        }
    }
}
