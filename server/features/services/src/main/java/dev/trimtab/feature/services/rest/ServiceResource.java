package dev.trimtab.feature.services.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.render.RenderInput;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.document.DocumentException;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.status.InstanceStatus;
import dev.trimtab.feature.services.status.StatusTable;
import dev.trimtab.feature.services.status.StatusTracker;
import dev.trimtab.feature.services.template.Header;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import io.javalin.http.Context;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services that a caller may use or read, and the status of their instances. */
public record ServiceResource(Kernel kernel, CatalogReader catalogs, StatusTracker tracker) {
    private static final int PAGE = 100;
    private static final int PAGE_MAX = 1000;

    public void addTo(RestApi api) {
        api.routes().get("/api/v1/services", api.session().known(this::list));
        api.routes().get("/api/v1/services/{name}/instances", api.session().known(this::instances));
    }

    private VisibleServices visibleTo(Principal principal) {
        Catalog catalog = catalogs.in(kernel.targets());
        return new VisibleServices(
                catalog, catalogs.compile(catalog, kernel.models()::find), kernel.authorizer(), principal);
    }

    private void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        VisibleServices visible = visibleTo(principal);
        ObjectNode body = Json.object();
        body.putArray("services")
                .addAll(tracker.<List<ObjectNode>>read(table -> visible.definitions()
                        .map(definition -> service(definition, visible, table))
                        .toList()));
        SessionResource.answer(ctx, body);
    }

    private static ObjectNode service(Definition definition, VisibleServices visible, StatusTable table) {
        Optional<Template> template = visible.template(definition);
        Optional<Header> header = template.map(Template::header).or(() -> header(definition));
        ObjectNode json = Json.object()
                .put("name", definition.name())
                .put("title", header.map(Header::title).orElse(""))
                .put("description", header.map(Header::description).orElse(""))
                .put("model", header.map(one -> one.model().name()).orElse(""))
                .put("version", header.map(one -> one.model().version()).orElse(""))
                .put(
                        "list",
                        template.map(one -> one.instances().node().path().toString())
                                .orElse(""));
        int below = json.path("list").asText().length() + 1;
        template.stream()
                .flatMap(one -> one.pools().stream())
                .map(pool -> pool.leaf().node().path().toString().substring(below))
                .forEach(json.putArray("allocated")::add);
        visible.problem(definition).ifPresent(problem -> json.put("problem", problem));
        ArrayNode offers = json.putArray("offers");
        visible.offers(definition)
                .forEach(offer -> offers.addObject()
                        .put("target", offer.home().id().value())
                        .put("enterprise", offer.home().enterprise())
                        .put(
                                "instances",
                                table.instances(offer)
                                        .filter(visible.instancesOf(offer))
                                        .count())
                        .put("mayWrite", visible.allows(Action.WRITE, offer)));
        return json;
    }

    private static Optional<Header> header(Definition definition) {
        try {
            return Optional.of(Header.of(definition.template()));
        } catch (DocumentException _) {
            return Optional.empty(); // it is the service's problem
        }
    }

    private void instances(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("target", "path", "limit", "after"));
        int limit = (int) query.number("limit", 1, PAGE_MAX, PAGE);
        Optional<Path> path = Optional.ofNullable(query.text("path")).map(text -> Query.path("path", text));
        Position after = Position.parse(query.text("after"));
        VisibleServices visible = visibleTo(principal);
        List<Offer> offers = visible.require(ctx.pathParam("name"), query.text("target"));
        List<InstanceStatus> found = tracker.read(table -> offers.stream()
                .flatMap(offer -> path.map(one -> Stream.of(instance(offer, one)))
                        .orElseGet(() -> table.instances(offer))
                        .filter(after::isBefore)
                        .filter(visible.instancesOf(offer)))
                .flatMap(instance -> table.find(instance).stream())
                .limit(limit + 1L)
                .toList());
        ObjectNode body = Json.object();
        body.putArray("instances")
                .addAll(found.stream()
                        .limit(limit)
                        .map(one -> json(one, visible))
                        .toList());
        if (found.size() > limit) {
            RenderInput last = found.get(limit - 1).instance();
            body.put("next", last.target() + ":" + last.entry());
        }
        SessionResource.answer(ctx, body);
    }

    /** The last instance of the page before. */
    private record Position(String target, String entry) {
        static Position parse(@Nullable String text) {
            String[] parts = Objects.requireNonNullElse(text, ":").split(":", 2);
            if (parts.length < 2) {
                throw Json.malformed("query parameter 'after' is not the 'next' of a page");
            }
            return new Position(parts[0], parts[1]);
        }

        boolean isBefore(RenderInput instance) {
            int order = target.compareTo(instance.target().value());
            return order < 0 || (order == 0 && entry.compareTo(instance.entry()) < 0);
        }
    }

    private RenderInput instance(Offer offer, Path path) {
        TargetSnapshot home = kernel.targets().require(offer.home().id()).snapshot();
        return new RenderInput(
                offer.definition().name(),
                home.target(),
                PathResolver.canonical(home.model(), home.canonical(path)).toString());
    }

    private static ObjectNode json(InstanceStatus one, VisibleServices visible) {
        ObjectNode json = Json.object()
                .put("target", one.instance().target().value())
                .put("path", one.instance().entry())
                .put("mode", one.mode())
                .put("status", one.status().word());
        if (!one.status().message().isEmpty()) {
            json.put("message", one.status().message());
        }
        ArrayNode targets = json.put("values", one.values()).putArray("targets");
        one.targets().forEach((target, share) -> {
            if (visible.sees(target)) {
                targets.addObject()
                        .put("target", target.value())
                        .put("status", share.status().word())
                        .put("values", share.values());
            }
        });
        return json;
    }
}
