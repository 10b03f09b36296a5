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

    boolean is(String id) {
        return id.length() == namespace.length() + 1 + name.length() && id.equals(id());
    }

    static String namespace(String id) {
        return id.substring(0, id.indexOf('.'));
    }

    static String name(String id) {
        return id.substring(id.indexOf('.') + 1);
    }

    /** An id as people write it. */
    static String title(String id) {
        return namespace(id) + "/" + name(id);
    }

    /** Changes with chart, version and values, but not with the content of secrets: it is an argument of Helm. */
    String digest() {
        return Owner.digest(chart.name() + " " + version + " " + values().masked());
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
