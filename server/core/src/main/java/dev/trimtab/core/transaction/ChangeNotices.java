package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the warnings of an uncommitted change and the values that it leaves without effect, as one principal may read them. Source: ADR 127. */
record ChangeNotices(Targets targets, AdmissionChain admission, DestructiveEffects effects, Authorizer authorizer) {

    boolean arePossible(Set<TargetId> changed) {
        EffectSource backends = effects.source();
        return changed.contains(TargetId.SYSTEM)
                || changed.stream().anyMatch(admission::watches)
                || (backends != null && changed.stream().anyMatch(backends::mayHaveNotices));
    }

    /** Returns the notices of a dry run. */
    Notices of(Command command, Notices rendered, Map<TargetId, Candidate.Part> parts) {
        List<SnapshotChange> changes = parts.values().stream()
                .filter(part -> part.migrated().isEmpty())
                .map(part -> new SnapshotChange(part.before(), part.after()))
                .toList();
        return of(command.principal(), rendered, changes, command.isUndoAtBackends())
                .withWarnings(ofWholeTargets(command.principal(), parts))
                .withWarnings(
                        parts.values().stream()
                                .filter(part -> part.migrated().isPresent())
                                .flatMap(part -> admission
                                        .disturbedBy(
                                                command.principal(),
                                                part.tree().target(),
                                                part.tree().served().model())
                                        .stream())
                                .toList());
    }

    /** No adapter previews a target that is added or removed. */
    private List<String> ofWholeTargets(Principal principal, Map<TargetId, Candidate.Part> parts) {
        Candidate.Part system = parts.get(TargetId.SYSTEM);
        if (system == null) {
            return List.of();
        }
        var catalog = new TargetCatalog(system.tree().served());
        Predicate<Path> mayRead = effects.readable(principal, TargetId.SYSTEM);
        List<String> warnings = new ArrayList<>();
        for (TargetId target : new TreeSet<>(parts.keySet())) {
            if (!mayRead.test(Path.parse("/system/targets/target[name=" + target + "]"))) {
                continue;
            }
            Optional<TargetSettings> before =
                    catalog.find(target, system.tip().getRootNode().dataBefore());
            Optional<TargetSettings> after =
                    catalog.find(target, system.tip().getRootNode().dataAfter());
            if (before.isEmpty() && adapters(after).findAny().isPresent()) {
                warnings.add(target
                        + ": A new target has no preview. Its adapter may take over objects or releases of the same names,"
                        + " and an undo may not restore them. For a preview, add the target first.");
            } else if (after.isEmpty() && adapters(before).anyMatch(adapter -> !adapter.deletesOnRemoval())) {
                warnings.add(
                        target
                                + ": Without 'on-removal: delete', the objects that its adapter has written stay in the system behind it.");
            }
        }
        return warnings;
    }

    /** The backends whose settings show that they are adapters. */
    private static Stream<ConnectionSettings> adapters(Optional<TargetSettings> target) {
        return target.stream()
                .flatMap(settings -> settings.backends().values().stream())
                .filter(backend -> backend.adapter() != null || backend.deletesOnRemoval());
    }

    /** Returns the notices of a preview. An invalid preview has only the renderer's. */
    Notices of(Principal principal, Preview preview) {
        List<SnapshotChange> changes = new ArrayList<>();
        preview.targets()
                .forEach((target, after) -> targets.findLoaded(target)
                        .ifPresent(before ->
                                after.ifPresent(next -> changes.add(new SnapshotChange(before.snapshot(), next)))));
        return of(principal, preview.notices(), preview.broken().isEmpty() ? changes : List.of(), false);
    }

    /** @param rendered the renderer's notices, which come right after what people will notice */
    private Notices of(Principal principal, Notices rendered, List<SnapshotChange> changes, boolean isUndo) {
        List<String> impacts = new ArrayList<>();
        List<String> warnings = new ArrayList<>(rendered.warnings());
        warnings.addAll(admission.breaches(principal, changes));
        List<Notices.Ineffective> ineffective = new ArrayList<>();
        EffectSource backends = effects.source();
        for (SnapshotChange change : changes.stream()
                .sorted(Comparator.comparing(one -> one.before().target()))
                .toList()) {
            TargetId target = change.before().target();
            if (target.equals(TargetId.SYSTEM)) {
                warnings.addAll(ofSettings(principal, change));
            } else if (backends != null
                    && backends.mayHaveNotices(target)
                    && change.before().model().equals(change.after().model())
                    && authorizer.decide(principal, Action.READ, target).allowsAnything()) {
                Notices told = backends.notices(change.before(), change.after(), isUndo);
                warnings.addAll(told.warnings());
                Predicate<Path> mayRead = effects.readable(principal, target);
                List<String> impact = admission.impact(change, mayRead);
                impact.forEach(text -> impacts.add(target + ": " + text));
                // The impact stands for all the entries that lose their use with it.
                told.ineffective().stream()
                        .filter(one -> impact.isEmpty() || !one.status().equals("not-needed"))
                        .filter(one -> mayRead.test(one.path()))
                        .forEach(ineffective::add);
            }
        }
        return new Notices(
                Stream.concat(impacts.stream(), warnings.stream()).distinct().toList(),
                rendered.transfers(),
                ineffective.stream().distinct().toList(),
                rendered.broken());
    }

    private List<String> ofSettings(Principal principal, SnapshotChange change) {
        Map<Path, String> known = admission.warnings(change.before().root());
        Predicate<Path> mayRead = effects.readable(principal, TargetId.SYSTEM);
        return Stream.concat(
                        admission.warnings(change.after().root()).entrySet().stream(),
                        admission.losses(change.before(), change.after()))
                .filter(warning ->
                        !warning.getValue().equals(known.get(warning.getKey())) && mayRead.test(warning.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
