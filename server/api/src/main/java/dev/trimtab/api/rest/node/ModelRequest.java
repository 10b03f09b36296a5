package dev.trimtab.api.rest.node;

import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.apigen.Verb;
import dev.trimtab.changes.view.OtherVersions;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a request names, seen with the principal's eyes.
 *
 * @param isOtherVersion whether the URL is of another version than the target has; {@code visible} is then in the URL's version
 */
public record ModelRequest(
        TargetId target, VisibleTarget visible, ResourcePath place, NodeUrls urls, boolean isOtherVersion) {
    /**
     * Resolves the URL and checks that the resource knows the verb.
     *
     * @param configuration gives that of a target
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound}, {@code UnknownNode} or {@code Malformed}
     */
    public static ModelRequest of(
            Context ctx,
            NodeUrls urls,
            Verb verb,
            OtherVersions versions,
            Function<TargetId, VisibleTarget> configuration) {
        TargetId target = urls.target(ctx);
        return of(ctx, urls, verb, versions, target, configuration.apply(target));
    }

    /** The same for a target that the URL does not name. */
    public static ModelRequest of(
            Context ctx, NodeUrls urls, Verb verb, OtherVersions versions, TargetId target, VisibleTarget own) {
        Optional<VisibleTarget> other =
                urls.isFor(ctx, own.model().id()) ? Optional.empty() : versions.show(own, id -> urls.isFor(ctx, id));
        VisibleTarget visible = other.orElse(own);
        ResourcePath named = urls.place(ctx, visible.model());
        var place = new ResourcePath(visible.view().snapshot().canonical(named.path()), named.node(), named.kind());
        requireVerb(ctx, place, verb);
        return new ModelRequest(target, visible, place, urls, other.isPresent());
    }

    /** A name that no target can have is a target that does not exist. */
    public static TargetId target(String name) {
        try {
            return new TargetId(name);
        } catch (IllegalArgumentException e) {
            throw new Failure.NotFound(String.valueOf(e.getMessage())).asException();
        }
    }

    private static void requireVerb(Context ctx, ResourcePath place, Verb verb) {
        if (!place.verbs().contains(verb)) {
            ctx.header("Allow", place.allowed());
            String why = place.node().isKey()
                    ? " is a key, which never changes; create or delete its entry"
                    : place.node().config() ? " does not take " + verb : " is state, which can only be read";
            throw ProblemException.ofStatus(405, place.node().name() + why);
        }
    }

    public Path path() {
        return place.path();
    }

    /** The place in the target's trees. */
    public Instance instance() {
        return PathResolver.resolve(visible.model(), path());
    }

    /** URL of a node of this target, of the kind that the request has. */
    public String url(Path path) {
        return urls.url(visible.view().snapshot(), path);
    }

    /** The same request, for a target with the same configuration and other state. */
    public ModelRequest with(VisibleTarget other) {
        return new ModelRequest(target, other, place, urls, isOtherVersion);
    }
}
