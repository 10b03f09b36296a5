package dev.trimtab.engine.yang;

import java.util.ArrayList;
import java.util.List;

/** Rules of RFC 7950 that yangtools leaves unchecked and that statements show before names of nodes are resolved. */
final class SourceRules {
    private SourceRules() {}

    /**
     * Faults of all sources in their order; empty if there is none.
     *
     * @param omissions gets those that do no harm
     * @throws FaultyYangException if the model is too large
     */
    static List<Fault> check(Sources sources, long nodesMax, Omissions omissions) {
        List<Fault> harmless = new ArrayList<>();
        List<Fault> faults = new ArrayList<>();
        var definitions = new Definitions(sources);
        var types = new TypeRules(definitions, faults, harmless);
        var unions = new UnionRules(definitions, faults);
        var status = new StatusRules(definitions, harmless);
        var features = new FeatureRules(definitions, faults);
        var names = new NameRules(faults);
        var ranges = new RangeRules(faults);
        var groupings = new GroupingRules(definitions, faults, nodesMax);
        for (Source source : sources.all()) {
            HeaderRules.check(source, harmless);
            Node.root(source).walk(node -> {
                names.check(node);
                types.check(node);
                unions.check(node);
                ranges.check(node);
                status.check(node);
                features.check(node);
                groupings.check(node);
                SecretRules.check(node, faults);
                ConstraintRules.check(node, faults);
            });
        }
        harmless.forEach(fault -> omissions.add(fault, Omissions.KEPT));
        types.checkCycles();
        features.checkCycles();
        groupings.checkCycles();
        if (faults.isEmpty()) {
            unions.checkSizes();
            sources.all().stream().filter(sources::isImplemented).forEach(groupings::checkSize);
            groupings.checkSizes();
            FaultyYangException.throwIfAny(faults);
        }
        return faults;
    }
}
