package dev.trimtab.feature.services.rest;

import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.contract.services.ServiceChoicesDto;
import dev.trimtab.contract.services.ServiceChoicesRequestDto;
import dev.trimtab.contract.services.ServiceDto;
import dev.trimtab.contract.services.ServiceGivenValueDto;
import dev.trimtab.contract.services.ServiceInstanceDto;
import dev.trimtab.contract.services.ServiceInstanceTargetDto;
import dev.trimtab.contract.services.ServiceInstancesDto;
import dev.trimtab.contract.services.ServiceOfferDto;
import dev.trimtab.contract.services.ServicesDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.documents.DocumentException;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.status.InstanceStatus;
import dev.trimtab.feature.services.status.Status;
import dev.trimtab.feature.services.status.StatusTable;
import dev.trimtab.feature.services.status.StatusTracker;
import dev.trimtab.feature.services.template.Header;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Source;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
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
    private static final String HIDDEN =
            "Nothing is offered, because you may not read it on the targets of this service. Type the value, or ask an administrator for a role that reads these names there, such as those of a router's ports.";

    private VisibleServices visibleTo(Principal principal) {
        Catalog catalog = catalogs.in(kernel.targets());
        return new VisibleServices(
                catalog, catalogs.compile(catalog, kernel.models()::find), kernel.authorizer(), principal);
    }

    public ServicesDto list(Call<?> call) {
        VisibleServices visible = visibleTo(call.principal());
        return tracker.read(table -> new ServicesDto(visible.definitions()
                .map(definition -> service(definition, visible, table))
                .toList()));
    }

    private static ServiceDto service(Definition definition, VisibleServices visible, StatusTable table) {
        Optional<Template> template = visible.template(definition);
        Optional<Header> header = template.map(Template::header).or(() -> header(definition));
        List<String> allocated = template.stream()
                .flatMap(one ->
                        one.pools().stream().map(pool -> below(one, pool.leaf().node())))
                .distinct()
                .toList();
        List<String> picked = template.stream()
                .flatMap(one -> Source.of(one).keySet().stream().map(leaf -> below(one, leaf)))
                .toList();
        List<ServiceOfferDto> offers = new ArrayList<>();
        visible.offers(definition).forEach(offer -> {
            int instances = (int)
                    table.instances(offer).filter(visible.instancesOf(offer)).count();
            offers.add(new ServiceOfferDto(
                    offer.home().id().value(),
                    offer.home().enterprise(),
                    instances,
                    visible.allows(Action.WRITE, offer) || visible.allows(Action.PROPOSE, offer)));
        });
        return new ServiceDto(
                definition.name(),
                header.map(Header::title).orElse(""),
                header.map(Header::description).orElse(""),
                header.map(one -> one.model().name()).orElse(""),
                header.map(one -> one.model().version()).orElse(""),
                template.map(one -> one.instances().node().path().toString()).orElse(""),
                allocated,
                visible.problem(definition).orElse(null),
                offers,
                picked,
                List.copyOf(template.map(Template::labels).orElse(Set.of())));
    }

    /** The names from an instance to a node in it. */
    private static String below(Template template, SchemaNode node) {
        return node.path()
                .toString()
                .substring(template.instances().node().path().toString().length() + 1);
    }

    public ServiceChoicesDto choices(Call<ServiceChoicesRequestDto> call) {
        VisibleServices visible = visibleTo(call.principal());
        visible.require(call.param("name"), null);
        ServiceChoicesRequestDto request = call.body();
        Offer offer = visible.require(call.param("name"), request.target()).getFirst();
        Template template = visible.template(offer.definition()).orElseThrow();
        SchemaNode leaf = Schemas.below(template.instances(), request.leaf())
                .map(XSchema::node)
                .orElseThrow(() -> Json.malformed("an instance has no node '" + request.leaf() + "'"));
        var choices = new Choices(
                offer,
                kernel.targets(),
                visible,
                other -> request.givenOrEmpty().stream()
                        .filter(one -> !other.equals(leaf)
                                && Schemas.isWithin(other, template.instances().node())
                                && one.leaf().equals(below(template, other)))
                        .map(ServiceGivenValueDto::value)
                        .findFirst());
        Set<Source> sources = Source.of(template).get(leaf);
        List<String> values = choices.of(sources, request.textOr(""));
        return new ServiceChoicesDto(values, values.isEmpty() && choices.areHidden(sources) ? HIDDEN : null);
    }

    private static Optional<Header> header(Definition definition) {
        try {
            return Optional.of(Header.of(definition.template()));
        } catch (DocumentException _) {
            return Optional.empty(); // it is the service's problem
        }
    }

    public ServiceInstancesDto instances(Call<?> call) {
        Query query = call.query();
        int limit = (int) query.number("limit", 1, PAGE_MAX, PAGE);
        Optional<Path> path = Optional.ofNullable(query.text("path")).map(text -> Query.path("path", text));
        Position after = Position.parse(query.text("after"));
        VisibleServices visible = visibleTo(call.principal());
        List<Offer> offers = visible.require(call.param("name"), query.text("target"));
        List<String> statuses = query.words(
                "status", Stream.of(Status.values()).map(Status::word).toList());
        Optional<Set<TargetId>> selected =
                query.selector().map(selector -> Set.copyOf(kernel.reads().select(call.principal(), selector)));
        List<InstanceStatus> found = tracker.read(table -> offers.stream()
                .flatMap(offer -> path.map(one -> Stream.of(instance(offer, one)))
                        .orElseGet(() -> table.instances(offer))
                        .filter(after::isBefore)
                        .filter(visible.instancesOf(offer)))
                .flatMap(instance -> table.find(instance).stream())
                .filter(one -> statuses.contains(one.status().word()))
                .filter(one -> selected.map(some -> some.contains(one.instance().target())
                                || one.targets().keySet().stream().anyMatch(some::contains))
                        .orElse(true))
                .limit(limit + 1L)
                .toList());
        RenderInput last = found.size() > limit ? found.get(limit - 1).instance() : null;
        return new ServiceInstancesDto(
                found.stream().limit(limit).map(one -> dto(one, visible)).toList(),
                last == null ? null : last.target() + ":" + last.entry());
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

    private ServiceInstanceDto dto(InstanceStatus one, VisibleServices visible) {
        List<ServiceInstanceTargetDto> targets = new ArrayList<>();
        one.targets().forEach((target, share) -> {
            if (visible.sees(target)) {
                targets.add(new ServiceInstanceTargetDto(
                        target.value(), share.status().word(), share.values()));
            }
        });
        List<String> details = new StatusDetails(kernel, visible.principal(), one).all();
        return new ServiceInstanceDto(
                one.instance().target().value(),
                one.instance().entry(),
                one.mode(),
                one.status().word(),
                nullIfEmpty(one.status().message()),
                one.values(),
                targets,
                details.isEmpty() ? null : details);
    }
}
