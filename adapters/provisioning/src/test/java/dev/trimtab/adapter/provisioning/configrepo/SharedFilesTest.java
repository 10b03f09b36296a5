package dev.trimtab.adapter.provisioning.configrepo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that depend on their present text. */
final class SharedFilesTest {
    private static final String VARS = "vars/main.yml";
    private static final String THEIRS = """
            ---
            # Our lab.
            proxy: {enabled: false}
            core:
                standalone: true    # or false
                values_file: "{{ root }}/values.yaml"
                password: !vault |
                  $ANSIBLE_VAULT;1.1;AES256
                  3132

                data_iface: >-
                  ens18
                upf:
                    additional_upfs: {}
                amf:
            # The end.
            amp: [1, 2]
            """;
    private static final String OURS = """
            {'core': {'standalone': false, 'data_iface': 'on', 'amf': {'ip': '10.0.0.1'}, 'helm': {'chart_ref': '{{ x }}'},
                      'upf': {'additional_upfs': {'1': {'ue_ip_pool': '10.1.0.0/16'}}}},
             'k8s': {'rke2': {'version': '1.30'}}}""";

    private final SharedFiles files = new SharedFiles();

    private String merge(String present, String ours) throws Exception {
        return files.merge(VARS, Optional.of(present), new ObjectMapper().readTree(ours.replace('\'', '"')));
    }

    @Test
    void onlyOurKeysChange() throws Exception {
        assertThat(merge(THEIRS, OURS)).isEqualTo("""
                ---
                # Our lab.
                proxy: {enabled: false}
                core:
                # before Trimtab:     standalone: true    # or false
                    standalone: false  # set by Trimtab
                    values_file: "{{ root }}/values.yaml"
                    password: !vault |
                      $ANSIBLE_VAULT;1.1;AES256
                      3132

                # before Trimtab:     data_iface: >-
                # before Trimtab:       ens18
                    data_iface: "on"  # set by Trimtab
                    upf:
                # before Trimtab:         additional_upfs: {}
                        additional_upfs:  # set by Trimtab
                          "1":  # set by Trimtab
                            ue_ip_pool: "10.1.0.0/16"  # set by Trimtab
                # before Trimtab:     amf:
                    amf:  # set by Trimtab
                      ip: "10.0.0.1"  # set by Trimtab
                    helm:  # set by Trimtab
                      chart_ref: !unsafe "{{ x }}"  # set by Trimtab
                # The end.
                amp: [1, 2]
                k8s:  # set by Trimtab
                  rke2:  # set by Trimtab
                    version: "1.30"  # set by Trimtab
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void theirValuesComeBackAndTheWayDoesNotMatter(String lineBreak) throws Exception {
        String theirs = THEIRS.replace("\n", lineBreak);
        String merged = merge(theirs, OURS);
        String fewer = "{'core': {'standalone': false}}";

        assertThat(merge(merged, OURS)).isEqualTo(merged);
        assertThat(merge(merged, fewer)).isEqualTo(merge(theirs, fewer));
        assertThat(files.remove(VARS, merged)).contains(theirs);
        assertThat(files.remove(VARS, merge("", OURS))).isEmpty();
    }

    @Test
    void keysThatOthersAddToOurMappingsStayAndTheirEditsOfOurKeysAreUndone() throws Exception {
        String ours = "{'core': {'amf': {'ip': 'a'}}}";
        String edited = merge("", ours) + "    port: 38412\n";

        assertThat(merge(edited, ours)).isEqualTo(edited);
        assertThat(merge(edited.replace("ip: a", "ip: b"), ours))
                .contains("ip: a", "port: 38412")
                .doesNotContain("ip: b");
        assertThat(files.remove(VARS, edited).orElseThrow())
                .contains("core:", "amf:", "port: 38412")
                .doesNotContain("ip:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password: 'hunter2\ncore: [",
                "- hunter2",
                "core: {password: hunter2}",
                "core: hunter2",
                "base: &base\n  password: hunter2\ncore: *base\n",
                "a: &a\n  b: *a\n",
                "a: hunter2\n---\nb: 1\n"
            })
    void aFileThatCannotBeMergedIsRefusedWithoutQuotingIt(String present) {
        assertThatThrownBy(() -> merge(present, "{'core': {'standalone': false}}"))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("vars/main.yml cannot be merged")
                .hasMessageNotContaining("hunter2");
    }

    private String mergeHosts(String present) throws Exception {
        return files.merge("hosts.ini", Optional.of(present), new ObjectMapper().readTree("""
                {"hosts": {"n1": {"ansible_host": "10.0.0.1"}, "n2": {"ansible_host": "10.0.0.2"}},
                 "groups": {"master_nodes": ["n1"], "worker_nodes": ["n2"]}}"""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void anInventoryKeepsEveryLineOfOthers(String lineBreak) throws Exception {
        String theirs = """
                [all]  # the lab
                n1 ansible_host=10.9.0.2 ansible_port=2222 ansible_password='a # b'
                #n3 ansible_host=10.9.0.3

                [master_nodes]
                n1
                n2

                [all:vars]
                n2=1
                """.replace("\n", lineBreak);

        String merged = mergeHosts(theirs);

        assertThat(merged).isEqualTo("""
                [all]  # the lab
                n1 ansible_host=10.9.0.2 ansible_port=2222 ansible_password='a # b'
                n1 ansible_host=10.0.0.1  # set by Trimtab: ansible_host
                n2 ansible_host=10.0.0.2  # set by Trimtab: ansible_host
                #n3 ansible_host=10.9.0.3

                [master_nodes]
                n1
                # before Trimtab: n2

                [all:vars]
                n2=1

                [worker_nodes]  # set by Trimtab
                n2  # set by Trimtab
                """.replace("\n", lineBreak));
        assertThat(mergeHosts(merged)).isEqualTo(merged);
        assertThat(files.remove("hosts.ini", merged)).contains(theirs);
    }

    @Test
    void whatOthersAddToOurLinesAndGroupsOfAnInventoryStays() throws Exception {
        String ours = mergeHosts("");
        assertThat(files.remove("hosts.ini", ours)).isEmpty();
        assertThat(mergeHosts("# " + Output.NOTICE + "[all]\nold ansible_host=10.0.0.9\n"))
                .isEqualTo(ours);

        String merged = mergeHosts(ours.replace("10.0.0.2", "10.0.0.2 ansible_port=2222") + "w1\n");

        assertThat(mergeHosts(merged)).isEqualTo(merged);
        assertThat(files.remove("hosts.ini", merged)).contains("[all]\nn2 ansible_port=2222\n\n[worker_nodes]\nw1\n");
    }

    @Test
    void variablesOfAHostInTheWrongGroupRefuseTheChangeWithoutBeingQuoted() {
        assertThatThrownBy(() -> mergeHosts("[master_nodes]\nn2 ansible_password=hunter2\n"))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("n2 does not belong to [master_nodes]")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void hostInTheWrongGroupThroughARangeOrAChildRefusesTheChange() throws Exception {
        for (String theirs : List.of(
                "[master_nodes]\nn[1:2]\n",
                "[master_nodes]\n[m:o]2:2222\n",
                "[master_nodes:children]\nrack\n[rack:children]\nshelf\n[shelf]\nn2\n")) {
            assertThatThrownBy(() -> mergeHosts(theirs)).hasMessageContaining("through a range or a child group");
        }
        assertThat(mergeHosts("[master_nodes]\nn[1:5:2]\nn[02:03]\n")).contains("n[1:5:2]");
    }

    @Test
    void anchorOnALineThatWouldBeReplacedIsNamedAsTheCause() {
        assertThatThrownBy(() -> merge("core:\n  data_iface: &i eth9\nrouter:\n  data_iface: *i\n", OURS))
                .hasMessageContaining("without anchors and aliases");
    }

    @Test
    void aSerialIsAHashOfTheRecordsOrCountsTheChanges() {
        String first = zone("a", false, "");
        String second = zone("b", false, first);
        assertThat(serial(second)).isNotEqualTo(serial(first));
        assertThat(zone("a", false, second)).isEqualTo(first);

        assertThat(serial(zone("a", true, ""))).isEqualTo(1);
        assertThat(zone("a", true, first)).isEqualTo(first);
        assertThat(serial(zone("b", true, first))).isEqualTo(serial(first) + 1);
        assertThat(serial(zone("b", true, first.replace("" + serial(first), "4294967295"))))
                .isEqualTo(1);
    }

    private static String zone(String host, boolean counts, String present) {
        return ZoneFile.text(
                ZoneFile.part("example.org", "ns", "me", Set.of(host + " IN A 10.0.0.1"), counts), present);
    }

    private static long serial(String zone) {
        return Long.parseLong(zone.replaceFirst("(?s).* SOA ns. me. (\\d+) .*", "$1"));
    }
}
