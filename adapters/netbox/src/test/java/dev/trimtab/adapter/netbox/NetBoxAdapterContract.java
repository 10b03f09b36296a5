package dev.trimtab.adapter.netbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.fixtures.netbox.ExistingSite;
import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.Person;
import dev.trimtab.fixtures.netbox.Person.Answer;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the adapter expects of NetBox, and that it keeps the contract of the kit there. */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
abstract class NetBoxAdapterContract {
    private static final String DEVICES = "dcim/devices/";
    private static final String PORTS = "dcim/interfaces/";
    private static final String ADDRESSES = "ipam/ip-addresses/";
    private static final String CABLES = "dcim/cables/";
    private static final String PREFIXES = "ipam/prefixes/";

    private @Nullable NetBox netbox;
    private Person person;

    abstract NetBox start() throws IOException, InterruptedException;

    /** Of the ownership contract. */
    abstract int rounds();

    @BeforeAll
    void startNetBox() throws IOException, InterruptedException {
        netbox = start();
        person = new Person(netbox.port(), netbox.token());
    }

    @AfterAll
    void stopNetBox() {
        if (netbox != null) {
            person.close();
            netbox.close();
        }
    }

    @AfterEach
    void emptyNetBox() {
        person.deleteEverything();
    }

    @Test
    void netBoxHasTheRulesAndTrapsThatTheAdapterCountsOn() {
        ExistingSite old = new ExistingSite(person);
        try (var stranger = new Person(netbox().port(), "nbt_wrong.token")) {
            assertThat(stranger.send("GET", DEVICES, "").status()).isEqualTo(403);
        }
        assertThat(person.send("GET", "dcim/devices", "").status()).isEqualTo(301);
        assertThat(person.list(DEVICES, "no_such_filter=1")).hasSameSizeAs(person.list(DEVICES, ""));
        assertThat(person.send("GET", DEVICES + "?tag=unknown", "").status()).isEqualTo(400);
        assertThat(person.send("GET", PORTS + "?device_id=99999999", "").status())
                .isEqualTo(400);
        JsonNode page = person.succeed("GET", DEVICES + "?start=0&limit=1", "");
        assertThat(List.of(page.path("count").isNull(), page.path("next").isTextual()))
                .containsOnly(true);

        Answer bulk = person.send("POST", PREFIXES, "[{'prefix': '10.9.0.0/24'}, {'prefix': '10.2.0.0/24'}]");
        assertThat(bulk.body().at("/errors/0/index").asInt()).as("%s", bulk).isEqualTo(1);
        assertThat(person.list(PREFIXES, "prefix=10.9.0.0/24")).isEmpty();
        assertThat(person.succeed("POST", PREFIXES, "{'prefix': '10.9.0.0/24', 'site': %d}", old.site)
                        .path("scope_id")
                        .isNull())
                .isTrue();
        assertThat(List.of(
                        person.send("POST", ADDRESSES, "{'address': '10.2.0.11/25'}"),
                        person.send("PATCH", DEVICES + old.beta + "/", "{'position': 1}"),
                        person.send(
                                "POST",
                                CABLES,
                                ExistingSite.cable(old.port(old.alpha, "e0"), old.port(old.beta, "e1"))),
                        person.send("POST", "ipam/vlans/", "{'name': 'again', 'vid': 20, 'group': %d}", old.group)))
                .extracting(Answer::status)
                .containsOnly(400);
        assertThat(person.send("DELETE", "dcim/sites/" + old.site + "/", "").status())
                .isEqualTo(409);

        person.create("extras/tags/", "{'name': 'new', 'slug': 'new'}");
        person.edit(DEVICES, old.alpha, "{'add_tags': [{'slug': 'new'}]}");
        assertThat(Person.tags(person.get(DEVICES, old.alpha))).containsExactlyInAnyOrder("theirs", "new");
        person.edit(DEVICES, old.alpha, "{'tags': [{'slug': 'new'}]}");
        assertThat(Person.tags(person.get(DEVICES, old.alpha))).containsExactly("new");

        person.delete(DEVICES, old.alpha);
        assertThat(person.list(ADDRESSES, "address=10.2.0.11")).isEmpty();
        assertThat(person.get(CABLES, old.cable).path("a_terminations")).isEmpty();
    }

    @Test
    void nothingIsDestroyedByAccident(@TempDir Path folder) throws IOException {
        OwnershipContract.check(new NetBoxSubject(person), context(folder), 1, rounds());
    }

    @Test
    void keepsTheRulesOfDelivery(@TempDir Path folder) throws Exception {
        DeliveryContract.check(new NetBoxSubject(person), context(folder));
    }

    private FakeContext context(Path folder) throws IOException {
        Files.createDirectories(folder.resolve("credentials/netbox"));
        Files.writeString(folder.resolve("credentials/netbox/token"), netbox().token() + "\n");
        return new FakeContext(AdapterModel.load(new ProvisioningPlugin().describe()), folder)
                .option("url", "http://127.0.0.1:" + netbox().port())
                .option("credentials", "netbox");
    }

    private NetBox netbox() {
        return Objects.requireNonNull(netbox);
    }
}
