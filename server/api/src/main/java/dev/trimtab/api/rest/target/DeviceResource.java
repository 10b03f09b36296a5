package dev.trimtab.api.rest.target;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfFalse;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.targets.DeviceAuthorDto;
import dev.trimtab.contract.targets.DeviceDto;
import dev.trimtab.contract.targets.DeviceVersionDto;
import dev.trimtab.contract.targets.DeviceVersionsDto;
import dev.trimtab.contract.targets.SkippedNodeDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.util.List;

/** A device's whole configuration, and its versions: below {@code /api/v1/targets/{target}}. */
public record DeviceResource(DeviceViews views) {
    private static final int VERSIONS_MAX = 1000;
    private static final int SKIPPED_MAX = 200;

    public DeviceDto get(Call<?> call) {
        Query query = call.query();
        Instant at = query.optionalTime("at");
        boolean isRemoved = query.truth("removed", false);
        DeviceViews.View view = isRemoved
                ? views.removed(call.principal(), call.target(), at)
                : views.at(call.principal(), call.target(), at, query.truth("read", false));
        VisibleTarget visible = view.visible();
        Path path = visible.view().snapshot().canonical(query.pathOrRoot("path"));
        Instance place = visible.resolve(path);
        Match match =
                visible.find(path, Content.CONFIG, false).stream().findFirst().orElse(null);
        boolean isOutline = query.truth("outline", false);
        if (match == null && !path.isRoot() && !isOutline) {
            throw new Failure.NotFound(path
                            + (view.hasSkipped(path) && visible.visibility().visible(path)
                                    ? " was skipped when the device was read"
                                    : " does not exist"))
                    .asException();
        }
        ArchivedDevice archived = view.archived();
        var answer = new DeviceDto(
                        call.target().value(),
                        visible.model().id().name(),
                        visible.model().id().version())
                .withTime(archived == null ? null : archived.time())
                .withChecked(view.checked())
                .withProblem(nullIfEmpty(view.problem()))
                .withSkipped(archived == null ? null : nullIfEmpty(skipped(archived, visible, place.path())));
        if (isOutline) {
            VisibleTarget configured = isRemoved
                    ? new VisibleTarget(TargetView.of(Nodes.empty(visible.view().snapshot())), visible.visibility())
                    : views.kernel().reads().read(call.principal(), Action.READ, call.target());
            var outline = new DeviceOutline(visible, configured, at == null);
            return answer.withLines(match == null ? List.of() : outline.of(match))
                    .withCut(nullIfFalse(outline.isCut()));
        }
        var options = new JsonWriter.Options(false, false, Content.CONFIG, 0);
        return answer.withValue(match == null ? Json.object() : Json.read(visible.json(match, options)));
    }

    /** No rule has judged a node that the model lacks, so those are for readers of the whole target. */
    private static List<SkippedNodeDto> skipped(ArchivedDevice archived, VisibleTarget visible, Path place) {
        SchemaNode root = visible.model().root();
        return archived.skipped().stream()
                .filter(one -> !one.isHashed() && Nodes.overlap(one.path(), place))
                .filter(one -> visible.isWhole()
                        || (Nodes.isKnown(visible.model(), one.path())
                                && visible.visibility().visible(one.path())))
                .map(one ->
                        new SkippedNodeDto(SecretKeys.masked(root, one.path()).toString(), one.reason()))
                .distinct()
                .limit(SKIPPED_MAX)
                .toList();
    }

    public DeviceVersionsDto versions(Call<?> call) {
        Query query = call.query();
        var range = new ArchiveService.Range(query.time("since", Instant.MIN), query.time("until", Instant.MAX));
        long before = query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        int max = (int) query.number("limit", 1, VERSIONS_MAX, 50);
        boolean isRemoved = query.truth("removed", false);
        ArchiveService.Page page = isRemoved
                ? views.archive().removedVersions(call.principal(), call.target(), range, before, max)
                : views.archive().versions(call.principal(), call.target(), range, before, max);
        return new DeviceVersionsDto(each(page.versions(), DeviceResource::dto))
                .withNext(Dtos.nullIfZero(page.next()))
                .withProblem(views.backends()
                        .archiveStatus(call.target())
                        .filter(_ -> !isRemoved)
                        .map(status -> nullIfEmpty(status.problem()))
                        .orElse(null));
    }

    private static DeviceVersionDto dto(DeviceVersion version) {
        return new DeviceVersionDto(
                        version.time(),
                        version.revision().value(),
                        TransactionJson.edits(version.deviceEdits()),
                        TransactionJson.edits(version.ownEdits()),
                        each(
                                version.authors(),
                                one -> new DeviceAuthorDto(one.user()).withSource(nullIfEmpty(one.source()))))
                .withPrevious(version.previous())
                .withDoubted(nullIfFalse(version.isDoubted()))
                .withLogin(nullIfEmpty(version.login()))
                .withOtherAuthors(nullIfFalse(version.hasOtherAuthors()));
    }
}
