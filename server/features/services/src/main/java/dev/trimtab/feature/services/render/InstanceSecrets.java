package dev.trimtab.feature.services.render;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.SecretFlows;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.ChangedPaths;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells an erasure which secrets services would write again, and where they copy secrets. Thread-safe. */
public record InstanceSecrets(CatalogReader catalogs, Targets targets, Models models, Authorizer authorizer)
        implements OwnerSource {
    /** Suspended and detached instances count too: one leaf makes them active. */
    @Override
    public void requireNoSecrets(Principal principal, TargetSnapshot target, Set<Path> places) {
        var inputs = new Inputs(wanted -> targets.find(wanted)
                .map(TargetView::snapshot)
                .map(one -> new Renderer.Configuration(one.served(), one.root())));
        offers(target.target())
                .forEach((offer, template) -> template.rules().stream()
                        .flatMap(rule -> inputs.entries(offer.home().id(), rule.anchor(), Prefix.ALL).stream()
                                .map(anchor -> new RuleRun(offer, template, rule, inputs, anchor)))
                        .flatMap(run -> run.claimsIfActive().get(target.target()).stream())
                        .filter(claim -> isSecretAt(claim.node().path(), places, target.model()))
                        .findFirst()
                        .ifPresent(claim -> {
                            var refusals = new Refusals(new Command(principal, List.of()), authorizer);
                            throw new Failure.FailedPrecondition(
                                            claim.by().instance().describe(principal, authorizer) + " would write "
                                                    + refusals.place(
                                                            target.target(),
                                                            claim.node().path())
                                                    + " again; take the secret out of the instance, or delete the instance, then erase again")
                                    .asException();
                        }));
    }

    private static boolean isSecretAt(Path node, Set<Path> places, LoadedModel model) {
        return ChangedPaths.isWithin(node, places)
                && model.root()
                        .descendant(node)
                        .filter(schema -> schema.isSecret() && schema.children().isEmpty())
                        .isPresent();
    }

    @Override
    public SecretFlows secretFlows(TargetId target) {
        var flows = new SecretFlows();
        offers(target).forEach((offer, template) -> {
            if (template.rules().stream()
                    .flatMap(rule -> rule.reads().stream())
                    .anyMatch(read -> read.node().isSecret())) {
                flows.inputs().add(offer.home().id());
                flows.outputs().addAll(offer.reachable().keySet());
            }
        });
        return flows;
    }

    private Map<Offer, Template> offers(TargetId target) {
        Catalog catalog = catalogs.in(targets);
        Templates templates = catalogs.compile(catalog, models::find);
        Map<Offer, Template> offers = new LinkedHashMap<>();
        catalog.byTarget()
                .get(target)
                .forEach(offer -> templates.of(offer).ifPresent(template -> offers.put(offer, template)));
        return offers;
    }
}
