package dev.trimtab.feature.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.status.TemplateAlarms;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class TemplateAlarmsTest {
    @Test
    void storedTemplateThatLacksItsModelsIsAnAlarm() {
        try (var lab = new Lab()) {
            ServedModel system = lab.targets.require(TargetId.SYSTEM).snapshot().served();
            var raised = new Raised(new ArrayList<>());

            new TemplateAlarms(new CatalogReader(system.model()), lab.targets, new Models(system, List.of()))
                    .check(raised);

            assertThat(raised.all())
                    .singleElement()
                    .asString()
                    .contains("service-template", "service[name=net]", "line ");
        }
    }

    private record Raised(List<Finding> all) implements Findings {
        @Override
        public void raise(Finding finding) {
            all.add(finding);
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {}

        @Override
        public void keep(Predicate<AlarmId> unknown) {}

        @Override
        public void keepBriefly(Predicate<AlarmId> unknown) {}

        @Override
        public boolean isRaised(AlarmId id) {
            return false;
        }
    }
}
