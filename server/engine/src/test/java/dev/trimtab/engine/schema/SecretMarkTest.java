package dev.trimtab.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMarkTest {
    private static final String ACM = """
            module ietf-netconf-acm {
              namespace "urn:ietf:params:xml:ns:yang:ietf-netconf-acm"; prefix nacm;
              extension default-deny-all; extension default-deny-write;
            }""";

    private static SchemaNode root(String nodes) {
        String text = "module m { yang-version 1.1; namespace urn:m; prefix m;"
                + " import trimtab-extensions { prefix tt; } import ietf-netconf-acm { prefix nacm; } " + nodes + " }";
        var sources =
                List.of(new YangSource("m.yang", text, true), new YangSource("ietf-netconf-acm.yang", ACM, false));
        return LoadedModel.load(new ModelDescription(new ModelId("m", "1.0.0"), "M", sources, Map.of(), Set.of()))
                .root();
    }

    private static SchemaNode child(SchemaNode node, String name) {
        return Objects.requireNonNull(node.child(name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leaf a { type string; tt:secret; }                                              | a     | true
            leaf a { type string; nacm:default-deny-all; }                                  | a     | true
            leaf a { type string; nacm:default-deny-write; }                                | a     | false
            leaf a { type string; }                                                         | a     | false
            container c { nacm:default-deny-all; container d { leaf a { type string; } } }  | c/d/a | true
            list c { key k; tt:secret; leaf k { type string; } leaf a { type string; } }    | c/a   | true
            list c { key k; tt:secret; leaf k { type string; } leaf a { type string; } }    | c/k   | false
            grouping g { leaf a { type string; tt:secret; } } container c { uses g; }       | c/a   | true
            choice c { tt:secret; case d { leaf a { type string; } } }                      | a     | true
            choice c { case d { tt:secret; leaf a { type string; } } leaf b { type string; } } | a  | true
            choice c { case d { tt:secret; leaf a { type string; } } leaf b { type string; } } | b  | false
            """)
    void markCountsForAllBelowItButKeys(String nodes, String leaf, boolean secret) {
        SchemaNode root = root(nodes);
        SchemaNode node = root;
        for (String name : leaf.split("/", -1)) {
            node = child(node, name);
        }

        assertThat(node.isSecret()).isEqualTo(secret);
        assertThat(root.hasSecrets()).isEqualTo(!nodes.contains("deny-write") && nodes.contains(":"));
    }

    @Test
    void writeOnlyIsASecretOfSingleLeaves() {
        SchemaNode root = root("leaf a { type string; tt:write-only; } leaf b { type string; tt:secret; }");

        assertThat(child(root, "a")).matches(a -> a.isSecret() && a.hasWriteOnly() && !a.hasReadableSecrets());
        assertThat(child(root, "b")).matches(b -> !b.hasWriteOnly() && b.hasReadableSecrets());
        assertThatExceptionOfType(ModelLoadException.class)
                .isThrownBy(() -> root("container c { tt:write-only; leaf a { type string; } }"))
                .withMessageContaining("put it into a leaf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tt:secret", "tt:write-only", "nacm:default-deny-all"})
    void keyCannotBeSecretItself(String mark) {
        assertThatExceptionOfType(ModelLoadException.class)
                .isThrownBy(() -> root("list c { key k; leaf k { type string; " + mark + "; } }"))
                .withMessageContaining("cannot be secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "typedef t { type string; tt:secret; } leaf a { type t; }",
                "leaf a { type string { tt:secret; } }",
                "grouping g { leaf a { type string; } } uses g { refine a { tt:secret; } }"
            })
    void markThatWouldHideNothingIsRefused(String nodes) {
        assertThatExceptionOfType(ModelLoadException.class)
                .isThrownBy(() -> root(nodes))
                .withMessageContaining("would hide nothing");
    }
}
