package dev.trimtab.api.rest.http;

/** Carries a problem that has no name outside HTTP; everything else is a {@code FailureException}. */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;

    public ProblemException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public static ProblemException ofStatus(int status, String detail) {
        return new ProblemException(Problems.ofStatus(status, detail));
    }

    Problem problem() {
        return problem;
    }
}
