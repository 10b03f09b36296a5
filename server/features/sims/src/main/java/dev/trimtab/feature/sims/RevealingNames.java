package dev.trimtab.feature.sims;

import dev.trimtab.api.platform.Advice;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.schema.Content;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the cards and devices whose names show an IMSI to readers without the right {@code subscriber-data}. */
final class RevealingNames {
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    private RevealingNames() {}

    static List<Advice> advice(Targets targets) {
        long count = targets.matching(Selector.parse("*")).stream()
                .flatMap(target -> targets.find(target).stream())
                .filter(view -> view.model().id().name().equals(SiteCards.MODEL))
                .flatMap(view -> DataNode.root(view, Content.CONFIG).entries("site").stream())
                .mapToLong(RevealingNames::count)
                .sum();
        return count == 0
                ? List.of()
                : List.of(
                        new Advice(
                                "sim-names",
                                "SIM cards and devices with an IMSI in their name: " + count
                                        + ". Every reader sees a name, also without the right subscriber-data.",
                                "If some readers must not see IMSIs, delete these entries and import the vendor's file again."));
    }

    private static long count(DataNode site) {
        Set<String> imsis =
                site.entries("sim-card").stream().map(card -> card.text("imsi")).collect(Collectors.toSet());
        return Stream.concat(
                        site.entries("sim-card", "sim-id").keySet().stream(),
                        site.entries("device", "device-id").keySet().stream())
                .filter(name ->
                        DIGITS.matcher(name).results().map(MatchResult::group).anyMatch(imsis::contains))
                .count();
    }
}
