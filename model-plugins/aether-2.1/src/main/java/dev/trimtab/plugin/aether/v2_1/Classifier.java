package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The traffic that a classifier of the fabric matches, and where that goes. All classifiers have one priority in the switches, so a packet
 * that two of them match goes to either.
 *
 * @param protocol empty for any
 * @param sourcePort -1 for any; likewise the other
 * @param outcome the slice and its class
 */
public record Classifier(
        Network source, Network destination, String protocol, int sourcePort, int destinationPort, String outcome) {
    private static final int ANY = -1;

    /** The IPv4 addresses from the first to the last. */
    public record Network(long first, long last) {
        private static Network of(String prefix) {
            String[] parts = prefix.split("[./]", -1);
            long first = 0;
            for (int i = 0; i < 4; i++) {
                first = first << 8 | Long.parseLong(parts[i]);
            }
            long hosts = (1L << (32 - Integer.parseInt(parts[4]))) - 1;
            return new Network(first & ~hosts, first | hosts);
        }

        private boolean overlaps(Network other) {
            return first <= other.last && other.first <= last;
        }
    }

    /** Reads an entry of the list {@code classifier}, in RFC 7951 JSON. */
    public static Classifier of(String slice, JsonNode entry) {
        return new Classifier(
                Network.of(entry.path("source").asText("0.0.0.0/0")),
                Network.of(entry.path("destination").asText("0.0.0.0/0")),
                entry.path("protocol").asText(),
                entry.path("source-port").asInt(ANY),
                entry.path("destination-port").asInt(ANY),
                slice + "/" + entry.path("class").asText());
    }

    /** Whether some packet matches both, and they send it to different slices or classes. */
    public boolean competesWith(Classifier other) {
        return source.overlaps(other.source)
                && destination.overlaps(other.destination)
                && (sourcePort == ANY || other.sourcePort == ANY || sourcePort == other.sourcePort)
                && (destinationPort == ANY || other.destinationPort == ANY || destinationPort == other.destinationPort)
                && (protocol.isEmpty() || other.protocol.isEmpty() || protocol.equals(other.protocol))
                && !outcome.equals(other.outcome);
    }

    boolean matchesTheSameAs(Classifier other) {
        return source.equals(other.source)
                && destination.equals(other.destination)
                && protocol.equals(other.protocol)
                && sourcePort == other.sourcePort
                && destinationPort == other.destinationPort;
    }
}
