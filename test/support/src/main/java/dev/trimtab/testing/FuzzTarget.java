package dev.trimtab.testing;

import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;

/** Loads the target of a {@link Fuzzer} in a class loader of its own. Jazzer scans its whole class path, which takes longer than a short run. */
public final class FuzzTarget {
    private static final MethodHandle TARGET = load();

    private FuzzTarget() {}

    public static void fuzzerTestOneInput(byte[] input) throws Throwable {
        TARGET.invokeExact(input);
    }

    private static MethodHandle load() {
        try {
            List<URL> path = new ArrayList<>();
            for (String entry : System.getProperty("trimtab.fuzz.path").split(File.pathSeparator, -1)) {
                path.add(new File(entry).toURI().toURL());
            }
            var loader = new URLClassLoader(path.toArray(URL[]::new));
            Thread.currentThread().setContextClassLoader(loader);
            Class<?> target = Class.forName(System.getProperty("trimtab.fuzz.target"), true, loader);
            return MethodHandles.publicLookup().unreflect(target.getMethod("fuzzerTestOneInput", byte[].class));
        } catch (MalformedURLException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
