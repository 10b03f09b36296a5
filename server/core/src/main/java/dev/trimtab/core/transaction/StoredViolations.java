package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists the violations that a configuration has, as far as somebody may read them. Thread-safe. */
public final class StoredViolations {
    private final Models models;
    private final Authorizer authorizer;

    public StoredViolations(Models models, Authorizer authorizer) {
        this.models = models;
        this.authorizer = authorizer;
    }

    /** Those at or below a path. Validates the whole target. */
    public BrokenRules of(Principal principal, VisibleTarget target, Path path) {
        TargetSnapshot present = target.view().snapshot();
        PolicyDecision reader = authorizer.decide(principal, Action.READ, present.target());
        Path within = target.resolve(path).path();
        BrokenRules found = present.served()
                .validator()
                .brokenRules(
                        present.root(),
                        models.waivers(present.model().id()).keySet(),
                        at -> mayKnow(reader, at)
                                && (within.isRoot()
                                        || TargetChange.atAndAbove(reader.masked(at))
                                                .anyMatch(within::equals)));
        return new BrokenRules(masked(found, reader), found.counts());
    }

    /** Leaves out what the author of a command may not read, and warns of the rest. */
    Notices seenBy(Command command, Notices whole) {
        if (whole.broken().isEmpty()) {
            return whole;
        }
        Map<TargetId, BrokenRules> seen = new TreeMap<>(whole.broken());
        seen.replaceAll((target, all) -> seenBy(authorizer.decide(command.principal(), Action.READ, target), all));
        seen.values().removeIf(rules -> rules.listed().isEmpty());
        return whole.withBroken(seen)
                .withWarnings(seen.entrySet().stream()
                        .map(one -> warning(one.getKey(), one.getValue(), command.lineageAt(one.getKey())))
                        .toList());
    }

    private static BrokenRules seenBy(PolicyDecision reader, BrokenRules all) {
        List<BrokenRules.Entry> listed = masked(all, reader);
        return new BrokenRules(
                listed,
                reader.isEverything()
                        ? all.counts()
                        : listed.stream().collect(Collectors.toMap(BrokenRules.Entry::rule, _ -> 1, Integer::sum)));
    }

    private static List<BrokenRules.Entry> masked(BrokenRules all, PolicyDecision reader) {
        return all.listed().stream()
                .filter(one -> mayKnow(reader, one.violation().path()))
                .map(one -> new BrokenRules.Entry(one.rule(), VisibleFailures.ofStored(one.violation(), reader)))
                .toList();
    }

    private static boolean mayKnow(PolicyDecision reader, Path path) {
        return reader.isEverything() || reader.allows(path);
    }

    private static String warning(TargetId target, BrokenRules broken, Lineage lineage) {
        boolean areAll = lineage.importedFrom() != null && !lineage.isUndo();
        return "target " + target
                + (areAll
                        ? " has violations of its model after this change: "
                        : " gets violations of its model with this change: ")
                + broken.total()
                + ", such as at " + broken.listed().getFirst().violation().path()
                + ". They block no other change; 'trimtab violations " + target + "' lists all";
    }
}
