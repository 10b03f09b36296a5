package dev.trimtab.api.gnmi;

import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.ModelData;
import dev.trimtab.proto.gnmi.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the RPCs read alike in their requests. */
final class Requests {
    /** Most paths in one request that reads. */
    static final int PATHS_MAX = 1000;

    private final @Nullable TargetId otherwise;
    private final Models models;

    /** @param otherwise the target of requests that name none; null where they are refused */
    Requests(@Nullable TargetId otherwise, Models models) {
        this.otherwise = otherwise;
        this.models = models;
    }

    /** Reads the paths below a request's prefix. */
    RequestPaths paths(Path prefix) {
        return new RequestPaths(
                prefix,
                name -> models.all().stream()
                        .flatMap(served -> served.outline().modules().stream())
                        .anyMatch(module -> module.name().equals(name)));
    }

    /** As {@link #target}, for a request that needs none. */
    Optional<RequestTarget> targetIfAny(String name) {
        return name.isEmpty() && otherwise == null ? Optional.empty() : Optional.of(target(name));
    }

    /**
     * The one target that a request is for.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} where it names none or all of them, and {@code
     *     NotFound} for a name that no target can have
     */
    RequestTarget target(String name) {
        if (name.isEmpty()) {
            if (otherwise == null) {
                throw Extensions.malformed(
                        "missing target: name one in the prefix, or give the server the setting gnmi-target for requests without one");
            }
            return new RequestTarget(otherwise, true);
        }
        if (isAllTargets(name)) {
            throw Extensions.malformed("target '*' is for Subscribe; name one target");
        }
        try {
            return new RequestTarget(new TargetId(name), false);
        } catch (IllegalArgumentException _) {
            throw new Failure.NotFound("target " + name + " does not exist").asException();
        }
    }

    static boolean isAllTargets(String name) {
        return name.equals(PathElement.ANY);
    }

    /** Each path costs a look at the configuration, and one of a stream at each change; a request of a few bytes a path would have millions. */
    static void checkCount(int paths) {
        if (paths > PATHS_MAX) {
            throw Extensions.malformed("the request has " + paths + " paths; at most " + PATHS_MAX + " are allowed");
        }
    }

    /** An answer restricted to some models would have to leave values out; it is refused rather than left unrestricted. */
    static void checkModels(List<ModelData> models) {
        if (!models.isEmpty()) {
            throw new Failure.Unsupported("use_models is not supported").asException();
        }
    }
}
