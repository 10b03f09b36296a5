package dev.trimtab.api.gnmi;

import dev.trimtab.model.Revision;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.History;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Where a subscription begins: now, or in the past. Source: gNMI history extension, section 2.2. */
sealed interface SubscriptionStart {
    /** With the present values. */
    record Now() implements SubscriptionStart {}

    /** With each change after a revision. */
    record Resume(Revision after) implements SubscriptionStart {}

    /** The configuration at one time, and nothing else. */
    record Snapshot(Instant time) implements SubscriptionStart {}

    /** The configuration at {@code start}, and each change before {@code end}. */
    record Range(Instant start, Instant end) implements SubscriptionStart {}

    static SubscriptionStart decode(List<Extension> extensions, CallMetadata.Given given, Mode mode) {
        Optional<Revision> resume = given.resumeAfter(extensions);
        Optional<History> history =
                Extensions.one(extensions, Extension.ExtCase.HISTORY).map(Extension::getHistory);
        if (resume.isPresent() && (history.isPresent() || mode == Mode.POLL)) {
            throw Extensions.malformed(
                    "a subscription that resumes has the mode STREAM or ONCE, and no history extension");
        }
        return history.map(wanted -> of(wanted, mode))
                .or(() -> resume.map(Resume::new))
                .orElseGet(Now::new);
    }

    private static SubscriptionStart of(History history, Mode mode) {
        if (history.hasSnapshotTime() && mode == Mode.ONCE) {
            return new Snapshot(Instant.EPOCH.plusNanos(history.getSnapshotTime()));
        }
        if (!history.hasRange() || mode != Mode.STREAM) {
            throw Extensions.malformed(
                    "the history extension has a snapshot time with the mode ONCE, or a range with the mode STREAM");
        }
        if (history.getRange().getStart() > history.getRange().getEnd()) {
            throw Extensions.malformed("the range of the history extension ends before it starts");
        }
        return new Range(
                Instant.EPOCH.plusNanos(history.getRange().getStart()),
                Instant.EPOCH.plusNanos(history.getRange().getEnd()));
    }

    /** The history has the configuration, and no state. */
    default boolean isHistory() {
        return this instanceof Snapshot || this instanceof Range;
    }

    default Instant end() {
        return Instant.MAX;
    }
}
