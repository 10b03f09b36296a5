package dev.trimtab.feature.rollouts.health;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.model.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What works at some targets, at one moment.
 *
 * @param targets the checks of each, by a name that stays the same
 * @param gaps what cannot be told
 */
public record Snapshot(Map<String, Map<String, Check>> targets, List<Gap> gaps, Instant time) {
    static final String ROOT = Path.ROOT.toString();

    static final Item SUSPENDED = new Item("suspended", Tone.UNUSED);

    /** What a check looks at. */
    public enum Kind {
        /** The entries of a list, each of which counts. */
        ENTRIES,
        /** Entries that come and go, of which a share counts. No rule of their hint has the tone {@code bad}. */
        ROAMING,
        LOGIN,
        /** The places with an alarm of one type, or with a violation of one rule. */
        FAULTS,
        /** Whether the alarms are known. */
        ALARM_LIST
    }

    /**
     * One kind of thing at one target.
     *
     * @param name by which a user expects its loss; empty for a list
     * @param source the path of the list, or that of the compliance rule in {@code system}; otherwise empty
     * @param items by their paths; one whose health is not known is missing
     */
    public record Check(Kind kind, String title, String name, String source, Map<String, Item> items) {}

    /** The health of one thing; {@code state} says it in a word or two. */
    public record Item(String state, Tone tone) {}

    /** Something that cannot be compared. The text has no values, since each reader of the target sees it. */
    public record Gap(String target, String text) {}

    /** Only what a later comparison needs: what works, and the faults that are there already. */
    public Snapshot baseline() {
        return new Snapshot(
                ImmutableMap.copyOf(Maps.transformValues(
                        targets, checks -> ImmutableMap.copyOf(Maps.transformValues(checks, Snapshot::working)))),
                gaps,
                time);
    }

    private static Check working(Check check) {
        return check.kind == Kind.FAULTS
                ? check
                : new Check(
                        check.kind,
                        check.title,
                        check.name,
                        check.source,
                        ImmutableMap.copyOf(Maps.filterValues(check.items, item -> item.tone == Tone.GOOD)));
    }

    /** The items of a check; none if it was not made. */
    Map<String, Item> items(String target, String check) {
        Check found = targets.getOrDefault(target, Map.of()).get(check);
        return found == null ? Map.of() : found.items;
    }

    /** Whether a baseline has nothing that a change could break. That no alarm comes is no evidence. */
    public boolean isBlind() {
        return targets.values().stream()
                .flatMap(checks -> checks.values().stream())
                .allMatch(check -> check.kind == Kind.FAULTS || check.kind == Kind.ALARM_LIST || check.items.isEmpty());
    }

    /** The targets whose login works. */
    public Set<String> logins() {
        return Maps.filterKeys(
                        targets, target -> !items(target, HealthGate.LOGIN).isEmpty())
                .keySet();
    }
}
