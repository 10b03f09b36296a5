package dev.trimtab.core.read;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The outcome of asking backends for their state.
 *
 * @param isAsked whether the target may have new state
 * @param gaps where the state is not complete
 */
public record FetchedState(boolean isAsked, List<Gap> gaps) {
    public static final FetchedState NONE = new FetchedState(false, List.of());

    private static final int WARNINGS_MAX = 5;
    private static final int WARNING_CHARACTERS_MAX = 600;
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** State at or below a path could not be read. The reason may have the device's words. */
    public record Gap(Path path, String reason, boolean isLate) {
        public Gap(Path path, String reason) {
            this(path, reason, false);
        }
    }

    /** Whether a backend has not answered in time, so that some of the state is from an earlier read. */
    public boolean isLate() {
        return gaps.stream().anyMatch(Gap::isLate);
    }

    public FetchedState {
        gaps = List.copyOf(gaps);
    }

    public FetchedState and(FetchedState other) {
        return new FetchedState(
                isAsked || other.isAsked,
                Stream.concat(gaps.stream(), other.gaps.stream()).toList());
    }

    /** The device's words may name anything below the path, so they are only for those who see all of it. */
    FetchedState seenBy(VisibleTarget reader) {
        return new FetchedState(
                isAsked,
                gaps.stream()
                        .filter(gap -> reader.visibility().visible(gap.path()))
                        .map(gap -> reader.visibility().seesAllOf(gap.path())
                                ? gap
                                : new Gap(gap.path(), "the device has not given all of it"))
                        .toList());
    }

    /** Returns the first gaps, each as one line of ASCII that fits into a header. */
    public List<String> warnings() {
        return gaps.stream()
                .limit(WARNINGS_MAX)
                .map(gap -> (gap.path() + ": " + gap.reason())
                        .replaceAll("\\s+", " ")
                        .replaceAll("[^ -~]", "?"))
                .map(line -> line.substring(0, Math.min(line.length(), WARNING_CHARACTERS_MAX)))
                .toList();
    }

    /** The failure of a read that has found nothing at a path. State that may be in a gap is not known to be absent. */
    public FailureException nothingAt(VisibleTarget reader, Path path) {
        boolean isState = reader.model()
                .root()
                .descendant(path)
                .filter(SchemaNode::config)
                .isEmpty();
        return isState && !gaps.isEmpty()
                ? new Failure.Unavailable(
                                "the state at " + path + " (" + warnings().getFirst() + ")", RETRY)
                        .asException()
                : new Failure.NotFound(path + " does not exist").asException();
    }
}
