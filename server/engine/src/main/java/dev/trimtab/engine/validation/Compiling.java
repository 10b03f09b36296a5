package dev.trimtab.engine.validation;

import dev.trimtab.engine.xpath.UnsupportedXPathException;
import dev.trimtab.engine.xpath.XPath;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.engine.yang.Fault;
import java.util.Optional;
import java.util.function.Supplier;

/** Says of an expression that cannot be compiled where it stands. */
final class Compiling {
    private Compiling() {}

    /** Empty if it cannot be compiled; the compiler's omissions then name module, node, statement, expression and reason. */
    static Optional<XPath> of(
            XPathCompiler compiler, XSchema node, String statement, String text, Supplier<XPath> compile) {
        try {
            return Optional.of(compile.get());
        } catch (UnsupportedXPathException e) {
            String module = "module " + node.node().module();
            String what = statement + " '" + text + "': " + e.getMessage();
            compiler.omissions()
                    .addOnce(
                            module + what, Fault.ofModel(module + ", node " + node + ", " + what), "it is not checked");
            return Optional.empty();
        }
    }
}
