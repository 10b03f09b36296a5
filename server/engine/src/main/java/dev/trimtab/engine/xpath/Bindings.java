package dev.trimtab.engine.xpath;

/** The values of {@link Variables}. */
@FunctionalInterface
public interface Bindings {
    /** An {@link XNode} or a string. */
    Object value(String name);
}
