package dev.trimtab.feature.sims;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The effects that a change has because it comes from a file. An old file must not undo a suspension unnoticed. */
record ImportEffects(SiteCards site, ImportPlan cards) {
    List<DestructiveEffect> resumptions() {
        return CardEffects.firstOf(cards.resumed().stream()
                .map(card -> effect(Kind.RESUME, card, "resumes the suspended SIM card " + card.id()))
                .toList());
    }

    /** Adds them to those of the commit. A dry run does not tell whether a hidden key was guessed. */
    CommitResult addTo(CommitResult result, boolean isDryRun) {
        List<DestructiveEffect> all = new ArrayList<>(result.effects());
        Set<Path> lost = all.stream()
                .filter(one -> one.kind() == Kind.RESUME)
                .map(DestructiveEffect::path)
                .collect(Collectors.toSet());
        resumptions().stream().filter(one -> !lost.contains(one.path())).forEach(all::add);
        List<ImportPlan.Entry> hidden = isDryRun ? cards.withHiddenKeys() : List.of();
        if (!hidden.isEmpty()) {
            all.removeIf(one -> one.kind() == Kind.REPLACE_KEYS);
            all.add(effect(
                    Kind.REPLACE_KEYS,
                    hidden.getFirst(),
                    "replaces the keys of existing SIM cards if the file has others. Cards whose keys you may not compare: "
                            + hidden.size()));
        }
        return result.withEffects(all);
    }

    private DestructiveEffect effect(Kind kind, ImportPlan.Entry card, String text) {
        return CardEffects.effect(site.id(), kind, SiteCards.card(site.path(), card.id()), text);
    }
}
