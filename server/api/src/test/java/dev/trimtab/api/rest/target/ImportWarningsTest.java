package dev.trimtab.api.rest.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImportWarningsTest {
    @Test
    void eachRuleHasOneWarningEvenIfNoneOfItsViolationsIsListed() {
        var entry = new BrokenRules.Entry(
                "leafref:/vlan", new Violation(Path.parse("/vlan"), "leafref", null, "missing", null));

        assertThat(TakeoverResource.byRule(
                        new BrokenRules(List.of(entry, entry), Map.of("leafref:/vlan", 1200, "must:/mtu", 1))))
                .containsExactly(
                        "breaks a rule 1200 times: /vlan: missing (leafref:/vlan)", "breaks a rule (must:/mtu)");
    }
}
