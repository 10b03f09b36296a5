package dev.trimtab.feature.links;

import static dev.trimtab.feature.links.Lab.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.connections.Credentials;
import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.Person;
import java.util.List;
import java.util.Map;

/** A site in a simulated or real NetBox, and what has to hold with either. */
final class NetBoxSite implements AutoCloseable {
    private final Lab lab;
    private final Person person;
    private final String server;
    private final long site;
    private final long type;
    private final long role;

    NetBoxSite(NetBox netbox, Lab lab) {
        this.lab = lab;
        person = new Person(netbox.port(), netbox.token());
        server = "{'url': 'http://127.0.0.1:" + netbox.port() + "', 'credentials': '%s'}";
        lab.credentials.put("netbox", Credentials.of("netbox", Map.of("token", netbox.token())));
        lab.credentials.put("wrong", Credentials.of("wrong", Map.of("token", "nbt_wrong.token")));
        site = person.create("dcim/sites/", "{'name': 'N', 'slug': 'n'}");
        long maker = person.create("dcim/manufacturers/", "{'name': 'M', 'slug': 'm'}");
        type = person.create("dcim/device-types/", "{'manufacturer': %d, 'model': 'T', 'slug': 't'}", maker);
        role = person.create("dcim/device-roles/", "{'name': 'Leaf', 'slug': 'leaf'}");
    }

    private long device(String name) {
        return person.create(
                "dcim/devices/", "{'name': '%s', 'serial': 'SN-%s', 'site': %d, 'device_type': %d, 'role': %d}", name, name, site, type, role);
    }

    private long port(long device, String name) {
        return person.create("dcim/interfaces/", "{'device': %d, 'name': '%s', 'type': '1000base-t'}", device, name);
    }

    private void cable(long a, long b, String status) {
        String end = "[{'object_type': 'dcim.interface', 'object_id': %d}]";
        person.create("dcim/cables/", "{'a_terminations': " + end + ", 'b_terminations': " + end + ", 'status': '%s'}", a, b, status);
    }

    void checkPlan() {
        long first = device("n-1");
        long second = device("n-2");
        cable(port(first, "Ethernet1"), port(second, "Ethernet1"), "connected");
        cable(port(first, "Ethernet2"), port(second, "Ethernet2"), "planned");
        cable(port(first, "Ethernet3"), port(device("server"), "eno1"), "connected");
        lab.switches("n", "n-1", "n-2");
        lab.plug("n-1", 1, "n-2", 1);
        List<JsonNode> before = person.objects();

        plan("netbox");
        assertThat(lab.findings("n")).containsExactlyInAnyOrder(
                "missing: n-1 Ethernet2 should lead to n-2 Ethernet2, but neither port has a neighbour.",
                "unknown: n-1 Ethernet3 should lead to server eno1, and server is not among the compared targets.");
        assertThat(lab.map("n").path("checks").findValuesAsText("planned")).containsOnlyOnce("true");
        lab.hear("n-1", 3, "{'system-name': 'server.example.org', 'port-id': '02:00:00:00:00:07', 'port-description': 'eno1'}");
        assertThat(lab.findings("n")).hasSize(1);
        assertThat(person.objects()).isEqualTo(before);

        plan("wrong");
        assertThat(lab.map("n").at("/plans/0/problem").asText()).contains("does not accept the token of the credentials wrong");
        assertThat(lab.map("n").path("checks")).isEmpty();
        ok(lab.rest.delete(Lab.SETTINGS + "/plan%5Bname=n%5D"));
    }

    private void plan(String credentials) {
        ok(lab.rest.patch(
                Lab.SETTINGS, "{'plan': [{'name': 'n', 'selector': 'site=n', 'site': 'n', 'netbox': " + server.formatted(credentials) + "}]}"));
        lab.feature.plans.poll();
    }

    @Override
    public void close() {
        person.close();
    }
}
