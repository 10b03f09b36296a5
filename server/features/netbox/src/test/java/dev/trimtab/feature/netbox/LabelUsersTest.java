package dev.trimtab.feature.netbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new setting that chooses targets by labels fails this test, until its author has decided whether to declare it. */
class LabelUsersTest {
    /** These are declared in {@code Authorizer.usesLabel} or {@code Feature.usesLabel}. */
    private static final List<String> DECLARED = List.of(
            "roles/role/permission/label",
            "bindings/binding/label",
            "approvals/policy/label",
            "services/service/shared-label");

    /** These choose what is watched or compared, or the order of a rollout. They grant nothing, and write nothing. */
    private static final String HARMLESS = "(alarms|rollouts|links|telemetry)/.*";

    @Test
    void eachSettingThatChoosesByLabelsIsDeclaredOrHarmless() {
        assertThat(leaves(SystemModel.load().root())
                        .filter(leaf -> leaf.name().matches(".*(label|selector)s?"))
                        .map(leaf -> leaf.path().toString().replaceFirst("^/[^/]+/", ""))
                        .filter(path -> !path.matches(HARMLESS)))
                .containsExactlyInAnyOrderElementsOf(DECLARED);
    }

    private static Stream<SchemaNode> leaves(SchemaNode node) {
        return node.children().isEmpty()
                ? Stream.of(node)
                : node.children().stream().filter(SchemaNode::config).flatMap(LabelUsersTest::leaves);
    }
}
