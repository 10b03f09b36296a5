package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Source;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * A valid command, as the checks see it.
 *
 * @param system the configuration of {@code system} that it was built on; null while that is empty
 * @param approvals those that earlier checks have asked for
 */
public record Write(
        Candidate candidate,
        Source source,
        @Nullable NormalizedNode system,
        Instant time,
        Targets targets,
        List<Approval> approvals) {
    /** Bound by the builder's thread; see {@link #letOthersPass}. */
    public static final ScopedValue<Runnable> LETS_OTHERS_PASS = ScopedValue.newInstance();

    /** A member of one of the groups has to approve the change of a target. */
    public record Approval(TargetId target, String rule, Set<String> groups) {}

    Write needing(List<Approval> more) {
        return new Write(
                candidate,
                source,
                system,
                time,
                targets,
                Stream.concat(approvals.stream(), more.stream()).toList());
    }

    /** A check calls this before it waits for another program. From then on, only the commands for the same targets wait (ADR 16). */
    public void letOthersPass() {
        LETS_OTHERS_PASS.orElse(() -> {}).run();
    }

    /** A target's model before and after; empty where the target does not exist. */
    public record ModelChange(Optional<ModelId> before, Optional<ModelId> after) {}

    public Command command() {
        return candidate.pending().command();
    }

    /** Its changes, by target. */
    public Map<TargetId, Candidate.Part> parts() {
        return candidate.parts();
    }

    public boolean changesSystem() {
        return candidate.isOfSystem();
    }

    /** The configuration of {@code system} that it leads to. */
    public @Nullable NormalizedNode systemAfter() {
        Candidate.Part part = parts().get(TargetId.SYSTEM);
        return part == null ? system : part.tip().getRootNode().dataAfter();
    }

    /** The targets that it changes or names. */
    public SortedSet<TargetId> named() {
        SortedSet<TargetId> named = new TreeSet<>(parts().keySet());
        command().operations().forEach(operation -> named.add(operation.target()));
        return named;
    }

    /** The model that a target has after it; the last one of a target that it removes. */
    public Optional<LoadedModel> model(TargetId target) {
        return Optional.ofNullable(parts().get(target))
                .map(part -> part.tree().served())
                .or(() -> catalog()
                        .flatMap(all -> all.find(target, systemAfter()))
                        .flatMap(settings -> candidate.models().find(settings.model())))
                .map(ServedModel::model)
                .or(() -> targets.find(target).map(TargetView::model));
    }

    /** The targets that it adds, removes or gives another model. */
    public SortedMap<TargetId, ModelChange> modelChanges() {
        SortedMap<TargetId, ModelChange> changes = new TreeMap<>();
        catalog().ifPresent(catalog -> {
            for (TargetId target : touched(catalog)) {
                var change = new ModelChange(
                        catalog.find(target, system).map(TargetSettings::model),
                        catalog.find(target, systemAfter()).map(TargetSettings::model));
                if (!change.before().equals(change.after())) {
                    changes.put(target, change);
                }
            }
        });
        return changes;
    }

    /** The new settings of the targets whose entries it adds or changes. */
    public List<TargetSettings> changedSettings() {
        return catalog().stream()
                .flatMap(catalog ->
                        touched(catalog).stream().flatMap(target -> catalog.find(target, systemAfter()).stream()))
                .toList();
    }

    /** The last settings of the targets that it removes. */
    public List<TargetSettings> removedSettings() {
        return catalog().stream()
                .flatMap(catalog -> touched(catalog).stream()
                        .filter(target -> catalog.find(target, systemAfter()).isEmpty())
                        .flatMap(target -> catalog.find(target, system).stream()))
                .toList();
    }

    private Set<TargetId> touched(TargetCatalog catalog) {
        Set<TargetId> known =
                targets.all().stream().map(view -> view.snapshot().target()).collect(Collectors.toSet());
        return catalog.touched(
                Objects.requireNonNull(parts().get(TargetId.SYSTEM)).edits(), known, systemAfter());
    }

    private Optional<TargetCatalog> catalog() {
        return Optional.ofNullable(parts().get(TargetId.SYSTEM))
                .map(part -> new TargetCatalog(part.tree().served()));
    }
}
