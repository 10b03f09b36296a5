package dev.trimtab.engine.xpath;

import java.util.Optional;

/** The values of {@link Variables}, and where a loop stands. */
public interface Bindings {
    XNode node(String name);

    /** Empty if it is not set. */
    Optional<String> text(String name);

    /** What {@code position()} and {@code last()} give for a context node. */
    Position position(XNode context);

    /** Is told each text that an expression reads, and that is secret by its value. */
    default void readSecret(String text) {}

    /** A place in a loop, counted from 1. */
    record Position(int index, int size) {}
}
