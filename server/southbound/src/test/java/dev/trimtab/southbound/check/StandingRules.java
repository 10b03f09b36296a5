package dev.trimtab.southbound.check;

import static dev.trimtab.southbound.check.Judge.require;

import dev.trimtab.southbound.state.Sync;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the state that stands between two comparisons, which alarms and rollouts read. It may be wrong only about what has happened
 * behind the server's back since the device was last compared.
 *
 * @param unseen the nodes that have changed so, and {@link #ORDER} if rules have
 * @param fault that of the server's next step
 */
record StandingRules(Sync standing, Set<String> unseen, Step.@Nullable Kind fault) {
    static final StandingRules INITIAL = new StandingRules(Sync.PENDING, Set.of(), null);

    private static final String ORDER = "the order";

    /** Judges one step, and returns the rules for the next one. */
    StandingRules judge(Setting setting, Step step, Judge.Scene before, Judge.Scene after, Sync now) {
        if (step.kind().isFault()) {
            return new StandingRules(now, unseen, step.kind());
        }
        Set<String> left = unseenAfter(step.kind(), before, after);
        if (now == Sync.IN_SYNC) {
            Values configuration = after.configuration().effective();
            Values device = after.device().effective();
            List<String> wrong = configuration.differences(device).stream()
                    .filter(node ->
                            (setting.isExclusive() || after.configuration().has(node)) && !left.contains(node))
                    .toList();
            require(wrong.isEmpty(), "5 in-sync stands, but the device differs", wrong);
            require(
                    left.contains(ORDER) || device.hasOrderOf(configuration),
                    "5 in-sync stands, but the order differs",
                    device.rules());
        }
        if (fault != null && fault.isOverlap() && step.kind() != Step.Kind.COLLEAGUE) {
            judgeOverlap(step, before, after, now);
        }
        return new StandingRules(now, left, step.kind() == Step.Kind.COLLEAGUE ? fault : null);
    }

    private Set<String> unseenAfter(Step.Kind kind, Judge.Scene before, Judge.Scene after) {
        Set<String> changed =
                before.device().effective().differences(after.device().effective());
        Set<String> left = new TreeSet<>(unseen);
        switch (kind) {
            case COLLEAGUE, DROP -> {
                left.addAll(changed);
                if (!before.device().rules().equals(after.device().rules())) {
                    left.add(ORDER);
                }
            }
            case RESTART, EXCHANGE -> left.clear();
            default -> {
                boolean isCompared = kind == Step.Kind.TIMER
                        && fault == null
                        && after.state().isSettled();
                left.removeIf(node -> isCompared || changed.contains(node));
            }
        }
        return left;
    }

    /** What a comparison has read during a write says nothing about the device afterwards. */
    private void judgeOverlap(Step step, Judge.Scene before, Judge.Scene after, Sync now) {
        boolean commits = !step.kind().isCorrection();
        require(
                after.transactions() <= before.transactions() + (commits ? 1 : 0),
                "5 an outdated comparison is adopted",
                after.configuration());
        require(
                now != Sync.DRIFTED
                        || !after.state().sync().equals(Sync.IN_SYNC.word())
                        || !Set.of(Sync.IN_SYNC, Sync.NOT_VERIFIED).contains(standing),
                "5 an outdated comparison is shown",
                after.device());
    }
}
