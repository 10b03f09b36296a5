package dev.trimtab.engine.validation;

import static dev.trimtab.engine.validation.ExampleSite.BERLIN;
import static dev.trimtab.engine.validation.ExampleSite.VALIDATOR;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.trimtab.model.Violation;
import dev.trimtab.testing.Scale;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;

/** The constraints of the model {@code provisioning}, on its example site. A path without a leading slash is below that site. */
class ProvisioningModelTest {
    private static final String NODE = "cluster[name=berlin-production]/node[name=node1]";
    private static final ExampleSite ONE = new ExampleSite();
    private static final ExampleSite MANY = crowded(Scale.of(100, 1000));

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        prefix[name=x] | {'cidr':'10.0.4.0/25'} | A prefix lies inside the site's block: it is not in 10.0.0.0/22 at /site[name=berlin]/block
        block | '10.0.0.0/23' | A prefix lies inside the site's block: it is not in 10.0.0.0/23
        prefix[name=x] | {'cidr':'10.0.0.64/26'} | The prefixes of a site do not overlap: it overlaps 10.0.0.0/25 at /site[name=berlin]/prefix[name=admin]/cidr
        prefix[name=x] | {'cidr':'10.0.3.0/24'} | The prefixes of a site do not overlap: it overlaps 10.0.3.0/25
        prefix[name=x] | {'cidr':'10.0.3.0/25'} | The prefixes of a site do not overlap: it overlaps 10.0.3.0/25
        /site[name=central]/block | '10.0.2.0/24' | The blocks of an organisation's sites do not overlap
        /site[name=central]/block | '172.16.0.0/22' | A site's block lies inside its organisation's address space
        vlan[name=X] | {'id':800} | A VLAN ID is used once in a site: it is taken at /site[name=berlin]/vlan[name=MGMT]/id
        reservation[name=x] | {'prefix':'admin','ip':'10.0.1.99'} | An address lies in its prefix: it is not in 10.0.0.0/25
        reservation[name=x] | {'prefix':'admin','ip':'10.0.0.127'} | An address lies in its prefix: it is the network or broadcast address
        prefix[name=fab2]/cidr | '10.0.3.128/25' | An address lies in its prefix: it is not in 10.0.3.128/25
        reservation[name=x] | {'prefix':'admin','ip':'10.0.0.1'} | An address is used once: it is taken at /site[name=berlin]/device[name=mgmtserver]
        /site[name=central]/virtual-machine[name=x] | {'interface':[{'name':'e','mac-address':'00:00:5e:00:53:01'}]} | A MAC address is used once
        cable[name=x] | {'a':{'device':'leaf1','interface':'swp1'},'b':{'device':'leaf2','interface':'swp9'}} | A port has one cable
        cable[name=x] | {'a':{'device':'leaf2','interface':'swp9'},'b':{'device':'leaf2','interface':'swp9'}} | A port has one cable
        /device-type[name=server-1u]/interface[name=ens1f0] | | The device has no port of this name
        device[name=node1]/position | 40 | A rack unit holds one device: it is taken at /site[name=berlin]/device[name=mgmtserver]/position
        /device-type[name=server-1u]/height | 2 | A rack unit holds one device
        rack[name=rack1]/height | 41 | At this position the device sticks out
        virtual-machine[name=node1] | {} | A device and a virtual machine of one site cannot have the same name
        prefix[name=fab2]/zone | 'fab1' | A DNS zone belongs to one prefix
        /site[name=central]/cluster[name=berlin-production] | {} | A cluster's name is used once among all sites
        cluster[name=berlin-development]/node[name=node1] | {'role':['worker']} | A machine is a node of one cluster
        cluster[name=berlin-development]/pod-range | '10.0.0.0/8' | A cluster's pod range and service range do not overlap
        device[name=node1] | | refers to
            device[name=mgmtserver]/interface[name=eno1]/public-address/gateway | '198.51.100.1' | A gateway lies in its subnet
            device[name=mgmtserver]/interface[name=x] | {'parent':'vlan800'} | A virtual interface is on a port or a bond
            device[name=node1]/interface[name=eno1]/bond | 'ens1f0' | The device has no bond of this name
            device[name=node1]/interface[name=eno1]/type | 'lag' | A port of the device's type and a virtual interface
            device[name=node1]/interface[name=x] | {'type':'lag','bond':'x'} | Only a port is a member of a bond
            device[name=node1]/interface[name=x] | {'type':'lc','panel-side':'front','vlan':'MGMT'} | A patch panel's port has no settings
            device[name=node1]/interface[name=x] | {'type':'lc','panel-side':'front','rear-port':'eno1'} | The same list has no rear port
            device[name=node1]/position | '40.5' | A rack unit holds one device
            device[name=node1]/position | '1.3' | Use whole or half rack units
            device[name=node1]/status | 'paused' | Only a virtual machine can be paused
            prefix[name=x] | {'cidr':'2001:db8::/64'} | A prefix lies inside the site's block
            prefix[name=mgmt]/gateway | 'fe80::1' | A gateway is of the same family
            reservation[name=x] | {'ip':'10.0.0.99'} | A reservation needs a prefix
        """)
    void refusesInWords(String path, @Nullable String json, String message) {
        DataTreeCandidate change = ONE.change(full(path), json);

        Verdict incremental = VALIDATOR.validate(ONE.indexes(), change);
        Verdict whole =
                VALIDATOR.validateAll(requireNonNull(change.getRootNode().dataAfter()));

        assertThat(incremental.violations()).extracting(Violation::message).anyMatch(each -> each.startsWith(message));
        assertThat(whole.violations()).extracting(Violation::message).anyMatch(each -> each.startsWith(message));
        assertThat(incremental.indexes().holdsTheSame(whole.indexes())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "node-role.kubernetes.io/worker, 1",
        "kubernetes.io/role, 1",
        "node-restriction.kubernetes.io/rack, 1",
        "topology.kubernetes.io/rack, 1",
        "k8s.io/a, 1",
        "topology.kubernetes.io/zone, 0",
        "node.kubernetes.io/pool, 0",
        "a.kubelet.kubernetes.io/b, 0",
        "kubernetes.io/hostname, 0",
        "cluster.x-k8s.io/a, 0"
    })
    void refusesNodeLabelsThatStopTheKubelet(String name, int violations) {
        DataTreeCandidate change = ONE.change(full(NODE + "/label[name=" + name + "]"), "{'value':'a'}");

        assertThat(VALIDATOR.validate(ONE.indexes(), change).violations()).hasSize(violations);
    }

    @Test
    void storedReservedLabelBlocksNothingElseAndOtherInstallersTakeIt() {
        var site = new ExampleSite();
        site.putUnchecked(full(NODE + "/label[name=node-role.kubernetes.io/worker]"), "{'value':'true'}");

        site.put(full(NODE + "/label[name=rack]"), "{'value':'a'}");
        site.put(full(NODE + "/label[name=node-role.kubernetes.io/worker]/value"), "'yes'");
        site.put(full("cluster[name=berlin-production]/installer"), "'none'");
        site.put(full(NODE + "/label[name=node-role.kubernetes.io/edge]"), "{'value':'true'}");

        DataTreeCandidate back = site.change(full("cluster[name=berlin-production]/installer"), "'rancher'");
        assertThat(VALIDATOR.validate(site.indexes(), back).violations()).hasSize(2);
    }

    @Test
    void takesHalfUnitsHalfDepthBondsAndGatewaysOutsideTheSubnet() {
        var site = new ExampleSite();
        site.put("/device-type[name=half]", "{'manufacturer':'m','model':'h','height':'0.5','full-depth':false}");
        String half = "{'type':'half','role':'pdu','rack':'rack1','position':%s,'face':'%s'}";
        site.put(full("device[name=a]"), half.formatted("1", "front"));
        site.put(full("device[name=b]"), half.formatted("'1.5'", "front"));
        site.put(full("device[name=c]"), half.formatted("1", "rear"));
        site.put(full("device[name=d]"), """
    {'type':'half','role':'server','interface':[{'name':'bond0','type':'lag'},{'name':'e','type':'lte','bond':'bond0'},
     {'name':'up','parent':'bond0','vlan':'MGMT','public-address':{'ip':'203.0.113.9','subnet':'203.0.113.9/32','gateway':'192.0.2.1'},
      'public-ipv6-address':{'ip':'2001:db8::9','subnet':'2001:db8::/64','gateway':'fe80::1'}}]}""");
        site.put(
                full("cable[name=x]"),
                "{'a':{'device':'d','interface':'e'},'b':{'device':'leaf2','interface':'swp9'}}");

        assertThat(refusals(site, "device[name=e]", half.formatted("'1.0'", "rear")))
                .singleElement()
                .asString()
                .startsWith("A rack unit holds one device");
        assertThat(refusals(site, "/device-type[name=half]/full-depth", null)).isNotEmpty();
        assertThat(refusals(site, "device[name=c]/face", "'front'")).isNotEmpty();
        assertThat(refusals(site, "device[name=d]/interface[name=e]", null))
                .singleElement()
                .asString()
                .startsWith("The device has no port");
        assertThat(refusals(site, "device[name=node1]/position", "40")).hasSize(1);
    }

    private static List<String> refusals(ExampleSite site, String path, @Nullable String json) {
        return VALIDATOR.validate(site.indexes(), site.change(full(path), json)).violations().stream()
                .map(Violation::message)
                .toList();
    }

    /** Allocated bytes stand for work: they do not depend on the machine's speed. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        prefix[name=x] | {'cidr':'10.0.3.128/25'}
        vlan[name=X] | {'id':4000}
        device[name=node1]/interface[name=eno1]/address[prefix=mgmt]/ip | '10.0.0.200'
        device[name=node1]/interface[name=eno1]/mac-address | '00:00:5e:00:53:ff'
        device[name=node1]/position | 1
        device[name=x] | {'type':'server-1u','role':'server','rack':'rack1','position':2,'interface':[{'name':'eno1'}]}
        cable[name=x] | {'a':{'device':'leaf1','interface':'swp9'},'b':{'device':'leaf2','interface':'swp9'}}
        cable[name=c001] |
        virtual-machine[name=monitor] |
        /device-type[name=x] | {'manufacturer':'m','model':'m','interface':[{'name':'eno1'}]}
        /site[name=x] | {'organisation':'acme','block':'10.15.252.0/22','vlan':[{'name':'MGMT','id':800}]}
        /site[name=central] |
        /device-type[name=server-1u]/description | 'the usual one'
        /organisation[name=acme]/description | 'the owner'
        rack[name=rack1]/description | 'by the door'
        """)
    void acceptsAtTheSameCostInALargeSiteAmongMany(String path, @Nullable String json) {
        assertThat(cost(MANY, path, json)).isLessThan(2 * cost(ONE, path, json));
    }

    private static long cost(ExampleSite site, String path, @Nullable String json) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        DataTreeCandidate change = site.change(full(path), json);
        assertThat(VALIDATOR.validate(site.indexes(), change).violations()).isEmpty();
        long before = threads.getCurrentThreadAllocatedBytes();
        VALIDATOR.validate(site.indexes(), change);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** More sites with the same names in them, and as many more devices, cables and VLANs in the example site. */
    private static ExampleSite crowded(int count) {
        var site = new ExampleSite();
        for (int i = 1; i <= count; i++) {
            String net = "10." + i / 64 + "." + i % 64 * 4;
            site.put("/site[name=s" + i + "]", """
                    {'organisation':'acme','block':'NET.0/22','vlan':[{'name':'MGMT','id':800}],'rack':[{'name':'rack1'}],
                     'prefix':[{'name':'mgmt','cidr':'NET.0/25','vlan':'MGMT'}],'virtual-machine':[{'name':'monitor'}],
                     'device':[{'name':'node1','type':'server-1u','role':'server','rack':'rack1','position':1,
                       'interface':[{'name':'eno1','address':[{'prefix':'mgmt','ip':'NET.2'}]}]}],
                     'cable':[{'name':'c001','a':{'device':'node1','interface':'eno1'},'b':{'device':'node1','interface':'bmc'}}],
                     'cluster':[{'name':'ID','node':[{'name':'monitor','role':['worker']}]}]}""".replace("NET", net).replace("ID", "c" + i));
            site.put(BERLIN + "/vlan[name=v" + i + "]", "{'id':" + (1000 + i) + "}");
            site.put(
                    BERLIN + "/device[name=d" + i + "]",
                    "{'type':'server-1u','role':'server','interface':[{'name':'eno1'}]}");
            site.put(
                    BERLIN + "/cable[name=k" + i + "]",
                    "{'a':{'device':'ID','interface':'eno1'},'b':{'device':'ID','interface':'bmc'}}"
                            .replace("ID", "d" + i));
        }
        return site;
    }

    private static String full(String path) {
        return path.startsWith("/") ? path : BERLIN + "/" + path;
    }
}
