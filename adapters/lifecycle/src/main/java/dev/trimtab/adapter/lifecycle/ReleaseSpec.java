package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * One release as it should be. Equal specs need the same of a cluster.
 *
 * @param version the chart's
 * @param layers see {@link Values#of}; shared with the configuration
 */
record ReleaseSpec(String namespace, String name, ChartRef chart, String version, List<JsonNode> layers) {
    /** Unique on a cluster. */
    String id() {
        return namespace + "." + name;
    }

    Values values() {
        return Values.of(layers);
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return id() + " " + version;
    }
}
