package dev.trimtab.workflow;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The arguments of a function that is not part of the engine. */
public record Signature(List<String> required, List<String> optional) {
    /** One without optional arguments. */
    public static Signature of(String... required) {
        return new Signature(List.of(required), List.of());
    }

    Set<String> all() {
        return Stream.concat(required.stream(), optional.stream()).collect(Collectors.toSet());
    }
}
