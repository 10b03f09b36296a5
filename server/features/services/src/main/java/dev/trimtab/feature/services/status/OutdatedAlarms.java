package dev.trimtab.feature.services.status;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.TreeMultiset;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Services whose stored output differs from what their templates make now, as after an upgrade. */
public record OutdatedAlarms(CatalogReader catalogs, Kernel kernel, Ownership ownership) implements AlarmSource {
    private static final AlarmType OUTDATED =
            new AlarmType("service-outdated", "Preview the difference, then redeploy the service.");

    @Override
    public String name() {
        return "output of services";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(OUTDATED);
    }

    /** The text has no values: whoever may read the definition sees it. */
    @Override
    public void check(Findings findings) {
        if (!kernel.models().loading().isEmpty()) {
            findings.keep(_ -> true);
            return;
        }
        Catalog catalog = catalogs.in(kernel.targets());
        Map<String, SortedMultiset<TargetId>> byService = new HashMap<>();
        for (TargetId target : catalog.byTarget().keySet()) {
            Claims claims = kernel.targets()
                    .find(target)
                    .map(view -> ownership.claims(view.snapshot()))
                    .orElse(Claims.NONE);
            claims.outdated()
                    .forEach(node -> byService
                            .computeIfAbsent(
                                    requireNonNull(claims.winner(node))
                                            .by()
                                            .instance()
                                            .service(),
                                    _ -> TreeMultiset.create())
                            .add(target));
        }
        for (Definition definition :
                Maps.filterKeys(catalog.definitions(), byService::containsKey).values()) {
            SortedMultiset<TargetId> values = requireNonNull(byService.get(definition.name()));
            String text = "The service " + definition.name()
                    + " now renders other values than are stored. Nothing was changed; see them with 'trimtab services redeploy "
                    + definition.name() + " --dry-run'. They are "
                    + values.entrySet().stream()
                            .map(one -> one.getCount() + " on " + one.getElement())
                            .collect(Collectors.joining(", "));
            findings.raise(
                    new Finding(OUTDATED.at(Resource.of(TargetId.SYSTEM, definition.entry())), Severity.MINOR, text));
        }
    }

    @Override
    public boolean isIdle() {
        return catalogs.in(kernel.targets()).definitions().isEmpty();
    }
}
