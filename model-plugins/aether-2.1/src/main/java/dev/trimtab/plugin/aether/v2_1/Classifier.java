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
        Ipv4Range source, Ipv4Range destination, String protocol, int sourcePort, int destinationPort, String outcome) {
    private static final int ANY = -1;

    /** Reads an entry of the list {@code classifier}, in RFC 7951 JSON. */
    public static Classifier of(String slice, JsonNode entry) {
        return new Classifier(
                Ipv4Range.of(entry.path("source").asText("0.0.0.0/0")),
                Ipv4Range.of(entry.path("destination").asText("0.0.0.0/0")),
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
