package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.raw;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.EntityTag;
import dev.trimtab.api.rest.http.Fingerprints;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.common.ApiPlaceDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes changes under the conditions of {@code If-Match} and {@code If-None-Match}. They are looked at when the change is committed, so that
 * of two who edit the same object the second learns of the first. Source: RFC 9110, section 13.
 */
public final class Conditions {
    private static final JsonWriter.Options ANSWERED =
            new JsonWriter.Options(false, true, Content.ALL, 0).withAnnotations();
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(false, false, Content.CONFIG, 0);

    private final Configurations configurations;
    private final PastService past;
    private final Fingerprints fingerprints;
    private final ChangeService changes;

    public Conditions(
            Configurations configurations, PastService past, Fingerprints fingerprints, ChangeService changes) {
        this.configurations = configurations;
        this.past = past;
        this.fingerprints = fingerprints;
        this.changes = changes;
    }

    Answer commit(Context ctx, Principal principal, ModelRequest request, List<Operation> operations, Options options) {
        Optional<TagList> match = TagList.of(ctx, TagList.IF_MATCH);
        List<Operation> conditional = new ArrayList<>();
        match.flatMap(tags -> ifMatch(request, tags)).ifPresent(conditional::add);
        TagList.of(ctx, TagList.IF_NONE_MATCH)
                .filter(tags -> !tags.isAny() || !(operations.getLast() instanceof Operation.Create))
                .ifPresent(tags -> conditional.add(ifNoneMatch(request, tags)));
        conditional.addAll(operations);
        Map<TargetId, Revision> expected = match.flatMap(tags -> revision(request, tags))
                .map(revision -> Map.of(request.target(), revision))
                .orElse(Map.of());
        What what;
        if (request.isOtherVersion()) {
            what = new What.InVersions(
                    conditional,
                    expected,
                    Map.of(request.target(), request.visible().model().id()));
        } else if (ctx.method().equals(HandlerType.DELETE)
                && match.isEmpty()
                && conditional.size() == 1
                && !request.path().isRoot()) {
            // The rest of a partly imported entry is imported first. A tag would be about the configuration without it.
            what = new What.Operations(conditional, expected, Map.of(), _ -> false);
        } else {
            what = new What.Operations(conditional, expected);
        }
        try {
            return changes.make(new Change(principal, what, options));
        } catch (FailureException e) {
            throw match.map(tags -> refusal(principal, request, tags, e)).orElse(e);
        }
    }

    /** The revision that {@code If-Match} expects of the target; empty where the object's tag decides. */
    private static Optional<Revision> revision(ModelRequest request, TagList tags) {
        List<Revision> revisions = tags.revisions();
        Revision present = request.visible().revision();
        if (revisions.contains(present)) {
            return Optional.of(present);
        }
        return tags.objects().isEmpty() ? revisions.stream().max(Comparator.naturalOrder()) : Optional.empty();
    }

    private Optional<Operation> ifMatch(ModelRequest request, TagList tags) {
        if (tags.isAny()) {
            return Optional.of(new Operation.Require(request.target(), request.path()));
        }
        List<Long> seen = tags.objects();
        boolean byRevision = revision(request, tags).isPresent();
        if (seen.isEmpty() && !byRevision) {
            throw TagList.failed("If-Match has no strong entity tag of this server");
        }
        if (seen.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(require(request, id(seen), (at, node, annotations) -> {
            if (byRevision || isAmong(fingerprints.of(request.visible(), at, node, annotations), seen)) {
                return Optional.empty();
            }
            var place = new Failure.FailedPrecondition.Place(request.target(), at.path());
            return Optional.of(
                    new Failure.FailedPrecondition(at.path() + " has changed since it was read", List.of(place)));
        }));
    }

    private Operation ifNoneMatch(ModelRequest request, TagList tags) {
        List<Long> unwanted = tags.objects();
        boolean byRevision = tags.revisions().contains(request.visible().revision());
        return require(request, ~id(unwanted), (at, node, annotations) -> {
            boolean matches = tags.isAny()
                    ? node != null
                    : byRevision || isAmong(fingerprints.of(request.visible(), at, node, annotations), unwanted);
            String reason = at.path() + (tags.isAny() ? " exists already" : " has a tag that If-None-Match names");
            return matches ? Optional.of(new Failure.FailedPrecondition(reason)) : Optional.empty();
        });
    }

    private static Operation require(ModelRequest request, long id, Operation.Check check) {
        return new Operation.Require(request.target(), request.path(), new Operation.Condition(id, check));
    }

    /** That of a single tag is the tag. */
    private static long id(List<Long> tags) {
        return tags.stream().mapToLong(Long::longValue).reduce(0, (id, tag) -> 31 * id + tag);
    }

    private static boolean isAmong(OptionalLong fingerprint, List<Long> tags) {
        return fingerprint.isPresent() && tags.contains(fingerprint.getAsLong());
    }

    private RuntimeException refusal(
            Principal principal, ModelRequest request, TagList match, FailureException thrown) {
        if (match.isAny() && thrown.failure() instanceof Failure.NotFound missing) {
            return TagList.failed(missing.message());
        }
        return thrown.failure() instanceof Failure.FailedPrecondition failed
                        && !failed.conflicts().isEmpty()
                ? overtaken(principal, request, match.objects(), failed)
                : thrown;
    }

    /** Tells what the client has seen, if that is not long ago, and what is there now. */
    private ProblemException overtaken(
            Principal principal, ModelRequest request, List<Long> seen, Failure.FailedPrecondition failure) {
        if (request.isOtherVersion()) {
            return TagList.failed(failure.message());
        }
        VisibleTarget present = configurations.present(principal, request.target());
        Instance place = PathResolver.resolve(present.model(), request.path());
        List<ApiPlaceDto> conflicts = new ArrayList<>(Problem.places(failure.conflicts()));
        JsonNode before = past.seen(present, place, earlier -> isAmong(fingerprints.of(earlier, place), seen))
                .map(earlier -> value(earlier, place))
                .orElse(null);
        conflicts.set(0, conflicts.getFirst().withBefore(before).withNow(value(present, place)));
        Problem problem = Problems.of(failure).as(412, "precondition-failed").with("conflicts", conflicts);
        tag(present, place.path()).ifPresent(tag -> problem.with("etag", tag));
        return new ProblemException(problem);
    }

    private static @Nullable JsonNode value(VisibleTarget target, Instance place) {
        return target.find(place.path(), Content.CONFIG, false).stream()
                .findFirst()
                .map(match -> raw(new String(target.json(match, CONFIGURED), StandardCharsets.UTF_8)))
                .orElse(null);
    }

    /** The tag of a node as a change has left it, whatever has changed since; empty if it is gone, or the principal may not read it. */
    Optional<String> tag(Principal principal, TargetId target, TargetChange change, Path path) {
        try {
            return tag(past.before(configurations.present(principal, target), change.revision()), path);
        } catch (FailureException _) {
            return Optional.empty(); // the change is made, and the client can do without
        }
    }

    private Optional<String> tag(VisibleTarget target, Path path) {
        Optional<Match> match = target.find(path, Content.ALL, true).stream().findFirst();
        return match.map(found -> EntityTag.of(target, found.instance(), fingerprints, target, found, ANSWERED));
    }
}
