package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

class ConfigurationWriterTest {
    private static final String YANG = """
        module sites {
          yang-version 1.1; namespace "urn:sites"; prefix s;
          leaf mode { type string; }
          list own { key name; leaf name { type string; }
            leaf size { when "../name = 'a'"; type uint8; default 1; }
                list rack { key name; leaf name { type string; }
                  list port { key number; leaf number { type uint8; } leaf speed { type uint8; default 10; } }
                  leaf room { type string; }
                }
          }
          list other { key name; leaf name { type string; }
            leaf size { when "/s:mode = 'on'"; type uint8; default 2; }
          }
        }""";

    private final ServedModel served = ServedModel.of(LoadedModel.load(new ModelDescription(
            new ModelId("sites", "1.0.0"), "Sites", List.of(new YangSource("sites.yang", YANG, true)))));

    @Test
    void entryIsWrittenAgainOnlyIfItsDefaultsDependOnSomethingOutside() {
        var writer = new ConfigurationWriter(served);
        ContainerNode before = root("""
            {"sites:own": [{"name": "a"}], "sites:other": [{"name": "a"}]}""");
        ContainerNode after = ImmutableNodes.builderFactory()
                .newContainerBuilder(before)
                .withChild(root("{\"sites:mode\": \"on\"}").body().iterator().next())
                .build();

        JsonNode first = writer.write(before).json();
        JsonNode second = writer.write(after).json();

        assertThat(second.at("/sites:own/0")).isSameAs(first.at("/sites:own/0"));
        assertThat(second.at("/sites:own/0/size").asInt()).isOne();
        assertThat(first.at("/sites:other/0").has("size")).isFalse();
        assertThat(second.at("/sites:other/0/size").asInt()).isEqualTo(2);
    }

    @Test
    void entryOfALongInnerListKeepsItsJson() {
        var writer = new ConfigurationWriter(served);
        var tree = new TargetTree(new TargetId("edge"), served);
        String ports = IntStream.range(0, 100)
                .mapToObj(number -> "{\"number\": " + number + "}")
                .collect(Collectors.joining(","));
        tree.candidate("{\"sites:own\": [{\"name\": \"a\", \"rack\": [{\"name\": \"r\", \"room\": \"x\", \"port\": ["
                        + ports + "]}]}]}")
                .commit();
        JsonNode first = writer.write(tree.root().orElseThrow()).json().at("/sites:own/0/rack/0");

        var speed = Update.newBuilder()
                .setPath(GnmiPaths.encode(Path.parse("/own[name=a]/rack[name=r]/port[number=7]/speed")))
                .setVal(TypedValue.newBuilder().setUintVal(40));
        NormalizedNode changed =
                tree.candidate(SetRequest.newBuilder().addUpdate(speed).build()).root();
        JsonNode second = writer.write(changed).json().at("/sites:own/0/rack/0");

        assertThat(second.fieldNames()).toIterable().containsExactly("name", "port", "room");
        assertThat(second.findValuesAsText("speed"))
                .hasSize(100)
                .containsOnlyOnce("40")
                .containsOnly("10", "40");
        Set<JsonNode> same = Collections.newSetFromMap(new IdentityHashMap<>());
        first.path("port").forEach(same::add);
        assertThat(second.path("port").valueStream().filter(same::contains)).hasSize(99);
    }

    private ContainerNode root(String json) {
        return (ContainerNode) Objects.requireNonNull(
                new TargetTree(new TargetId("edge"), served).candidate(json).root());
    }
}
