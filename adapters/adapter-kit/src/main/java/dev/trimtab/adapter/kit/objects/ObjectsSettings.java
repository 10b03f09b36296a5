package dev.trimtab.adapter.kit.objects;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How patient an adapter is with its systems.
 *
 * @param checkInterval how often the systems are asked what they hold
 * @param repeatAfter how old a message must be before it is sent again to a system that does not say whether it has it
 * @param settleTime how long a client may take to repeat what was accepted in part, before the part is taken back
 */
public record ObjectsSettings(Duration checkInterval, Duration repeatAfter, Duration settleTime) {
    /**
     * The systems that an adapter's setting {@code forget} names, with commas between them.
     *
     * @throws IllegalArgumentException if one is no URL
     */
    public static Set<URI> forgotten(Map<String, String> settings) {
        return Stream.of(settings.getOrDefault("forget", "").split(","))
                .map(system -> system.strip().replaceFirst("/+$", ""))
                .filter(system -> !system.isEmpty())
                .map(URI::create)
                .collect(Collectors.toSet());
    }

    public static ObjectsSettings defaults() {
        return new ObjectsSettings(
                Duration.ofSeconds(5),
                Duration.ofSeconds(30),
                Duration.ofMinutes(2)); // a server repeats a refused change after one
    }
}
