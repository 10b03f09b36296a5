package dev.trimtab.testing.run;

import java.util.List;
import java.util.function.Predicate;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Which tests run. Without a pattern that includes some, all do.
 *
 * @param patterns each {@code Class}, {@code Class#method} or {@code package.*}; one that begins with {@code !} excludes
 */
record Selection(List<String> patterns) {
    /** Keeps JUnit from loading the other classes. */
    ClassNameFilter classes() {
        return name -> FilterResult.includedIf(
                outermost(name).endsWith("Test") && isIncluded(pattern -> matchesClass(pattern, name)));
    }

    PostDiscoveryFilter methods() {
        return test -> FilterResult.includedIf(
                !(test.getSource().orElse(null) instanceof MethodSource method) || selects(method));
    }

    private boolean selects(MethodSource method) {
        return isIncluded(pattern -> matches(pattern, method))
                && patterns.stream()
                        .noneMatch(pattern -> pattern.startsWith("!") && matches(pattern.substring(1), method));
    }

    private boolean isIncluded(Predicate<String> matches) {
        List<String> including =
                patterns.stream().filter(pattern -> !pattern.startsWith("!")).toList();
        return including.isEmpty() || including.stream().anyMatch(matches);
    }

    private static boolean matches(String pattern, MethodSource method) {
        return matchesClass(pattern, method.getClassName())
                && (!pattern.contains("#") || pattern.endsWith("#" + method.getMethodName()));
    }

    private static boolean matchesClass(String pattern, String className) {
        String wanted = pattern.replaceFirst("#.*", "");
        return wanted.endsWith(".*")
                ? className.startsWith(wanted.substring(0, wanted.length() - 1))
                : ("." + outermost(className)).endsWith("." + wanted);
    }

    /** The top-level class of a nested one. */
    static String outermost(String className) {
        return className.replaceFirst("\\$.*", "");
    }
}
