package dev.trimtab.southbound.service;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.secret.SecretForms;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.observe.ReportedDrift;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the drift of a target's backends, as far as a principal may read it. Thread-safe. */
public record BackendDrift(Backends backends, ReadService reads) {
    private static final int COMPARED_AT_ONCE = 50;

    /**
     * The comparison of one backend, as one principal may see it.
     *
     * @param checked empty if it could not be compared
     * @param reason why it, or a part of it, could not
     * @param isCut whether there are more differences than are listed
     * @param hidesSome whether there are differences that the principal may not read
     * @param defaults the JSON of each default that is in use where the backend has a value
     */
    public record VisibleDrift(
            String backend,
            Optional<Instant> checked,
            String reason,
            List<Edit> edits,
            boolean isCut,
            boolean hidesSome,
            List<Edit> additions,
            List<Path> unknown,
            Map<Path, String> defaults,
            Authors authors) {}

    /** Compares each backend now, and changes nothing. A reason may name any place, so it is for readers of the whole target. */
    public List<VisibleDrift> compare(Principal principal, TargetId target) {
        return visible(reads.read(principal, Action.READ, target), backends.driftAndArchive(target));
    }

    /**
     * Compares the backends now at the places that some operations write, and changes nothing.
     *
     * @param changes of the operations' dry run
     * @param imported the edits of the imports that the dry run has assumed
     * @return only the targets that differ there, or of which that is not known
     */
    public List<PlaceDrift> at(
            Principal principal,
            List<Operation> operations,
            Map<TargetId, TargetChange> changes,
            Map<TargetId, List<Edit>> imported) {
        return operations.stream()
                .collect(Collectors.groupingBy(Operation::target, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(one -> backends.drives(one.getKey()))
                .gather(Gatherers.mapConcurrent(
                        COMPARED_AT_ONCE,
                        one -> at(
                                principal,
                                one.getKey(),
                                one.getValue(),
                                changes.get(one.getKey()),
                                imported.getOrDefault(one.getKey(), List.of()))))
                .filter(PlaceDrift::hasFindings)
                .toList();
    }

    private PlaceDrift at(
            Principal principal,
            TargetId target,
            List<Operation> operations,
            @Nullable TargetChange change,
            List<Edit> imported) {
        VisibleTarget visible = reads.find(principal, Action.READ, target).orElse(null);
        if (visible == null) {
            return PlaceDrift.unknown(target, "you may not read the target");
        }
        if (change != null && change.migrated().isPresent()) {
            return PlaceDrift.unknown(target, "the change gives it another model");
        }
        var places = new WrittenPlaces(visible, operations, change == null ? List.of() : change.edits());
        return PlaceDrift.of(
                target, places, visible(visible, backends.drift(target)), places.unmanaged(backends, imported));
    }

    /** Returns the results of the last comparisons, without asking a backend. */
    public List<VisibleDrift> last(Principal principal, TargetId target) {
        return visible(reads.read(principal, Action.READ, target), backends.lastDrift(target));
    }

    static List<VisibleDrift> visible(VisibleTarget visible, List<Checked> all) {
        Visibility visibility = visible.visibility();
        return all.stream()
                .map(one -> {
                    Drift found = one.drift().orElse(new Drift(Instant.EPOCH, List.of(), 0));
                    List<Edit> edits = Stream.concat(
                                    VisibleEdits.told(visible.model(), found.edits(), visibility).stream(),
                                    found.unfit().stream().flatMap(edit -> told(visible, edit).stream()))
                            .toList();
                    return new VisibleDrift(
                            one.backend(),
                            one.drift().map(Drift::checked),
                            BackendText.isFor(visibility, Path.ROOT)
                                    ? visible.view().snapshot().masked(one.reason())
                                    : "",
                            edits,
                            found.count() > found.edits().size() + found.unfit().size(),
                            edits.size() < found.edits().size() + found.unfit().size(),
                            VisibleEdits.told(visible.model(), found.additions(), visibility),
                            found.unknown().stream().filter(visibility::visible).toList(),
                            defaults(visible, found),
                            one.authors());
                })
                .toList();
    }

    /** A value is about its leaf, but an adapter's words for an object may name anybody's values. A reader of the node still learns that it differs. */
    private static Optional<Edit> told(VisibleTarget visible, Edit unfit) {
        boolean isValue = Nodes.isValue(
                PathResolver.resolve(visible.model(), unfit.path()).schema());
        if (BackendText.isFor(visible.visibility(), isValue ? unfit.path() : Path.ROOT) && isShown(visible, unfit)) {
            return Optional.of(unfit);
        }
        return Optional.<Edit>of(new Edit.Put(
                        unfit.path(),
                        "\"as configured\"",
                        ReportedDrift.isAbsence(unfit) ? "\"no entry\"" : "\"something else\""))
                .filter(edit -> visible.visibility().visible(edit.path())
                        && !SecretForms.areIn(edit.path().toString()));
    }

    /** Whether a difference has no secret. A value that does not fit the model can be neither filtered nor masked. */
    private static boolean isShown(VisibleTarget visible, Edit unfit) {
        SchemaNode node = PathResolver.resolve(visible.model(), unfit.path()).schema();
        return visible.visibility().visible(unfit.path())
                && !SecretForms.areIn(unfit.toString())
                && (!(node.hasSecrets() || node.hasContent()) || ReportedDrift.isDescription(unfit, node));
    }

    private static Map<Path, String> defaults(VisibleTarget visible, Drift found) {
        return found.edits().stream()
                .filter(edit -> edit instanceof Edit.Delete)
                .filter(edit -> Nodes.instance(visible.model(), edit.path())
                        .filter(at -> !at.schema().defaults().isEmpty()
                                && !at.schema().hasSecrets())
                        .isPresent())
                .flatMap(edit -> visible.find(edit.path(), Content.CONFIG, true).stream())
                .collect(Collectors.toMap(
                        leaf -> leaf.instance().path(),
                        leaf -> JsonWriter.text(leaf.instance().schema(), leaf.node()),
                        (first, _) -> first));
    }
}
