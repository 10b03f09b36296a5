package dev.trimtab.feature.services.rest;

import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services as one principal may know them. */
record VisibleServices(Catalog catalog, Templates templates, Authorizer authorizer, Principal principal) {

    Stream<Definition> definitions() {
        return catalog.definitions().values().stream()
                .filter(definition ->
                        mayRead(definition) || offers(definition).findAny().isPresent());
    }

    private boolean mayRead(Definition definition) {
        return authorizer.decide(principal, Action.READ, TargetId.SYSTEM).allows(definition.entry());
    }

    Optional<Template> template(Definition definition) {
        return Optional.ofNullable(templates.compiled().get(definition.name()));
    }

    /** A fault quotes the template. */
    Optional<String> problem(Definition definition) {
        return Optional.ofNullable(templates.faults().get(definition.name()))
                .map(fault -> mayRead(definition) ? fault : "the template has a fault; an administrator sees why");
    }

    /** In the order of their targets. */
    Stream<Offer> offers(Definition definition) {
        return catalog.offers().values().stream()
                .filter(offer -> offer.definition().name().equals(definition.name()) && allows(Action.READ, offer));
    }

    /** The offers of a service that works; all of them if {@code target} is null. */
    List<Offer> require(String service, @Nullable String target) {
        Definition definition = definitions()
                .filter(one -> one.name().equals(service))
                .findAny()
                .orElseThrow(() -> new Failure.NotFound("service " + service + " does not exist").asException());
        problem(definition).ifPresent(problem -> {
            throw new Failure.FailedPrecondition("service " + service + " does not work: " + problem).asException();
        });
        List<Offer> offers = offers(definition)
                .filter(offer -> target == null || offer.home().id().value().equals(target))
                .toList();
        if (target != null && offers.isEmpty()) {
            throw new Failure.NotFound("service " + service + " is not offered on target " + target).asException();
        }
        return offers;
    }

    /** Whether the principal may do this with any instance. */
    boolean allows(Action action, Offer offer) {
        Path list = templates
                .of(offer)
                .map(template -> template.instances().node().path())
                .orElse(Path.ROOT);
        return authorizer.decide(principal, action, offer.home().id()).access(list) != PolicyDecision.Access.NONE;
    }

    /** Tests whether the principal may read an instance's mode and status. */
    Predicate<RenderInput> instancesOf(Offer offer) {
        PolicyDecision reader =
                authorizer.decide(principal, Action.READ, offer.home().id());
        return reader.allows(Path.ROOT)
                ? _ -> true
                : instance -> reader.allows(instance.path().child("service"));
    }

    boolean sees(TargetId target) {
        return authorizer.decide(principal, Action.READ, target).allowsAnything();
    }
}
