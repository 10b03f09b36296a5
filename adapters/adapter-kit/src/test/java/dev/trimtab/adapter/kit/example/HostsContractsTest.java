package dev.trimtab.adapter.kit.example;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.Disturbance;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the kit's contracts. They ask for numbered entries in numbered variants, and the methods below say what those are. */
class HostsContractsTest implements Subject {
    @AutoClose
    private final NameServer system = new NameServer();

    @TempDir
    private Path folder;

    HostsContractsTest() throws IOException {}

    @Test
    void nothingIsDestroyedByAccident() throws IOException {
        OwnershipContract.check(this, context(), 1, 2);
    }

    @Test
    void theRulesOfDeliveryHold() throws IOException {
        DeliveryContract.check(this, context());
    }

    private FakeContext context() {
        return new FakeContext(AdapterModel.load(HostsProcess.MODEL), folder);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        return new HostsAdapter().start(context);
    }

    @Override
    public String configuration(SortedMap<Integer, Integer> variants) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("hosts:name-server", system.url());
        variants.forEach((entry, variant) ->
                json.withArrayProperty("hosts:host").add(fields(variant).put("name", "h" + entry)));
        return json.toString();
    }

    private static ObjectNode fields(int variant) {
        return JsonNodeFactory.instance.objectNode().put("address", "192.0.2." + variant);
    }

    /** A colleague makes a record, with a field that the model does not describe. */
    @Override
    public void plant(int entry, boolean isMarked) {
        system.records.put("h" + entry, fields(0).put("note", "theirs"));
    }

    @Override
    public Map<String, Held> objects(int entry) {
        ObjectNode record = system.records.get("h" + entry);
        return record == null
                ? Map.of()
                : Map.of(
                        "h" + entry,
                        new Held(
                                dev.trimtab.model.Path.ROOT, record.path("note").asText()));
    }

    @Override
    public boolean holds(int entry, int variant) {
        ObjectNode record = system.records.get("h" + entry);
        return record != null && record.path("address").equals(fields(variant).get("address"));
    }

    @Override
    public Optional<Disturbance> refusal(int entry) {
        system.locked.add("h" + entry);
        return Optional.of(system.locked::clear);
    }
}
