package dev.trimtab.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands that run the jars of the checkout with the JDK of the test. They start sooner where {@code ./trimtab build} has made a cache. */
public final class Jars {
    private static final Path HOME = Path.of(System.getProperty("trimtab.home"));

    /** The options of Java that make a short process cheaper. */
    public static final String SHORT_LIVED = "@" + HOME.resolve("test/runner/short-lived.options");

    private Jars() {}

    /**
     * The command for one jar.
     *
     * @param path of the jar, from the folder of the checkout
     * @param heap as {@code -Xmx} takes it
     */
    public static List<String> command(String path, String heap) {
        Path jar = HOME.resolve(path);
        Path cache = HOME.resolve(path.replace(".jar", ".aot"));
        Path cli = HOME.resolve("cli/target/trimtab-cli.jar");
        var command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "--sun-misc-unsafe-memory-access=allow", // as ./trimtab does
                SHORT_LIVED,
                "-Xmx" + heap));
        // The JVM does not notice that a cache is older than its jar: it would run the old classes.
        boolean isCached = cache.toFile().lastModified()
                > Math.max(jar.toFile().lastModified(), cli.toFile().lastModified());
        if (isCached) {
            command.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot=off", "-Xlog:cds=off"));
        }
        if (isCached
                && !jar.equals(cli)) { // the server's cache fits only the options and the class path of ./trimtab up
            command.addAll(List.of(
                    "@" + HOME.resolve("distribution/server.options"), "-cp", jar + ":" + cli, "dev.trimtab.app.Main"));
        } else {
            command.addAll(List.of("-jar", jar.toString()));
        }
        return List.copyOf(command);
    }
}
