package dev.trimtab.feature.rollouts;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Warns when a member of a rollout is switched to observing. It refuses nothing. */
record ObservedMembers(Supplier<Collection<Order>> open) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        return Verdict.ALLOW;
    }

    @Override
    public Map<Path, String> warnings(@Nullable NormalizedNode system) {
        if (open.get().isEmpty()) {
            return Map.of();
        }
        Map<String, DataNode> targets =
                new DataNode(system).at("system", "targets").entries("target", "name");
        return open.get().stream()
                .flatMap(order -> order.places().values().stream())
                .map(Order.Place::target)
                .distinct()
                .filter(name -> targets.getOrDefault(name, DataNode.MISSING)
                        .at("connection")
                        .text("observe-only")
                        .equals("true"))
                .collect(
                        Collectors.toMap(
                                name -> TargetCatalog.entry(new TargetId(name)),
                                name -> name
                                        + " is in a rollout, which can neither change it nor roll it back while it is only observed; see 'trimtab rollouts'"));
    }
}
