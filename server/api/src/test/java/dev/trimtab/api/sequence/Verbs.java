package dev.trimtab.api.sequence;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What steps can do, and how they are drawn. */
public final class Verbs {
    private final Map<String, Consumer<Step>> actions = new HashMap<>();
    private final List<Pattern> patterns = new ArrayList<>();

    /**
     * Steps to draw.
     *
     * @param text steps with the variables of a {@link Scenario}, separated by {@code " ; "}
     * @param isUseful whether they can have an effect now
     */
    record Pattern(String text, BooleanSupplier isUseful) {}

    /** The action throws a {@code FailureException} if the server refuses. */
    public Verbs verb(String name, Consumer<Step> action) {
        if (actions.put(name, action) != null) {
            throw new IllegalArgumentException("two verbs are named " + name);
        }
        return this;
    }

    /** A scenario that lacks one of a pattern's variables does not draw it. */
    public Verbs draw(String... texts) {
        return drawIf(() -> true, texts);
    }

    public Verbs drawIf(BooleanSupplier isUseful, String... texts) {
        Stream.of(texts).forEach(text -> patterns.add(new Pattern(text, isUseful)));
        return this;
    }

    List<Pattern> patterns() {
        return patterns;
    }

    void perform(Step step) {
        requireNonNull(actions.get(step.verb()), () -> "there is no verb " + step.verb())
                .accept(step);
    }
}
