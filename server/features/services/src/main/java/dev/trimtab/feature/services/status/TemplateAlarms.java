package dev.trimtab.feature.services.status;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.Models;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Objects;

/** Stored templates that do not fit their models, as after an upgrade. */
public record TemplateAlarms(CatalogReader catalogs, Targets targets, Models models) implements AlarmSource {
    private static final AlarmType FAULT = new AlarmType(
            "service-template",
            "Correct the template, and add the service again. Until then its instances change nothing.");

    @Override
    public String name() {
        return "service templates";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(FAULT);
    }

    @Override
    public void check(Findings findings) {
        if (!models.loading().isEmpty()) {
            findings.keep(_ -> true);
            return;
        }
        Catalog catalog = catalogs.in(targets);
        catalogs.compile(catalog, models::find).faults().forEach((service, fault) -> {
            Path entry =
                    Objects.requireNonNull(catalog.definitions().get(service)).entry();
            findings.raise(new Finding(
                            FAULT.at(Resource.of(TargetId.SYSTEM, entry)),
                            Severity.MAJOR,
                            "The template of the service " + service + " has a fault: " + fault)
                    .after(interval())); // a definition may be seen a moment before its model
        });
    }

    @Override
    public boolean isIdle() {
        return catalogs.in(targets).definitions().isEmpty();
    }
}
