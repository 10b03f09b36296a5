package dev.trimtab.feature.services;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateFaultsTest {
    @AutoClose
    private static final Lab LAB = new Lab();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            path: /nowhere, value: 1                                  | has no node 'nowhere'
            path: /uplink, value: {fixd: 1}                           | /uplink has no node 'fixd'
            path: /uplink/fixed, value: '{nam}'                       | no configuration node 'nam'
            path: /uplink/fixed, value: '{$core/prt/name}'            | no configuration node 'prt'
            path: /uplink/fixed, value: '{$switches/port/name}'       | no variable $switches
            path: /uplink/fixed, value: '{name'                       | is not closed
            path: /uplink/fixed, value: '{1 +}'                       | at character
            path: /uplink/fixed, value: {name}                        | put quotes
            path: /uplink/fixed, value: '{host}'                      | is no leaf
            path: /uplink/fixed, value: '{host[1]/name}'              | depends on the order
            path: /uplink/fixed, value: '{string(host/name)}'         | depends on the order
            path: /uplink/fixed, value: '{password}'                  | is a secret
            path: /uplink/fixed, value: x, when: password = 1         | is a secret
            path: /uplink/password, value: plain                      | is a secret
            path: /uplink/up, value: true                             | is state
            path: /uplink                                             | writes nothing
            path: /vlan/mtu, value: 1                                 | needs the keys [id]
            path: '/vlan[id=1]/mtu', value: large                     | /vlan/mtu:
            path: '/{name}', value: 1                                 | the path is wrong
            path: '/acl[name={name}]', for-each: host                 | needs 'order'
            path: '/port[name=a]', foreach: host                      | no member 'foreach'
            path: '/port[name=a]', before: b                          | writes one list in the user's order
            path: '/acl[name=a]', before: b, after: c                 | not both
            path: '/acl[name=a]', before: {id: b}                     | no member 'id'
            path: '/port[name=a]', let: {core: x}                     | is taken
            path: /uplink/fixed, value: x, owns-list: true            | needs a path to a list
            path: /port, owns-list: all                               | true or false
            path: '/port[name=a]', priority: high                     | is no integer
            path: '/port[name={name}x]', for-each: $core/port         | in a circle
            """)
    void aFaultIsNamedWithItsLine(String rule, String expected) {
        assertThat(LAB.refusal(Lab.service("bad", Lab.HEAD + "  - {name: r, target: core, " + rule + "}")))
                .contains("line 8: ", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            model: nets     | model: other         | line 1: there is no model other
            instances: /net | instances: /net/host | line 3: the list /net/host lacks
            model: box      | model: system        | line 5: a service cannot use
            leaf: number    | leaf: mtu            | gives a pool
            100..199        | 9..1                 | neither a rising range
            name: hosts     | name: vlan           | line 13: two rules
            rules:          | rules: [             | line
            """)
    void soIsOneOutsideTheRules(String right, String wrong, String expected) {
        assertThat(LAB.refusal(Lab.service("bad", Lab.TEMPLATE.replace(right, wrong))))
                .contains(expected);
    }
}
