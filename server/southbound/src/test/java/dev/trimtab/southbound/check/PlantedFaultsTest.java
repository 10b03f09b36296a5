package dev.trimtab.southbound.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the check of delivery can fail. Each search ends at its first finding. */
@Tag("rare")
class PlantedFaultsTest {
    @ParameterizedTest
    @MethodSource({"dev.trimtab.southbound.check.PlantedFault#all", "dev.trimtab.southbound.check.PlannerFaults#all"})
    void checkFinds(PlantedFault fault) {
        var explorer = new Explorer(fault.shape(), new Setting(fault.policy(), false).with(fault.plant()));

        assertThat(explorer.firstFinding(4).orElse("nothing was found")).contains("\n  " + fault.rule());
    }
}
