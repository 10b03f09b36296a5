package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.ModelChanges;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.RuleOrder;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services before and after a command. */
record CatalogChange(Catalog before, Templates templatesBefore, Catalog after, Templates templates) {

    /** The offers whose claims all have to go. */
    List<Offer> outdated() {
        return missingIn(after, before);
    }

    /** The offers that have to be rendered as a whole. */
    List<Offer> fresh() {
        return missingIn(before, after);
    }

    @SuppressWarnings("ReferenceEquality") // the usual command changes nothing, and must not compare all offers
    private List<Offer> missingIn(Catalog other, Catalog catalog) {
        return other == catalog
                ? List.of()
                : catalog.offers().values().stream()
                        .filter(offer -> !offer.equals(other.offers().get(offer.id()))
                                || templates.of(offer).isPresent()
                                        != templatesBefore.of(offer).isPresent())
                        .toList();
    }

    boolean changesRole(Definition definition) {
        Definition earlier = before.definitions().get(definition.name());
        return earlier == null || !earlier.role().equals(definition.role());
    }

    /** Refuses the faults that are new. */
    void requireValid() {
        List<Violation> violations = new ArrayList<>();
        templates.faults().forEach((service, fault) -> {
            if (!templatesBefore.faults().containsKey(service)
                    || !Objects.equals(
                            before.definitions().get(service),
                            after.definitions().get(service))) {
                violations.add(ofTemplate(service, fault));
            }
        });
        after.definitions().forEach((service, definition) -> {
            Definition earlier = before.definitions().get(service);
            if (definition.next() != null
                    && earlier != null
                    && earlier.next() != null
                    && !earlier.template().equals(definition.template())) {
                violations.add(ofTemplate(
                        service,
                        "some targets have another version of it; end that rollout, or delete "
                                + definition.entry().child("next")));
            }
        });
        List<RuleOrder.Name> cycle = templates.order().cycle();
        if (!cycle.isEmpty() && !cycle.equals(templatesBefore.order().cycle())) {
            RuleOrder.Name first = cycle.getFirst();
            violations.add(ofTemplate(
                    first.service(),
                    "line " + first.line() + ": rules feed each other in a circle: "
                            + Stream.concat(cycle.stream().skip(1), Stream.of(first))
                                    .map(next -> " reads the output of " + next)
                                    .collect(Collectors.joining(", which", first.toString(), ""))));
        }
        if (!violations.isEmpty()) {
            throw new Failure.Invalid(TargetId.SYSTEM, violations).asException();
        }
    }

    /** Refuses marks with which a template would not compile. The templates were compiled with the present ones. */
    void requireSecretsKept(ModelChanges models) {
        if (!models.changesMarks()) {
            return;
        }
        List<Violation> violations = new ArrayList<>();
        templates
                .compiled()
                .forEach((service, template) -> Stream.concat(
                                Stream.of(template),
                                Stream.ofNullable(template.next()).map(Template.Next::template))
                        .flatMap(version -> version.declared().flows().stream())
                        .filter(flow -> flow.leaks(models::isSecret))
                        .map(flow -> "line " + flow.line() + ": with these marks, service " + service
                                + " would show the secret " + flow.source().path()
                                + (flow.leaf() == null
                                        ? ""
                                        : " in " + flow.leaf().path()) + "; change its template first")
                        .distinct()
                        .forEach(message -> violations.add(ofTemplate(service, message))));
        if (!violations.isEmpty()) {
            throw new Failure.Invalid(TargetId.SYSTEM, violations).asException();
        }
    }

    /** Refuses an offer that begins to lack a label which its template reads. What brings an earlier state back is not checked. */
    void requireLabels(Command command) {
        if (command.is(Trait.UNDO) || command.is(Trait.AUTOMATIC) || command.is(Trait.RESTORES_SERVER)) {
            return;
        }
        List<Violation> violations = new ArrayList<>();
        for (Offer offer : fresh()) {
            Offer earlier = before.offers().get(offer.id());
            Set<String> known = earlier == null ? Set.of() : missingLabels(earlier, templatesBefore);
            for (String label : Sets.difference(missingLabels(offer, templates), known)) {
                violations.add(new Violation(
                        TargetCatalog.entry(offer.home().id()),
                        Refusals.RULE,
                        null,
                        "service " + offer.definition().name() + " needs the label '" + label + "' on target "
                                + offer.home().id(),
                        null));
            }
        }
        if (!violations.isEmpty()) {
            throw new Failure.Invalid(TargetId.SYSTEM, violations).asException();
        }
    }

    private static Set<String> missingLabels(Offer offer, Templates compiled) {
        return Sets.difference(
                compiled.of(offer).map(Template::labels).orElse(Set.of()),
                offer.home().labels().keySet());
    }

    private Violation ofTemplate(String service, String message) {
        Path path = requireNonNull(after.definitions().get(service)).entry().child("template");
        return new Violation(path, Refusals.RULE, null, message, null);
    }

    /** An offer ends only when its instances are gone, so that nothing is deleted that no user removed. */
    void requireNoInstancesLeft(Workspace workspace) {
        var inputs = new Inputs(workspace::afterOperations);
        for (Offer offer : outdated()) {
            Template template = templatesBefore.of(offer).orElse(null);
            if (template != null && !goesOn(offer, template)) {
                inputs.entries(offer.home().id(), template.instances(), Prefix.ALL).stream()
                        .findFirst()
                        .ifPresent(entry -> {
                            throw new RenderException(
                                    new InstanceScope(offer, template, inputs, entry).name(),
                                    "would be left without its service "
                                            + offer.definition().name() + " or its target;"
                                            + " delete the instances first, and detach them before that to keep their values");
                        });
            }
        }
    }

    private boolean goesOn(Offer offer, Template earlier) {
        return after.offers().containsKey(offer.id())
                && templates
                        .of(offer)
                        .filter(next -> next.instances().equals(earlier.instances())
                                || !next.header()
                                        .model()
                                        .equals(earlier.header().model()))
                        .isPresent();
    }
}
