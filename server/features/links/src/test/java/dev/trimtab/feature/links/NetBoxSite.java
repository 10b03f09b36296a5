package dev.trimtab.feature.links;

import static dev.trimtab.feature.links.Lab.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.Credentials;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.Person;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A site in a simulated or real NetBox, and what has to hold with either. */
final class NetBoxSite implements AutoCloseable {
    private static final String TARGET = "/api/v1/targets/system/data?path=/system/targets/target%%5Bname=%s%%5D";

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
                "dcim/devices/",
                "{'name': '%s', 'serial': 'SN-%s', 'site': %d, 'device_type': %d, 'role': %d}",
                name,
                name,
                site,
                type,
                role);
    }

    private long port(long device, String name) {
        return person.create("dcim/interfaces/", "{'device': %d, 'name': '%s', 'type': '1000base-t'}", device, name);
    }

    private void cable(long a, long b, String status) {
        String end = "[{'object_type': 'dcim.interface', 'object_id': %d}]";
        person.create(
                "dcim/cables/",
                "{'a_terminations': " + end + ", 'b_terminations': " + end + ", 'status': '%s'}",
                a,
                b,
                status);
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
        assertThat(lab.findings("n"))
                .containsExactlyInAnyOrder(
                        "missing: n-1 Ethernet2 should lead to n-2 Ethernet2, but neither port has a neighbour.",
                        "unknown: n-1 Ethernet3 should lead to server eno1, and server is not among the compared targets.");
        assertThat(lab.map("n").path("checks").findValuesAsText("planned")).containsOnlyOnce("true");
        lab.hear(
                "n-1",
                3,
                "{'system-name': 'server.example.org', 'port-id': '02:00:00:00:00:07', 'port-description': 'eno1'}");
        assertThat(lab.findings("n")).hasSize(1);
        assertThat(person.objects()).isEqualTo(before);

        plan("wrong");
        assertThat(lab.map("n").at("/plans/0/problem").asText())
                .contains("does not accept the token of the credentials wrong");
        assertThat(lab.map("n").path("checks")).isEmpty();
        ok(lab.rest.delete(Lab.SETTINGS + "/plan%5Bname=n%5D"));
    }

    /** Gives a device a new port, and its address as the primary one. */
    private void address(long device, String address) {
        long id = person.create(
                "ipam/ip-addresses/",
                "{'address': '%s/8', 'assigned_object_type': 'dcim.interface', 'assigned_object_id': %d}",
                address,
                port(device, "m" + address));
        person.edit("dcim/devices/", device, "{'primary_ip4': %d}", id);
    }

    /** No target is connected to: the fixture has no backends. */
    void checkFilter() {
        Map<String, Long> ids = new HashMap<>();
        List<String> names = List.of("r1", "r2", "r3", "mine", "Bad Name", "twin");
        for (String name : names) {
            ids.put(name, device(name));
            address(Objects.requireNonNull(ids.get(name)), "127.0.1." + (names.indexOf(name) + 1));
        }
        address(device("outside"), "127.0.2.1");
        lab.target("mine", "open", "own");
        ok(lab.rest.patch(TARGET.formatted("mine"), "{'connection': {'address': '127.0.1.6', 'port': 830}}"));
        String pin = "[127.0.1.1]:9339 " + "ab".repeat(32);
        lab.credentials.put(
                "routers",
                Credentials.of("routers", Map.of("username", "u", "password", "p", CertificatePins.FILE, pin)));
        filter("""
                'netbox': %s, 'site': ['n'], 'model': 'open', 'version': '1.0.0', 'credentials': 'routers', 'network': ['127.0.1.0/24'],
                'dry-run': true""".formatted(server.formatted("netbox")));
        assertThat(poll())
                .contains(
                        "r1 would-commit: add it at 127.0.1.1, observed",
                        "r2 refused: its credentials have no ca.crt, and no pin for its address; pin it with "
                                + "'trimtab credentials set routers --ask username --ask password --tls-host 127.0.1.2:9339'");
        filter("'version': '9'");
        assertThat(poll()).containsExactly("there is no model open with the version 9; 'trimtab models' lists them");
        filter("'version': '1.0.0', 'protocol': 'netconf'");
        assertThat(poll()).singleElement().asString().contains("they need the file known_hosts");

        lab.credentials.put(
                "routers",
                Credentials.of("routers", Map.of("username", "u", "password", "p", "known_hosts", "# none yet")));
        assertThat(poll())
                .contains(
                        "r1 would-commit: add it at 127.0.1.1, observed",
                        "mine refused: a target of this name was not added by this filter, and is left alone",
                        "twin refused: its address 127.0.1.6 is that of the target mine",
                        "bad name refused: its name cannot be that of a target",
                        "outside refused: its address 127.0.2.1 is in none of the filter's networks");
        assertThat(lab.rest.get(TARGET.formatted("r1")).status()).isEqualTo(404);

        filter("'dry-run': false");
        poll();
        assertThat(target("r1")).contains("\"observe-only\":true", "127.0.1.1", "leaf", "netbox/filter");
        var revision = revision();
        assertThat(poll()).allMatch(step -> step.contains(" refused: "));
        assertThat(revision()).as("a poll without news commits nothing").isEqualTo(revision);

        long spine = person.create("dcim/device-roles/", "{'name': 'Spine', 'slug': 'spine'}");
        person.edit("dcim/devices/", Objects.requireNonNull(ids.get("r1")), "{'role': %d}", spine);
        poll();
        assertThat(target("r1")).contains("spine");

        ok(lab.rest.patch("/api/v1/targets/system/data?path=/system/roles", """
                {'role': [{'name': 'spines', 'permission': [{'name': 'p', 'action': ['read'], 'label': ['role=spine']}]}]}"""));
        revision = revision();
        person.edit("dcim/devices/", Objects.requireNonNull(ids.get("r2")), "{'role': %d}", spine);
        address(Objects.requireNonNull(ids.get("r1")), "127.0.1.9");
        person.edit("dcim/devices/", Objects.requireNonNull(ids.get("r3")), "{'status': 'offline'}");
        assertThat(poll())
                .contains(
                        "r1 requested: move it to 127.0.1.9",
                        "r2 requested: set the label role=spine",
                        "r3 requested: remove it");
        poll();
        assertThat(revision()).isEqualTo(revision);
        var waiting = lab.rest.platform.changeRequests().waiting();
        assertThat(waiting).hasSize(3);
        String move = waiting.stream()
                .filter(one -> one.comment().contains("move it to"))
                .findFirst()
                .orElseThrow()
                .id();
        ok(lab.rest.post("/api/v1/change-requests/" + move + "/commit", "{}"));
        assertThat(target("r1")).contains("127.0.1.9");
        String removal = waiting.stream()
                .filter(one -> one.comment().contains("remove it"))
                .findFirst()
                .orElseThrow()
                .id();
        ok(lab.rest.post(
                "/api/v1/change-requests/" + removal + "/reject", "{'comment': 'It is only being repaired.'}"));
        assertThat(poll()).contains("r3 refused: a person has rejected the request to remove it");
        waiting = lab.rest.platform.changeRequests().waiting();
        assertThat(waiting).hasSize(1);

        filter("'status': ['failed']");
        assertThat(poll())
                .contains("NetBox shows no device for this filter")
                .noneMatch(step -> step.contains("requested"));
        filter("'netbox': " + server.formatted("wrong"));
        assertThat(poll()).singleElement().asString().contains("does not accept the token");
        assertThat(target("r3")).contains("127.0.1.3");
        assertThat(lab.rest.platform.changeRequests().waiting()).isEqualTo(waiting);
        filter("'status': ['active'], 'netbox': " + server.formatted("netbox"));
        assertThat(poll()).contains("r3 refused: a person has rejected the request to remove it");
        assertThat(lab.rest.platform.changeRequests().waiting()).isEqualTo(waiting);

        person.edit("dcim/devices/", Objects.requireNonNull(ids.get("r1")), "{'status': 'offline'}");
        person.edit("dcim/devices/", Objects.requireNonNull(ids.get("r2")), "{'role': %d}", role);
        poll();
        assertThat(lab.rest.platform.changeRequests().waiting())
                .as("a partial answer still speaks for the devices that it has")
                .isEmpty();
        assertThat(ok(lab.rest.sendAs(RestFixture.basic("stranger"), "GET", "/api/v1/netbox-filters", ""))
                        .path("filters"))
                .isEmpty();
        ok(lab.rest.delete(Lab.SETTINGS + "/filter%5Bname=f%5D"));
    }

    private Revision revision() {
        return lab.rest
                .platform
                .kernel()
                .targets()
                .require(TargetId.SYSTEM)
                .snapshot()
                .revision();
    }

    private String target(String name) {
        return ok(lab.rest.get(TARGET.formatted(name))).toString();
    }

    private void filter(String members) {
        ok(lab.rest.patch(Lab.SETTINGS, "{'filter': [{'name': 'f', " + members + "}]}"));
    }

    /** Polls, and returns the problem and the steps. */
    private List<String> poll() {
        Targets targets = lab.rest.platform.kernel().targets();
        lab.feature.follower.poll(SystemSection.of(targets, "links", LinkSettings.class)
                .in(targets)
                .filters()
                .getFirst());
        JsonNode filter = ok(lab.rest.get("/api/v1/netbox-filters")).at("/filters/0");
        return Stream.concat(
                        filter.findValuesAsText("problem").stream(),
                        filter.path("steps")
                                .valueStream()
                                .map(step -> step.path("device").asText() + " "
                                        + step.path("outcome").asText() + ": "
                                        + step.path("text").asText()))
                .toList();
    }

    private void plan(String credentials) {
        ok(lab.rest.patch(
                Lab.SETTINGS,
                "{'plan': [{'name': 'n', 'selector': 'site=n', 'site': 'n', 'netbox': " + server.formatted(credentials)
                        + "}]}"));
        lab.feature.plans.poll();
    }

    @Override
    public void close() {
        person.close();
    }
}
