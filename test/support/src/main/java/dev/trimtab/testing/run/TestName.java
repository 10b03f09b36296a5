package dev.trimtab.testing.run;

import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Names a test as {@code ./trimtab test} takes it. */
final class TestName {
    private TestName() {}

    /** {@code Class#method} or {@code Class}. Empty for an engine, which is in no class. */
    static String of(TestPlan plan, TestIdentifier test) {
        return switch (test.getSource().orElse(null)) {
            case MethodSource method -> simple(method.getClassName()) + "#" + method.getMethodName();
            case ClassSource type -> simple(type.getClassName());
            case null, default -> plan.getParent(test).map(up -> of(plan, up)).orElse("");
        };
    }

    private static String simple(String className) {
        return Selection.outermost(className).replaceFirst(".*\\.", "");
    }
}
