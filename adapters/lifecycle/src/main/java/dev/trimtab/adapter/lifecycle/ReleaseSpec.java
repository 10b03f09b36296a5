package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.util.List;

/**
 * One release as it should be. Equal specs need the same of a cluster.
 *
 * @param version the chart's
 * @param layers see {@link Values#of}; shared with the configuration
 */
record ReleaseSpec(String namespace, String name, ChartRef chart, String version, List<JsonNode> layers) {
    /** Clusters share their specs, and values may have a megabyte. */
    private static final LoadingCache<ReleaseSpec, String> FINGERPRINTS = CacheBuilder.newBuilder()
            .weakKeys()
            .build(CacheLoader.from(spec -> Owner.digest(
                    spec.chart + " " + spec.version + " " + spec.values().all())));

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
        return Owner.digest(
                chart.name() + " " + version + " " + values().masked() + (chart.upgradesCrds() ? " crds" : ""));
    }

    /** Changes with all that a cluster gets, also with secrets. So it is stored only in the server. */
    String fingerprint() {
        return FINGERPRINTS.getUnchecked(this);
    }

    /** Whether a chart's version is this one. Helm takes {@code v1.0.0} and {@code 1.0.0} for the same. */
    boolean hasVersion(String other) {
        return plain(version).equals(plain(other));
    }

    /** A version that runs, written as this one is if it is the same. */
    String spelled(String running) {
        return hasVersion(running) ? version : running;
    }

    static String plain(String version) {
        return version.startsWith("v") ? version.substring(1) : version;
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
