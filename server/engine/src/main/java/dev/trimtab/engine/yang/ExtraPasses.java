package dev.trimtab.engine.yang;

import dev.trimtab.model.YangSource;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A module without nodes that keeps yangtools' parser going.
 *
 * <p>The parser passes over the sources in a random order, and gives up after a pass that has resolved nothing, even if that pass has completed
 * a definition that another source waits for. So parts of a module that use each other's definitions load only by chance. Each pass resolves
 * one link of this module's chain of groupings.
 */
final class ExtraPasses {
    private static final int PASSES = 100;

    private ExtraPasses() {}

    static Source module() {
        String chain = IntStream.range(0, PASSES)
                .mapToObj(i -> "grouping g" + i + " { uses g" + (i + 1) + "; }")
                .collect(Collectors.joining());
        String text = "module trimtab-passes { namespace urn:trimtab:passes; prefix p; " + chain + " grouping g"
                + PASSES + "; }";
        return SourceReader.read(new YangSource("trimtab-passes.yang", text, false));
    }
}
