package dev.trimtab.southbound.observe;

import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a user is told about an import. Each text is empty if there is nothing to say. */
public record ImportRemarks(ImportPlan plan, VisibleTarget target) {
    private static final int REASONS_MAX = 20;

    /** All that the import deletes from the configuration. */
    public List<Path> deleted() {
        return Stream.of(plan.deleted(), plan.released())
                .flatMap(nodes -> visible(nodes).stream())
                .toList();
    }

    /** What is skipped and deleted, and why. */
    public String summary() {
        Set<Path> attributed = plan.taken().attributed();
        long unfit = plan.taken().foreign().stream()
                .filter(one -> !attributed.contains(one.path()))
                .count();
        return Stream.of(
                        unfit == 0 ? "" : "nodes that do not fit the model stay on the backend: " + unfit + reasons(),
                        attributed.isEmpty()
                                ? ""
                                : "nodes that are deactivated or have another attribute stay on the backend: "
                                        + attributed.size(),
                        listed("no longer managed for that reason: ", visible(plan.released())),
                        listed(
                                "deleted from the configuration, since the backend does not have it: ",
                                visible(plan.deleted())),
                        emptyPaths())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** What an adapter says of the objects that it leaves out. Like the preview, it is only for those who may read everything. */
    private String reasons() {
        List<Violation> all = plan.taken().foreign();
        if (plan.taken().basis() == null || !target.isWhole()) {
            return "";
        }
        return all.stream()
                .limit(REASONS_MAX)
                .map(one -> SecretKeys.masked(target.model().root(), one.path()) + ": "
                        + SecretKeys.masked(target.model().root(), one.message()))
                .collect(Collectors.joining(
                        " | ", " (", all.size() > REASONS_MAX ? " | the preview of the import has the others)" : ")"));
    }

    public String emptyPaths() {
        return target.isWhole() ? listed("the backend has nothing to import at ", plan.empty()) : "";
    }

    /** Refuses paths of which none names anything, as with a mistyped key. */
    public void requireMatch() {
        if (!emptyPaths().isEmpty()
                && plan.operations().stream().allMatch(Operation.Delete.class::isInstance)
                && plan.taken().foreign().isEmpty()
                && deleted().isEmpty()) {
            throw new Failure.FailedPrecondition(emptyPaths()).asException();
        }
    }

    /** The violations in a dry run's notices that come from the choice of paths. */
    public String dueToPaths(Notices tried) {
        List<Path> places = plan
                .dueToPaths(tried.brokenAt(target.view().snapshot().target()))
                .stream()
                .map(Violation::path)
                .distinct()
                .toList();
        return places.isEmpty() || !target.isWhole()
                ? ""
                : "the device does not have the violations at " + StateReport.listed(places)
                        + ": they come from importing only some paths. Import what those nodes depend on, or the whole device";
    }

    private List<Path> visible(List<Match> nodes) {
        return nodes.stream()
                .map(node -> node.instance().path())
                .filter(target.visibility()::visible)
                .toList();
    }

    private static String listed(String start, List<Path> paths) {
        return paths.isEmpty() ? "" : start + StateReport.listed(paths);
    }
}
