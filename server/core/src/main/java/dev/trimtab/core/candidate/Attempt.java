package dev.trimtab.core.candidate;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.RecordChangedException;
import java.util.Set;

/** The outcome of one pass of a command through the committer. A failure is none of these: it is thrown. */
public sealed interface Attempt {
    /** It is committed, or there was nothing to commit. */
    record Done(CommitResult result) implements Attempt {}

    /** A check denies or diverts it. */
    record Objected(Objection objection) implements Attempt {}

    /** Its caller's thread has to answer these, and try again. */
    record Unanswered(Set<Question<?>> questions) implements Attempt {}

    /** Its caller's thread has to find the destructive effects of its parts, and try again if they are allowed. */
    record Unexamined() implements Attempt {}

    /** Another change came first, so it has to be built again. */
    record Overtaken() implements Attempt {}

    /** A record is not as expected. If it is a check's record and not the command's, the command is built again. */
    record RecordChanged(RecordChangedException conflict) implements Attempt {}
}
