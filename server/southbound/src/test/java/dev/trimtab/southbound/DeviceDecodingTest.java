package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.YangSource;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.PresentTree;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceDecodingTest {
    private static final LoadedModel MODEL =
            TestModels.with("box", """
        module box {
          yang-version 1.1; namespace urn:box; prefix b;
          container box {
            leaf host { type string; }
            leaf-list dns { type string; }
            choice mode { leaf fixed { type string; } }
            list vlan { key id; leaf id { type uint8; } leaf name { type string; } }
          }
        }""").require(new ModelId("box", "1.0.0")).model();

    private static PresentTree read(LoadedModel model, String path, String json) {
        var value = new Value.Json(ConfiguredRouter.json(json).getBytes(StandardCharsets.ISO_8859_1), true);
        return PresentTree.of(model, List.of(new Backend.Reading(Path.parse(path), value)), null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'vlan':[{'@':{'junos-configuration-metadata:active':false},'id':1}] | /box/vlan[id=1] attribute
        'vlan':[{'id':1,'@id':{'x:new':[1]}}]                               | /box/vlan[id=1] attribute
        'fixed':'a','@fixed':{'inactive':true}                              | /box/fixed attribute
        '@dns':[null,{'inactive':true}],'dns':['a','b']                     | /box/dns attribute
        'vlan':[{'id':300,'name':'a'}]                                      | /box/vlan/id range
        'fixed':'Zürich'                                                    | /box/fixed unreadable
        'host':'again'                                                      | /box/host duplicate
        '@':{'junos:commit-seconds':'1','ietf-origin:origin':'intended'}    | ``
        '@host':{'ietf-netconf-with-defaults:default':true,'active':true}   | ``
        """)
    void oneNodeIsNamedAndTheRestIsRead(String members, String named) {
        PresentTree present = read(MODEL, "/box", "{'host':'r1'," + members + "}");

        assertThat(present.json(MODEL, Path.parse("/box"))).contains("{\"box:host\":\"r1\"}");
        assertThat(present.foreign().stream()
                        .map(one -> one.path() + " " + one.rule())
                        .collect(Collectors.joining()))
                .isEqualTo(named);
    }

    @Test
    void everySkippedNodeIsListed() {
        String json = IntStream.range(0, 250)
                .mapToObj(id -> "{'id':" + id + ",'vendor':1}")
                .collect(Collectors.joining(",", "{'vlan':[", "]}"));

        assertThat(read(MODEL, "/box", json).foreign()).hasSize(250);
    }

    @Test
    void wildcardOfAnAccessRuleIsNoMask() {
        LoadedModel model = LoadedModel.load(new ModelDescription(
                new ModelId("acm", "1.0.0"), "", List.of(new YangSource("ietf-netconf-acm.yang", """
        module ietf-netconf-acm {
          namespace urn:ietf:params:xml:ns:yang:ietf-netconf-acm; prefix nacm;
          extension default-deny-all;
          container nacm { nacm:default-deny-all; leaf module-name { type string; } }
        }""", true))));
        var hashed = new HashedLeaves(Backend.Habits.STANDARD, ConnectionSettings.Drift.DEFAULT);

        assertThat(hashed.contains(PathResolver.resolve(model, Path.parse("/nacm/module-name"))))
                .as("a password")
                .isFalse();
        assertThat(hashed.withoutMasks(model, read(model, "/nacm", "{'module-name':'*'}"))
                        .foreign())
                .isEmpty();
    }
}
