package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.List;

/** Refuses a command with everything that is wrong with it; {@link #failure} is what a caller is told who can be told one thing only. */
public final class MistakesException extends FailureException {
    private static final long serialVersionUID = 1;

    private final transient List<Mistake> mistakes;

    /** With the first mistake for a caller who can be told one thing only; there must be one. */
    public MistakesException(List<Mistake> mistakes) {
        this(mistakes.getFirst().failure(), mistakes);
    }

    public MistakesException(Failure failure, List<Mistake> mistakes) {
        super(failure);
        this.mistakes = List.copyOf(mistakes);
    }

    /** In the order of the operations; those of no operation alone come last. */
    public List<Mistake> mistakes() {
        return mistakes;
    }
}
