package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a request for one object may still arrive at its system. One that got no answer can wait somewhere on the way, and be carried
 * out after later ones.
 *
 * @param isUnderWay whether one was sent, or is about to be, and its outcome is not known yet
 * @param lateUntil until when one that got no answer may arrive; {@link Instant#MAX} while the system has not been heard since, and
 *     {@link Instant#MIN} if all were answered
 * @param bodies of those that may arrive; empty if they are not all known
 * @param areFirst whether the object was missing before them, and none of them is known to have made it
 */
record Requests(boolean isUnderWay, Instant lateUntil, List<ObjectNode> bodies, boolean areFirst) {
    private static final int BODIES_MAX = 10;

    /** When a system is heard again, what is on the way to it comes soon: TCP repeats it within two minutes. */
    static final Duration LATE_MAX = Duration.ofMinutes(5);

    static final Requests ANSWERED = new Requests(false, Instant.MIN, List.of(), false);

    /** Some got no answer, and nobody knows what was in them. */
    static final Requests LOST = new Requests(false, Instant.MAX, List.of(), false);

    Requests begun(ObjectNode body, boolean isMissing) {
        List<ObjectNode> all =
                Stream.concat(bodies.stream(), Stream.of(body)).distinct().toList();
        boolean areKnown = (lateUntil.equals(Instant.MIN) || !bodies.isEmpty()) && all.size() <= BODIES_MAX;
        return new Requests(true, lateUntil, areKnown ? all : List.of(), areFirst || isMissing);
    }

    /** The one that was under way got no answer. */
    Requests lost() {
        return new Requests(false, Instant.MAX, bodies, areFirst);
    }

    /** The one that was about to be sent was not, or it was refused. */
    Requests ended() {
        return lateUntil.equals(Instant.MIN) ? ANSWERED : new Requests(false, lateUntil, bodies, areFirst);
    }

    /** The system said something about the object. */
    Requests answered(Instant now) {
        return lateUntil.equals(Instant.MIN)
                ? ANSWERED
                : new Requests(false, lateUntil.equals(Instant.MAX) ? now.plus(LATE_MAX) : lateUntil, bodies, false);
    }

    /** Whether an object may have been made by one of them. */
    boolean mayHaveMade(Predicate<ObjectNode> isHeld) {
        return bodies.isEmpty() || bodies.stream().anyMatch(isHeld);
    }

    boolean mayArrive(Instant now) {
        return isUnderWay || lateUntil.isAfter(now);
    }
}
