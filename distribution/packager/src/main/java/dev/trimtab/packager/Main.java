package dev.trimtab.packager;

import java.nio.file.Path;
import java.util.Arrays;

/** Called by {@code distribution/artifacts.sh}. */
public final class Main {
    private Main() {}

    /** Takes {@code image VERSION INSTALLATION SYSTEM OUTPUT} or {@code sbom MAVEN-SBOM PACKAGE-LOCK OUTPUT PURL...}. */
    public static void main(String[] args) throws Exception {
        switch (args[0]) {
            case "image" -> new Image(args[1], Path.of(args[2]), Path.of(args[3])).writeTo(Path.of(args[4]));
            case "sbom" -> {
                var sbom = new Sbom(Path.of(args[1]));
                sbom.addNpm(Path.of(args[2]));
                Arrays.stream(args, 4, args.length).forEach(sbom::add);
                sbom.writeTo(Path.of(args[3]));
            }
            default -> throw new IllegalArgumentException("no such step: " + args[0]);
        }
    }
}
