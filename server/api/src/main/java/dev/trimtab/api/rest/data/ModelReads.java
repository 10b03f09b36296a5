package dev.trimtab.api.rest.data;

import dev.trimtab.access.ownership.Owner;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.EntityTag;
import dev.trimtab.api.rest.http.Fingerprints;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.node.ResourcePath;
import dev.trimtab.api.rest.node.VisibleRemarks;
import dev.trimtab.apigen.Resource;
import dev.trimtab.apigen.Verb;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.queries.list.Fields;
import dev.trimtab.queries.list.ListQuery;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** GET and HEAD of the resources of models. */
public record ModelReads(
        Configurations configurations,
        ListPages pages,
        NodeUrls urls,
        Fingerprints fingerprints,
        Ownership ownership,
        Dialect dialect) {
    private static final Set<String> PARAMETERS =
            Set.of("depth", "content", "defaults", "fields", "ordered", "unmanaged", "device");

    public void get(Context ctx, Principal principal) {
        Query query = urls.query(ctx, Configurations.OF_ONE, PARAMETERS, ListPages.PARAMETERS);
        Media media = Media.accepted(ctx);
        ModelRequest stored = request(ctx, query, principal, UnaryOperator.identity());
        TargetSnapshot configuration = stored.visible().view().snapshot();
        boolean isOfDevice =
                query.truth("device", false) && configurations.devices().isDevice(configuration.target());
        Optional<TargetSnapshot> whole = isOfDevice && query.text("revision") == null && !stored.isOtherVersion()
                ? new DeviceOverlay(configurations.devices().kernel()).of(configuration)
                : Optional.empty();
        ModelRequest asked = whole.map(device -> request(
                        ctx,
                        query,
                        principal,
                        seen -> new VisibleTarget(seen.view().with(device), seen.visibility())))
                .orElse(stored);
        JsonWriter.Options options = NodeRead.options(query, media, !isOfDevice || whole.isPresent());
        NodeRead read = NodeRead.of(configurations.reads(), asked, options, shown(query, asked, options));
        ModelRequest request = read.request();
        read.fetched().warnings().forEach(warning -> ctx.res().addHeader("Trimtab-Warning", warning));
        Optional<Match> match = pages.page(ctx, query, request, match(ctx, query, read), options);
        VisibleTarget visible = fields(query, request);
        read.hiddenEntriesWarning().ifPresent(warning -> ctx.res().addHeader("Trimtab-Warning", warning));

        String tag = match.map(found ->
                        EntityTag.of(request.visible(), found.instance(), fingerprints, visible, found, options))
                .orElseGet(() -> EntityTag.ofTarget(visible, options));
        ctx.header("Vary", "Accept, Accept-Encoding, Authorization, Cookie, Origin")
                .header("Cache-Control", "private, no-cache");
        if (request.instance().schema().config()) {
            nameOwners(ctx, request.visible(), request.instance().path());
        }
        boolean isKnown = false;
        if (!Configurations.isDraft(query) && !isOfDevice) {
            if (TagList.of(ctx, TagList.IF_MATCH)
                    .filter(tags -> !tags.matches(tag))
                    .isPresent()) {
                throw TagList.failed(request.path() + " has no tag that If-Match names");
            }
            ctx.header("ETag", tag)
                    .header("Trimtab-Revision", Long.toString(visible.revision().value()));
            isKnown = TagList.of(ctx, TagList.IF_NONE_MATCH)
                    .filter(tags -> tags.matches(tag))
                    .isPresent();
        }
        if (isKnown) {
            ctx.status(304);
        } else {
            ctx.contentType(media.type());
            write(match, visible, options, ctx);
        }
    }

    /** The node. On request, the answer or the refusal says that the device has more there, or that an adapter refuses it. */
    private Optional<Match> match(Context ctx, Query query, NodeRead read) {
        Optional<String> more = query.truth("unmanaged", false)
                        && !read.request().isOtherVersion()
                ? configurations
                        .devices()
                        .unmanaged(read.request().visible(), read.request().path())
                : Optional.empty();
        more.ifPresent(warning -> ctx.res().addHeader("Trimtab-Warning", warning));
        if (query.truth("unmanaged", false) && !read.request().isOtherVersion()) {
            VisibleRemarks.refusals(
                            configurations.devices().backends(),
                            read.request().visible(),
                            read.request().path())
                    .forEach(warning -> ctx.res().addHeader("Trimtab-Warning", warning));
        }
        try {
            return read.match();
        } catch (FailureException e) {
            throw more.isPresent() && e.failure() instanceof Failure.NotFound
                    ? new Failure.NotFound(read.request().path() + " is not configured; " + more.get()).asException()
                    : e;
        }
    }

    private ModelRequest request(Context ctx, Query query, Principal principal, UnaryOperator<VisibleTarget> shown) {
        return ModelRequest.of(
                ctx,
                urls,
                Verb.GET,
                configurations.versions(),
                target -> shown.apply(configurations.one(query, principal, target)));
    }

    /** With {@code fields}, only those nodes of a configured entry need their state, and the leaves that choose the entries. */
    private static List<Path> shown(Query query, ModelRequest request, JsonWriter.Options options) {
        String fields = query.text("fields");
        Instance node = request.instance();
        Stream<Path> shown = fields == null || !node.schema().config() || options.content() != Content.ALL
                ? Stream.of(request.path())
                : Fields.parse(node, fields).below(request.path());
        Stream<Path> choosing = request.place().kind() == Resource.Kind.LIST
                ? ListQuery.leaves(node, query.text("filter"), query.text("sort"))
                : Stream.empty();
        return Stream.concat(shown, choosing).toList();
    }

    private static VisibleTarget fields(Query query, ModelRequest request) {
        String fields = query.text("fields");
        if (fields == null) {
            return request.visible();
        }
        Instance node = request.instance();
        return Fields.parse(node, fields).of(request.visible(), node);
    }

    /** Says what can be done to the resource, to OPTIONS and to methods that no resource of a model has. */
    public void options(Context ctx, Principal principal) {
        ResourcePath place = ModelRequest.of(
                        ctx,
                        urls,
                        Verb.GET,
                        configurations.versions(),
                        target -> configurations.present(principal, target))
                .place();
        ResourceRoutes.allow(ctx, place.allowed());
    }

    /** A target may be large, so its text is sent while it is made. */
    private void write(Optional<Match> match, VisibleTarget visible, JsonWriter.Options options, Context ctx) {
        if (match.isEmpty()) {
            ctx.result(NodeRead.NO_ENTRIES);
            return;
        }
        try {
            dialect.write(ctx, visible, match.get(), options);
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    /** While the model of a service is being loaded, the owners are not known. The values are. */
    private void nameOwners(Context ctx, VisibleTarget target, Path node) {
        try {
            ctx.header(
                    "Trimtab-Authority",
                    ownership.owners(target, node).stream().map(Owner::text).collect(Collectors.joining(", ")));
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Unavailable)) {
                throw e;
            }
        }
    }
}
