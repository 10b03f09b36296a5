package dev.trimtab.core.candidate;

import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.Optional;

/** Keeps the removal of a target from deleting objects at its backends that the model protects. */
record RemovalProtection(Plugins plugins, PendingCommand pending, Candidate.Part system) {
    /** @param emptied the part that empties the removed target */
    Optional<Violation> check(Candidate.Part emptied) {
        TargetId target = emptied.tree().target();
        boolean deletes = new TargetCatalog(system.tree().served())
                .find(target, system.tip().getRootNode().dataBefore()).stream()
                        .flatMap(settings -> settings.backends().values().stream())
                        .anyMatch(backend -> backend.deletesOnRemoval());
        return plugins.find(emptied.tree().served().model().id())
                .filter(_ -> deletes)
                .map(plugin -> PluginValidation.of(plugin, pending.command(), emptied))
                .filter(question -> !question.change().changed().isEmpty())
                .flatMap(pending.answers()::find)
                .filter(found ->
                        found.stream().anyMatch(violation -> violation.rule().equals(ProposedChange.PROTECTED)))
                .map(_ -> new Violation(
                        Path.parse("/system/targets/target[name=" + target + "]"),
                        ProposedChange.PROTECTED,
                        null,
                        "target " + target + " has protected objects, which its removal would delete;"
                                + " first clear their protection, or have its backends keep their objects",
                        null));
    }
}
