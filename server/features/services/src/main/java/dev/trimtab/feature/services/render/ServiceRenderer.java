package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.ClaimState;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.TargetDraft;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Source;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Renders the services that {@code /system/services} defines. Thread-safe. */
public final class ServiceRenderer implements Renderer {
    private final CatalogReader catalogs;
    private final Models models;
    private final Authorizer authorizer;
    private final MarkRecords records;
    private final ConfigStore store;

    public ServiceRenderer(CatalogReader catalogs, Models models, Authorizer authorizer, ConfigStore store) {
        this.catalogs = catalogs;
        this.models = models;
        this.authorizer = authorizer;
        this.records = new MarkRecords(store);
        this.store = store;
    }

    @Override
    public boolean concerns(@Nullable NormalizedNode system, TargetId target) {
        return catalogs.in(system).byTarget().containsKey(target);
    }

    @Override
    public Set<SchemaNode> allocatedLeaves(NormalizedNode system, TargetId target) {
        return catalogs.allocatedLeaves(catalogs.in(system), target, models::findLoaded)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<SchemaNode> targetNames(NormalizedNode system, String service, Set<String> rules) {
        Supplier<FailureException> refusal = () -> new Failure.FailedPrecondition(
                        "the service " + service
                                + " cannot move to another target, because its template does not take the target's name from a leaf of the instance")
                .asException();
        Templates all = catalogs.compile(catalogs.in(system), models::findLoaded);
        Template template = Optional.ofNullable(all.compiled().get(service)).orElseThrow(refusal);
        return template.rules().stream()
                .filter(rule -> rules.contains(rule.name()))
                .flatMap(rule -> Optional.ofNullable(rule.target().name())
                        .or(() -> Optional.ofNullable(rule.target().selector().name()))
                        .stream())
                .map(name -> Source.leafOf(name)
                        .filter(leaf ->
                                Schemas.isWithin(leaf, template.instances().node()))
                        .orElseThrow(refusal))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean isSame(@Nullable NormalizedNode system, @Nullable NormalizedNode other) {
        return catalogs.in(system).offers().equals(catalogs.in(other).offers());
    }

    @Override
    public Map<TargetId, ClaimChanges> render(Workspace workspace) {
        Catalog before =
                catalogs.in(workspace.before(TargetId.SYSTEM).orElseThrow().root());
        if (TargetChange.isRedeploy(workspace.command().provenance().undone())) {
            return new RedeployUndo(workspace, records)
                    .changes(claims(
                            workspace.after(),
                            target -> workspace.isDrafted(target) || records.mayHaveLeftovers(target)));
        }
        Catalog after = before;
        SetMultimap<TargetId, NodeKey> redeployed = ImmutableSetMultimap.of();
        if (workspace.isDrafted(TargetId.SYSTEM)) {
            TargetDraft system = workspace.draft(TargetId.SYSTEM);
            if (!system.violations().isEmpty()) {
                return Map.of(); // only a preview gets here
            }
            after = catalogs.in(system.after().root());
            redeployed = redeployed(workspace, after);
            requireOneVersion(workspace, after, redeployed);
            if (!before.definitions().equals(after.definitions()) || !redeployed.isEmpty()) {
                requireAdministrator(workspace.command());
            } else if (before.offers().equals(after.offers())
                    && workspace.models().removed().isEmpty()
                    && !workspace.models().changesMarks()
                    && workspace.drafted().stream().noneMatch(after.byTarget()::containsKey)) {
                return Map.of();
            }
        }
        var change = new CatalogChange(
                before,
                catalogs.compile(before, models::find),
                after,
                catalogs.compile(after, workspace.models()::find));
        change.requireValid();
        change.requireSecretsKept(workspace.models());
        change.requireLabels(workspace.command());
        return new Rendering(workspace, change, authorizer, store).run(records, redeployed);
    }

    /** Writing a definition, even as it is, redeploys the service: these outdated nodes get their values. */
    private static SetMultimap<TargetId, NodeKey> redeployed(Workspace workspace, Catalog catalog) {
        List<Path> named = workspace.draft(TargetId.SYSTEM).namedPaths();
        Set<String> services = Set.copyOf(Maps.filterValues(
                        catalog.definitions(), definition -> named.stream().anyMatch(definition.entry()::contains))
                .keySet());
        SetMultimap<TargetId, NodeKey> nodes = HashMultimap.create();
        catalog.offers().values().stream()
                .filter(offer -> services.contains(offer.definition().name()))
                .flatMap(offer -> offer.reachable().keySet().stream())
                .distinct()
                .forEach(target -> {
                    Claims claims = ClaimIndex.before(workspace, target);
                    nodes.putAll(
                            target,
                            Sets.filter(
                                    claims.outdated(),
                                    node -> services.contains(requireNonNull(claims.winner(node))
                                            .by()
                                            .instance()
                                            .service())));
                });
        return nodes;
    }

    /** A redeploy reaches all targets at once. */
    private static void requireOneVersion(
            Workspace workspace, Catalog catalog, SetMultimap<TargetId, NodeKey> redeployed) {
        redeployed.forEach((target, node) -> {
            String service = requireNonNull(ClaimIndex.before(workspace, target).winner(node))
                    .by()
                    .instance()
                    .service();
            if (requireNonNull(catalog.definitions().get(service)).next() != null) {
                throw new Failure.FailedPrecondition("service " + service
                                + " has outdated values; redeploy it before a new version goes out in waves")
                        .asException();
            }
        });
    }

    /** A definition names a role, so whoever writes it has that role. */
    private void requireAdministrator(Command command) {
        if (command.mustPass(Check.RIGHTS)
                && !authorizer
                        .decide(command.principal(), Action.ADMIN, TargetId.SYSTEM)
                        .isEverything()) {
            throw new Failure.Denied("only administrators define services").asException();
        }
    }

    @Override
    public Map<TargetId, RenderState> renderAll(Function<TargetId, Optional<Configuration>> committed) {
        return Map.copyOf(Maps.transformValues(
                claims(committed, records::mayHaveLeftovers), claims -> new ClaimState(claims, null)));
    }

    private Map<TargetId, Claims> claims(
            Function<TargetId, Optional<Configuration>> configurations, Predicate<TargetId> mayHaveLeftovers) {
        Catalog catalog =
                catalogs.in(configurations.apply(TargetId.SYSTEM).orElseThrow().root());
        Templates templates = catalogs.compile(catalog, models::find);
        var inputs = new Inputs(configurations);
        Map<TargetId, Claims> all = new HashMap<>();
        BiConsumer<TargetId, Claim> add = (target, claim) ->
                all.put(target, all.getOrDefault(target, Claims.NONE).with(claim));
        ListMultimap<TargetId, Claim> leftovers = ArrayListMultimap.create();
        for (Offer offer : catalog.offers().values()) {
            templates
                    .of(offer)
                    .ifPresent(template -> forEachRun(offer, template, inputs, run -> {
                        run.claimsIfAny().forEach(add);
                        leftovers.putAll(run.leftovers());
                    }));
        }
        for (TargetId target : Sets.filter(leftovers.keySet(), mayHaveLeftovers::test)) {
            Claims present = all.getOrDefault(target, Claims.NONE);
            Configuration stored = configurations.apply(target).orElseThrow();
            leftovers.get(target).stream()
                    .filter(claim -> present.winner(claim.node()) == null && isIn(stored, claim))
                    .forEach(claim -> add.accept(target, claim));
        }
        all.replaceAll((target, claims) ->
                records.mark(target, claims, configurations.apply(target).orElseThrow()));
        return all;
    }

    private static boolean isIn(Configuration configuration, Claim claim) {
        Slot slot = Slot.of(configuration.served().model(), claim.node()).orElseThrow();
        return slot.valueFor(claim).equals(slot.valueIn(configuration.root()));
    }

    static void forEachRun(Offer offer, Template template, Inputs inputs, Consumer<RuleRun> action) {
        for (Rule rule : template.rules()) {
            for (XNode anchor : inputs.entries(offer.home().id(), rule.anchor(), Prefix.ALL)) {
                action.accept(new RuleRun(offer, template, rule, inputs, anchor));
            }
        }
    }
}
