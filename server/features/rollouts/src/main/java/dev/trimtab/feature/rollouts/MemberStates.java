package dev.trimtab.feature.rollouts;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The members about which a {@link Rollout} has to remember something.
 *
 * @param failed clusters, with the reason for the first few
 * @param skipped clusters that still have to catch up
 * @param joined clusters that were skipped earlier, and were updated with the present wave
 * @param previous the versions that clusters had of their own before their wave
 * @param absent members that did not answer when they got the change, nor since; at the end, all that were not reached
 * @param unready members that were not ready before they got the change
 */
public record MemberStates(
        Map<String, String> failed,
        Map<String, Rollout.Skip> skipped,
        List<String> joined,
        Map<String, String> previous,
        List<String> absent,
        List<String> unready) {
    static final MemberStates NONE = new MemberStates(Map.of(), Map.of(), List.of(), Map.of(), List.of(), List.of());

    public MemberStates { // an instance of release 0.4.0 has neither
        absent = Objects.requireNonNullElse(absent, List.of());
        unready = Objects.requireNonNullElse(unready, List.of());
    }
}
