package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/** The enterprise of the translation's own tests, which has its defaults filled in, served by simulated cores. */
final class TestEnterprise {
    private final ObjectNode configuration;

    /** One site, {@code berlin}, whose 4G and 5G core are one. */
    TestEnterprise(SimulatedSdCore core, SimulatedSdCore userPlane) {
        try (var in = TestEnterprise.class.getResourceAsStream("/enterprise.json")) {
            configuration = (ObjectNode) new ObjectMapper().readTree(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new UncheckedIOException("enterprise.json cannot be read", e);
        }
        serve(0, core);
        at("/onf-site:site/0/upf/0").put("config-endpoint", userPlane.userPlaneEndpoint());
    }

    /** Adds a second site, {@code lyon}, with the same slices at a core of its own, and answers where it is. */
    String addSite(SimulatedSdCore core) {
        ObjectNode lyon = at("/onf-site:site/0").deepCopy();
        lyon.put("site-id", "lyon");
        ((ObjectNode) lyon.at("/upf/0")).remove("config-endpoint");
        ((ArrayNode) configuration.path("onf-site:site")).add(lyon);
        serve(1, core);
        return "/onf-site:site/1";
    }

    void serve(int site, SimulatedSdCore core) {
        for (String generation : new String[] {"core-4g", "core-5g"}) {
            at("/onf-site:site/" + site + "/connectivity-service/" + generation).put("endpoint", core.coreEndpoint());
        }
    }

    ObjectNode at(String pointer) {
        return (ObjectNode) configuration.at(pointer);
    }

    ArrayNode list(String pointer) {
        return (ArrayNode) configuration.at(pointer);
    }

    /** Moves an entry from one list to another. */
    void move(String from, int index, String to) {
        JsonNode entry = list(from).remove(index);
        list(to).add(entry);
    }

    /** The enterprise as it is now. */
    Configuration configuration() {
        return new Configuration(configuration.deepCopy());
    }

    @Override
    public String toString() {
        return configuration.toString();
    }
}
