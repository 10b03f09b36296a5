package dev.trimtab.api.rest.node;

import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The kinds of URLs that nodes of targets have. What can be done to a node is the same with each. */
public enum NodeUrls {
    /** {@code /{model}/{version}/{target}/...}, with a segment for each name and each key. */
    OF_MODEL {

        @Override
        public TargetId target(Context ctx) {
            return ModelRequest.target(segments(ctx).get(2));
        }

        @Override
        ResourcePath place(Context ctx, LoadedModel model) {
            return resolve(segments(ctx), model);
        }

        @Override
        public Optional<Path> action(Context ctx, LoadedModel model) {
            List<String> segments = segments(ctx);
            boolean isOwn = segments.size() > SEGMENTS_BEFORE_PATH && areOf(model.id(), segments);
            return isOwn
                    ? ResourcePath.action(model, segments.subList(SEGMENTS_BEFORE_PATH, segments.size()))
                    : Optional.empty();
        }

        @Override
        boolean isFor(Context ctx, ModelId model) {
            return areOf(model, segments(ctx));
        }

        @Override
        public String url(TargetSnapshot target, Path path) {
            ModelId model = target.model().id();
            String root = "/" + model.name() + "/" + model.pathVersion() + "/" + target.target();
            return Urls.of(root, target.model().root(), path);
        }
    },

    /** The URL of a node with one more segment, {@code /values}. */
    OF_VALUES {
        @Override
        public TargetId target(Context ctx) {
            return OF_MODEL.target(ctx);
        }

        @Override
        ResourcePath place(Context ctx, LoadedModel model) {
            List<String> segments = segments(ctx);
            return resolve(segments.subList(0, segments.size() - 1), model);
        }

        @Override
        boolean isFor(Context ctx, ModelId model) {
            return OF_MODEL.isFor(ctx, model);
        }

        @Override
        public String url(TargetSnapshot target, Path path) {
            return OF_MODEL.url(target, path);
        }
    },

    /** {@code /api/v1/targets/{target}/data?path=}, for clients that know no model. */
    OF_DATA {
        @Override
        public TargetId target(Context ctx) {
            return ModelRequest.target(ctx.pathParam("target"));
        }

        @Override
        ResourcePath place(Context ctx, LoadedModel model) {
            String path = ctx.queryParam("path");
            return ResourcePath.of(model, path == null ? Path.ROOT : Query.path("path", path));
        }

        @Override
        public String url(TargetSnapshot target, Path path) {
            return "/api/v1/targets/" + target.target() + "/data?path=" + Urls.encode(path.toString());
        }

        @Override
        Set<String> parameters() {
            return Set.of("path");
        }
    },

    /** {@code /api/v1/targets/{target}}, for the entry that the target has in the configuration of {@code system}. */
    OF_TARGETS {
        @Override
        public TargetId target(Context ctx) {
            return TargetId.SYSTEM;
        }

        @Override
        ResourcePath place(Context ctx, LoadedModel model) {
            String name = ctx.pathParamMap().get("target");
            return ResourcePath.of(
                    model, name == null ? TargetOperations.list() : TargetOperations.path(ModelRequest.target(name)));
        }

        @Override
        public String url(TargetSnapshot system, Path entry) {
            return "/api/v1/targets/" + entry.elements().getLast().keys().get("name");
        }
    };

    /** The attribute of a request whose URL has a text before {@code /{model}}. */
    public static final String PREFIX = "trimtab.prefix";

    private static final int SEGMENTS_BEFORE_PATH = 3;

    private static List<String> segments(Context ctx) {
        String prefix = ctx.attribute(PREFIX);
        return Urls.segments(ctx.req().getRequestURI().substring(prefix == null ? 0 : prefix.length()));
    }

    private static ResourcePath resolve(List<String> segments, LoadedModel model) {
        requireModel(model.id(), segments);
        return ResourcePath.of(model, segments.subList(SEGMENTS_BEFORE_PATH, segments.size()));
    }

    private static boolean areOf(ModelId model, List<String> segments) {
        return model.name().equals(segments.get(0)) && model.pathVersion().equals(segments.get(1));
    }

    private static void requireModel(ModelId model, List<String> segments) {
        if (!areOf(model, segments)) {
            throw new Failure.NotFound("target " + segments.get(2) + " has model " + model + ": its URLs begin with /"
                            + model.name() + "/" + model.pathVersion())
                    .asException();
        }
    }

    /** Query parameters that are part of the address. */
    Set<String> parameters() {
        return Set.of();
    }

    /** The request's query, which may have those parameters and the {@code known} ones. */
    @SafeVarargs
    public final Query query(Context ctx, Set<String>... known) {
        Set<String> all = new HashSet<>(parameters());
        for (Set<String> some : known) {
            all.addAll(some);
        }
        return Query.of(ctx, all);
    }

    /** The path of the action that the request names; empty if it names none. */
    public Optional<Path> action(Context ctx, LoadedModel model) {
        return Optional.empty();
    }

    /** Whether the URL is one of this version of a model. */
    boolean isFor(Context ctx, ModelId model) {
        return true;
    }

    /** The target that the request names; whether it exists is not looked at. */
    public abstract TargetId target(Context ctx);

    /**
     * The place that the request names.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound}, {@code UnknownNode} or {@code Malformed}
     */
    abstract ResourcePath place(Context ctx, LoadedModel model);

    public abstract String url(TargetSnapshot target, Path path);
}
