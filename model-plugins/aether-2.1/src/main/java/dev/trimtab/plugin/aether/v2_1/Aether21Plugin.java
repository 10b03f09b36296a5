package dev.trimtab.plugin.aether.v2_1;

import dev.trimtab.model.Migration;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.model.YangResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Model {@code aether} 2.1.0, with the way from 2.0.0 and back. */
public final class Aether21Plugin implements ModelPlugin {
    private final ModelDescription description = new ModelDescription(
            new ModelId("aether", "2.1.0"),
            "Aether 2.1: the sites, slices and devices of an enterprise",
            new YangResources(Aether21Plugin.class.getClassLoader())
                    .implemented(
                            "yang/aether/2.1.0",
                            "onf-aether-types",
                            "onf-application",
                            "onf-site",
                            "onf-template",
                            "onf-traffic-class",
                            "trimtab-addresses",
                            "trimtab-aether",
                            "trimtab-open5gs",
                            "trimtab-sim-cards",
                            "trimtab-slicing",
                            "trimtab-subscribers",
                            "trimtab-usage")
                    .imported("yang/aether/2.1.0", "trimtab-constraints")
                    .imported("yang/extensions/1.0.0", "trimtab-extensions")
                    .imported("META-INF/yang", "ietf-inet-types@2013-07-15", "ietf-yang-types@2013-07-15")
                    .sources());

    @Override
    public ModelDescription describe() {
        return description;
    }

    @Override
    public Set<Path> validatedPaths() {
        return Set.of(
                RadioShares.PATH, FabricClassifiers.PATH, PoolRanges.RANGE, PoolRanges.FIXED, DatabaseEndpoints.PATH);
    }

    @Override
    public Map<Path, Set<Path>> contextPaths() {
        return Map.of(
                RadioShares.PATH,
                Set.of(SiteChanges.ofSameSite(RadioShares.PATH)),
                FabricClassifiers.PATH,
                Set.of(SiteChanges.ofSameSite(FabricClassifiers.PATH)),
                PoolRanges.RANGE,
                Set.of(SiteChanges.ofSameSite(PoolRanges.FIXED)),
                PoolRanges.FIXED,
                Set.of(SiteChanges.ofSameSite(PoolRanges.RANGE)));
    }

    @Override
    public List<Violation> validate(TargetId target, ProposedChange change) {
        List<Violation> violations = new ArrayList<>();
        SiteChanges.bySite(change, RadioShares.PATH).forEach(site -> violations.addAll(RadioShares.check(site)));
        SiteChanges.bySite(change, FabricClassifiers.PATH)
                .forEach(site -> violations.addAll(FabricClassifiers.check(site)));
        violations.addAll(PoolRanges.check(change));
        violations.addAll(DatabaseEndpoints.check(change));
        return violations;
    }

    @Override
    public List<Migration> migrations() {
        return List.of(new MigrationFrom20(), new MigrationTo20());
    }
}
