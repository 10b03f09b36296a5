package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One step of a definition. */
sealed interface Task {
    Head head();

    /** Where a definition goes on. */
    sealed interface Flow {
        Flow NEXT = new Next();

        /** With the next task, or after the last one of a list with what follows the list. */
        record Next() implements Flow {}

        /** After the list that the task is in. */
        record Exit() implements Flow {}

        /** Nowhere: the workflow is complete. */
        record End() implements Flow {}

        /** With a task of the same list. */
        record To(String task) implements Flow {}
    }

    /**
     * What all tasks have.
     *
     * @param place unique in the definition, such as {@code /do/0/read}
     * @param condition null where the task is always done
     * @param export what the context becomes; null if it stays
     * @param definition the task as it is written
     * @param undoes whether the task has a list of tasks that undo it
     */
    record Head(
            String name,
            String place,
            int line,
            @Nullable Query condition,
            Template input,
            Template output,
            @Nullable Template export,
            Flow then,
            JsonNode definition,
            boolean undoes) {
        String undo() {
            return place + "/metadata/compensate";
        }

        /** Whether this is the task at a place, or one that it holds. */
        boolean isWithin(String outer) {
            return place.equals(outer) || place.startsWith(outer + "/");
        }
    }

    record Assign(Head head, Template value) implements Task {}

    record Choose(Head head, List<Case> cases) implements Task {}

    /**
     * One way of a switch.
     *
     * @param when null for the case that matches where no other does
     */
    record Case(String name, @Nullable Query when, Flow then) {}

    record Group(Head head) implements Task {
        String body() {
            return head.place() + "/do";
        }
    }

    /**
     * Tasks that are done for each item of a list.
     *
     * @param loop null to go on to the end
     */
    record Repeat(
            Head head,
            String each,
            String at,
            Query in,
            @Nullable Query loop) implements Task {
        String body() {
            return head.place() + "/do";
        }
    }

    /**
     * Tasks whose errors are caught.
     *
     * @param filter what an error must be like: members with their values
     * @param retry null for none
     */
    record Attempt(
            Head head,
            Template filter,
            String as,
            @Nullable Query when,
            @Nullable Query exceptWhen,
            @Nullable Retry retry,
            boolean recovers)
            implements Task {
        String body() {
            return head.place() + "/try";
        }

        String recovery() {
            return head.place() + "/catch/do";
        }
    }

    /**
     * How a failed attempt is made again.
     *
     * @param shortest first delay with the least jitter
     * @param longest first delay with the most jitter
     * @param factor each delay is so many times the one before
     * @param retries most times that it is made again
     * @param within how long after the first attempt another one may begin; null for any time
     */
    record Retry(
            Duration shortest,
            Duration longest,
            double factor,
            int retries,
            @Nullable Duration within) {
        private static final Duration GROWN_MAX = Duration.ofHours(1);

        /**
         * How long to wait before the next attempt.
         *
         * @param round from 0
         * @param seed decides about the jitter: the same one gives the same delay
         */
        Duration delay(int round, long seed) {
            double share = new SplittableRandom(seed + round).nextDouble();
            double first = shortest.toMillis() + share * longest.minus(shortest).toMillis();
            double grown = Math.min(first * Math.pow(factor, round), (double) GROWN_MAX.toMillis());
            return Duration.ofMillis(Math.round(Math.max(first, grown)));
        }
    }

    record Pause(Head head, Template time) implements Task {}

    /**
     * Waits for an event.
     *
     * @param within longest wait
     */
    record Listen(Head head, List<EventFilter> events, Duration within) implements Task {}

    record Call(Head head, String function, Template with) implements Task {}

    /**
     * Runs another workflow.
     *
     * @param version of the definition; null for the newest
     */
    record Run(Head head, String workflow, @Nullable String version, Template input, boolean await) implements Task {}

    record Raise(Head head, Template error) implements Task {}
}
