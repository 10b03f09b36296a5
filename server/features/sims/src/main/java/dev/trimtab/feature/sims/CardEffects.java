package dev.trimtab.feature.sims;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Names the changes of SIM cards that need consent, and ends the report of a lost card that gets its service back. Source: ADR 178. */
record CardEffects(LostReports lost, Ownership ownership) implements AdmissionCheck {
    private static final int NAMED_MAX = 20;

    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        List<RecordChange> records = new ArrayList<>();
        write.parts().forEach((target, part) -> {
            if (!write.command().dryRun()
                    && knowsEffectsIn(part.change().model())
                    && part.migrated().isEmpty()) {
                Lineage lineage = write.command().lineageAt(target);
                boolean isAutomatic = write.source().is(Source.Trait.AUTOMATIC) || lineage.is(Lineage.Mark.KEEPS_DRIFT);
                CardChange.of(new SnapshotChange(part.before(), part.after()), part.edits())
                        .forEach(card -> report(target, card, part.change().revision(), lineage, isAutomatic)
                                .ifPresent(records::add));
            }
        });
        return new Verdict.Allow(records.stream().distinct().toList());
    }

    private Optional<RecordChange> report(
            TargetId target, CardChange card, Revision revision, Lineage lineage, boolean isAutomatic) {
        if (!card.givesService()) {
            return lost.reopening(target, card.after(), lineage.undone());
        }
        return isAutomatic
                ? lost.overruled(target, card.after(), card.path())
                : lost.ending(target, card.after(), revision);
    }

    /** A status that Git or a service owns needs an override, so {@link LostCardKeeper} suspends that card after the undo. */
    @Override
    public List<Operation> suspendingWithUndo(TargetSnapshot present, TargetChange undone) {
        if (!knowsEffectsIn(undone.model()) || undone.isOnlyRendered()) {
            return List.of();
        }
        return CardChange.without(undone, present).stream()
                .flatMap(after -> CardChange.of(new SnapshotChange(present, after), undone.edits()).stream())
                .filter(card -> CardSuspensions.isActive(card.after()) && lost.isOpen(present.target(), card.after()))
                .map(card -> card.path().child("status"))
                .filter(status -> !ownership.wouldBeSetBack(present, status))
                .<Operation>map(status -> Operation.Replace.ofJson(present.target(), status, "\"suspended\""))
                .toList();
    }

    @Override
    public boolean knowsEffectsIn(ModelId model) {
        return model.name().equals(SiteCards.MODEL);
    }

    @Override
    public Optional<String> impact(SnapshotChange trees, Predicate<Path> mayRead) {
        return ServiceLoss.of(trees, mayRead);
    }

    /** An import from a backend only records the keys that the core uses already. */
    @Override
    public List<DestructiveEffect> effects(SnapshotChange trees, TargetChange change) {
        TargetId target = trees.after().target();
        boolean isImport =
                change.lineage().importedFrom() != null && !change.lineage().isUndo();
        List<DestructiveEffect> keys = new ArrayList<>();
        List<DestructiveEffect> resumed = new ArrayList<>();
        for (CardChange card : CardChange.of(trees, change.edits())) {
            if (!isImport && card.replacesKeys()) {
                keys.add(effect(
                        target,
                        Kind.REPLACE_KEYS,
                        card.path(),
                        "replaces the keys of the SIM card " + card.name()
                                + ", which cannot attach if they are wrong"));
            }
            if (card.givesService()) {
                lost.endedBy(target, card.after(), change.revision())
                        .ifPresent(report -> resumed.add(effect(
                                target,
                                Kind.RESUME,
                                card.path(),
                                "resumes the SIM card " + card.name() + ", which " + report.owner()
                                        + " reported lost at " + report.time())));
            }
        }
        List<DestructiveEffect> all = new ArrayList<>(firstOf(resumed));
        all.addAll(firstOf(keys));
        return all;
    }

    /** Whoever may read the name of the card sees the text. */
    static DestructiveEffect effect(TargetId target, Kind kind, Path card, String text) {
        return new DestructiveEffect(target, "", "", kind, card.child("sim-id"), text);
    }

    /** Of effects of one kind, the first few and one that counts the rest. */
    static List<DestructiveEffect> firstOf(List<DestructiveEffect> effects) {
        if (effects.size() <= NAMED_MAX) {
            return effects;
        }
        List<DestructiveEffect> first = new ArrayList<>(effects.subList(0, NAMED_MAX));
        first.add(effects.getLast().saying("does the same to " + (effects.size() - NAMED_MAX) + " more SIM cards"));
        return first;
    }

    @Override
    public boolean onlySuspends(TargetChange change) {
        return !change.edits().isEmpty() && change.edits().stream().allMatch(CardSuspensions::keepsKeys);
    }
}
