package dev.trimtab.cli.target;

import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.client.WrongInputException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Divides a comparison or an import of many targets into waves. */
final class WaveOptions {
    private static final int SIZE_MAX = 500;

    @Option(
            names = "--wave-size",
            paramLabel = "COUNT",
            description = "with --selector: handles 1 to 500 targets at a time, and stops after a wave with a failure")
    private @Nullable Integer size;

    @Option(
            names = "--after",
            paramLabel = "TEXT",
            description = "with --selector: only the targets after this name; continues after a stop")
    private String after = "";

    void check(SelectorOption selector) {
        if (!selector.isGiven() && (size != null || !after.isEmpty())) {
            throw new WrongInputException("--wave-size and --after need --selector");
        }
        if (size != null && (size < 1 || size > SIZE_MAX)) {
            throw new WrongInputException("--wave-size is 1 to " + SIZE_MAX);
        }
    }

    /** Null without waves. */
    @Nullable Integer size() {
        return size;
    }

    String after() {
        return after;
    }
}
