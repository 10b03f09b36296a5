package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.GREG;
import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The functions and named values of templates, and what they may read. */
class ExpressionsTest {
    private static final Operation A = net("a", "{'vlan':10}");

    private final Lab lab = new Lab();

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    private static Operation withValue(String expression) {
        return service("net", HEAD + """
                  - name: r
                    target: core
                    let: {twice: "{$tag}{$tag}", size: "{mtu}", lazy: "{mtu}!"}
                    path: /uplink/fixed
                    value: >-
                      {%s}
                tables: {kinds: {10: ten, a: first}}
                let: {id: "{vlan}", tag: "{name}.{$id}"}
                """.formatted(expression));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            if(vlan = 10, 'yes', 'no')                             ; 'yes'
            if(mtu, mtu, vlan)                                     ; '10'
            if(mtu, $lazy, 1500)                                   ; '1500'
            if(mtu, 'set')                                         ; ``
            if(if(vlan, 1 = 2, true()), 'yes', 'no')               ; 'no'
            lookup('kinds', vlan)                                  ; 'ten'
            lookup('kinds', 'b', name)                             ; 'a'
            lookup('kinds', mtu)                                   ; ``
            $twice                                                 ; 'a.10a.10'
            $size                                                  ; ``
            replace('Gi0/1/2', '/', '-')                           ; 'Gi0-1-2'
            replace('Gi0/12', '^([A-Za-z]+)(\\d+)/(\\d+)$', '$3$1') ; '12Gi'
            replace('aaba', '^a|a$', '[$0]')                       ; '[a]ab[a]'
            replace('abcab', '(a|ab)(c)?', '$2\\$')                ; '$bc$b'
            replace('aaaaa', 'a{2}', 'b')                          ; 'bba'
            replace(mtu, 'a', 'b')                                 ; ``
            ip-host('10.0.0.4/30', 2)                              ; '10.0.0.6'
            ip-host('10.0.0.4/31', 1)                              ; '10.0.0.4'
            ip-host('2001:db8::/64', vlan)                         ; '2001:db8::a'
            ip-mask('10.0.0.0/22')                                 ; '255.255.252.0'
            ip-mask('2001:db8::/36')                               ; 'ffff:ffff:f000::'
            ip-length('2001:db8::/36') + 1                         ; '37'
            ip-host('10.0.0.0/24', mtu)                            ; ``
            ip-length(/domain)                                     ; ``
            """)
    void gives(String expression, String expected) {
        lab.commit(withValue(expression), A);

        assertThat(lab.get("core", "/uplink/fixed")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            lookup('kinds', 'b')            ; the table 'kinds' lacks
            lookup('sorts', name)           ; there is no table 'sorts'
            lookup(name, name)              ; in quotes
            $lazy                           ; is not set
            if(password = 'x', 1, 2)        ; is a secret
            replace(name, 'a*', 'b')        ; matches the empty text
            replace(name, '(a', 'b')        ; not closed
            replace(name, 'a', '$1')        ; no group 1
            replace(name, 'a', '$')         ; writes the signs
            replace(name, name, 'b')        ; in quotes
            ip-host('10.0.0.4/30', 3)       ; does not have
            ip-host('10.0.0.4/30', 0)       ; does not have
            ip-host('::/8', '9007199254740993') ; does not have
            ip-mask('10.0.0.1')             ; no IP prefix
            ip-mask(name)                   ; no IP prefix
            """)
    void isRefused(String expression, String expected) {
        assertThat(lab.refusal(withValue(expression), A)).contains("line ", expected);
    }

    @Test
    void aReplacementIsBounded() {
        lab.commit(withValue("replace(/domain, '(a+)+b|a', 'c')"), A);

        assertThat(lab.refusal(put("acme", "/domain", "'" + "a".repeat(10_000) + "'")))
                .contains("steps");
    }

    @Test
    void aNamedValueFollowsWhatItReads() {
        lab.commit(withValue("$twice"), A);
        lab.commit(put("acme", "/net[name=a]/vlan", "7"));

        assertThat(lab.get("core", "/uplink/fixed")).isEqualTo("'a.7a.7'");
    }

    @Test
    void rulesReadOneEntryOfTheListInWhichTheyMakeOthers() {
        String rules = """
                  - {name: r, target: core, path: '/vlan[id={vlan}]', value: {kind: k, mtu: '{$core/vlan[id = 1]/mtu}'}}
                  - name: s
                    target: core
                    path: /vlan[id={vlan + 1000}]
                    value: {kind: k, mtu: 1, host: [{name: h, rate: "{$core/vlan[id = 1]/host[name = 'h']/rate}"}]}
                """;
        lab.commit(service("net", HEAD + rules), put("core", "/vlan[id=1]", "{'kind':'k','mtu':9000}"), A);
        lab.commit(put("core", "/vlan[id=1]/mtu", "1400"), put("core", "/vlan[id=1]/host[name=h]/rate", "3"));

        assertThat(lab.get("core", "/vlan[id=10]/mtu") + lab.get("core", "/vlan[id=1010]/host[name=h]/rate"))
                .isEqualTo("14003");
        assertThat(lab.refusal(net("b", "{'vlan':1}"))).contains("would write /vlan[id=1]", "its own input");
        assertThat(lab.refusal(service("net", HEAD + rules.replace("id={vlan}", "id=1"))))
                .contains("in a circle");
        assertThat(lab.refusal(service("net", HEAD + rules.replace("id = 1", "id = $instance/mtu"))))
                .contains("in a circle");
    }

    @Test
    void aPoolBelongsToASharedTarget() {
        lab.commit(service("net", HEAD + """
                  - {name: r, target: core, path: '/port[name={number}]'}
                allocate: [{leaf: number, pool: 100..199, target: core}]
                """));
        lab.commit(A, put("globex", "/net[name=a]", "{'vlan':10}"));
        lab.commit(put("acme", "/net[name=a]/service/mode", "'suspended'"));
        lab.commit(GREG, put("globex", "/net[name=b]", "{'vlan':10}"));
        assertThat(lab.get("core", "/port")).contains("101", "102").doesNotContain("100");
        assertThat(lab.refusal(GREG, put("globex", "/net[name=c]", "{'vlan':10,'number':100}")))
                .contains("number 100 is in use")
                .doesNotContain("acme");

        var deletion = lab.commit(delete("acme", "/net[name=a]"));
        lab.commit(GREG, put("globex", "/net[name=c]", "{'vlan':10}"));
        assertThat(lab.get("globex", "/net[name=c]/number")).isEqualTo("100");
        assertThatThrownBy(() -> lab.undo(Lab.ADMIN, deletion)).hasMessageContaining("number 100 is in use");
    }

    @ParameterizedTest
    @CsvSource({"number, true", "other, false"})
    void servicesShareThePoolsOfATarget(String pool, boolean isSamePool) {
        String template = HEAD + """
              - {name: r, target: core, path: '/port[name={number}]'}
            allocate: [{leaf: number, pool: 100..199, target: core}]
            """;
        ObjectNode model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "nets.yang")
                .put("implemented", true)
                .put("text", Lab.NETS.replace("exclusive number", "exclusive " + pool));
        lab.commit(
                new Operation.Replace(
                        TargetId.SYSTEM,
                        Path.parse("/system/models/model[name=wires][version=1.0.0]"),
                        new Value.Json(model.toString().getBytes(StandardCharsets.UTF_8), false)),
                Lab.target("wires", "wires"),
                service("net", template),
                service("wire", template.replace("model: nets", "model: wires")));

        lab.commit(A, put("wires", "/net[name=a]", "{'vlan':10}"));
        lab.commit(put("wires", "/net[name=b]", "{'vlan':10}"));
        lab.commit(put("globex", "/net[name=b]", "{'vlan':10}"));
        assertThat(lab.get("core", "/port")).contains("100", "101", "102", "103");

        Operation given = put("wires", "/net[name=c]", "{'vlan':10,'number':103}");
        if (isSamePool) {
            assertThat(lab.refusal(given)).contains("number 103 is in use");
        } else {
            lab.commit(given);
            assertThat(lab.get("wires", "/net[name=c]/number")).isEqualTo("103");
        }
    }
}
