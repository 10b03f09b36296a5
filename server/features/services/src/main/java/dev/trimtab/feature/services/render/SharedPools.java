package dev.trimtab.feature.services.render;

import com.google.common.collect.Sets;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the values of a pool apart among the enterprises that reach the same shared target. Not thread-safe. */
final class SharedPools {
    private final CatalogChange change;
    private final Inputs before;
    private final Inputs after;
    private final Map<Map.Entry<Offer.Id, XSchema>, Set<String>> taken = new HashMap<>();

    /** A pool that belongs to a target, as one offer draws from it. */
    private record Use(Offer offer, Template template, Template.Pool pool, Template.Selector target) {}

    SharedPools(CatalogChange change, Inputs before, Inputs after) {
        this.change = change;
        this.before = before;
        this.after = after;
    }

    /** The same allocation, which skips the values of other enterprises. */
    Operation withoutTaken(Operation operation) {
        if (!(operation instanceof Operation.Allocate(TargetId home, Path path, Allocation wanted))) {
            return operation;
        }
        return uses(home)
                .filter(use -> use.pool()
                        .leaf()
                        .node()
                        .root()
                        .descendant(path)
                        .equals(Optional.of(use.pool().leaf().node())))
                .findFirst()
                .<Operation>map(use -> new Operation.Allocate(
                        home,
                        path,
                        new Allocation(wanted.pool(), wanted.length(), Sets.union(wanted.skipped(), taken(use)))))
                .orElse(operation);
    }

    /** Refuses a value that a user gives, or an undo brings back, while another enterprise has it. */
    void requireFree(TargetId home, Supplier<List<Instance>> changed) {
        uses(home)
                .filter(use -> change.before().offers().containsKey(use.offer().id()))
                .forEach(use -> {
                    Template.Pool pool = use.pool();
                    Set<Prefix> prefixes = Allocating.prefixes(pool, changed.get());
                    Set<String> earlier = values(pool, before.entries(home, pool.entry(), prefixes));
                    for (XNode entry : after.entries(home, pool.entry(), prefixes)) {
                        Allocating.value(pool, entry)
                                .filter(value -> !earlier.contains(value) && isAmong(value, taken(use)))
                                .ifPresent(value -> {
                                    throw new RenderException(
                                            new InstanceScope(use.offer(), use.template(), after, entry).name(),
                                            pool.leaf().node().name() + " " + value
                                                    + " is in use on a shared target; choose another, or leave it out");
                                });
                    }
                });
    }

    private static boolean isAmong(String value, Set<String> others) {
        IpPrefix own = IpPrefix.parse(value);
        return others.contains(value)
                || (own != null
                        && others.stream()
                                .flatMap(other -> Stream.ofNullable(IpPrefix.parse(other)))
                                .anyMatch(other -> other.contains(own) || own.contains(other)));
    }

    private Stream<Use> uses(TargetId home) {
        return change.after().byTarget().get(home).stream()
                .filter(offer -> offer.home().id().equals(home))
                .flatMap(offer -> change.templates().of(offer).stream()
                        .flatMap(template -> template.pools().stream()
                                .flatMap(pool -> Stream.ofNullable(pool.shared())
                                        .map(target -> new Use(offer, template, pool, target)))));
    }

    /** The values of the service's instances in the other targets. Suspended and detached ones count too. */
    private Set<String> taken(Use use) {
        return taken.computeIfAbsent(Map.entry(use.offer().id(), use.pool().leaf()), _ -> {
            Set<String> values = new HashSet<>();
            use.offer().reachable().values().stream()
                    .filter(target -> use.target().accepts(target.model()))
                    .flatMap(target -> change.after().byTarget().get(target.id()).stream())
                    .map(Offer::id)
                    .filter(other -> other.service().equals(use.offer().id().service())
                            && !other.equals(use.offer().id()))
                    .distinct()
                    .forEach(other -> values.addAll(values(
                            use.pool(), after.entries(other.home(), use.pool().entry(), Prefix.ALL))));
            return values;
        });
    }

    private static Set<String> values(Template.Pool pool, Collection<XNode> entries) {
        return entries.stream()
                .flatMap(entry -> Allocating.value(pool, entry).stream())
                .collect(Collectors.toSet());
    }
}
