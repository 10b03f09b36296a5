package dev.trimtab.examples.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.Change;
import dev.trimtab.client.Outcome;
import dev.trimtab.client.Paths;
import dev.trimtab.client.Snapshot;
import dev.trimtab.client.Trimtab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Shares a slice's downlink among its device groups. Half of the budget is shared equally among the devices, the other half by what
 * they use. The limits of all devices together never exceed the slice's.
 */
public record Balancer(Trimtab trimtab, String target, String site, String slice) {
    /** The {@code max-step} of the loop's rule, in bits per second. */
    private static final long STEP = 10_000_000;

    /** SD-Core takes whole Mbit/s. */
    private static final long GRAIN = 1_000_000;

    /** @param load bits per second of all its devices */
    private record Group(String name, int devices, long limit, long load) {}

    /** Arguments: target, site, slice. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 3) {
            System.err.println("usage: java -jar balancer.jar TARGET SITE SLICE");
            System.exit(2);
        }
        try (Trimtab trimtab = Trimtab.fromEnvironment()) {
            var balancer = new Balancer(trimtab, args[0], args[1], args[2]);
            while (true) {
                System.out.println(balancer.step());
                Thread.sleep(Duration.ofSeconds(10));
            }
        }
    }

    /** Reads, decides and writes once. Without measurements it changes nothing. */
    public Outcome step() {
        Snapshot read = trimtab.read(target, Paths.entry("site", "site-id", site));
        JsonNode settings = entry(read.value(), "slice", "slice-id", slice);
        long budget = settings.at("/mbr/downlink").asLong();
        List<Group> groups = groups(read.value(), settings);
        long load = groups.stream().mapToLong(Group::load).sum();
        int devices = groups.stream().mapToInt(Group::devices).sum();
        Change change = read.change().because("share the slice's downlink by demand");
        if (load > 0 && budget > 0) {
            long free = budget
                    - groups.stream()
                            .mapToLong(group -> group.limit() * group.devices())
                            .sum();
            ToLongFunction<Group> wanted =
                    group -> (long) (budget / 2.0 * (1.0 / devices + (double) group.load() / load / group.devices()))
                            / GRAIN
                            * GRAIN;
            // Those that give come first: the others get no more than is free.
            groups.sort(Comparator.comparingLong(group -> wanted.applyAsLong(group) - group.limit()));
            for (Group group : groups) {
                long most = Math.clamp(free / group.devices() / GRAIN * GRAIN, 0, STEP);
                long step = Math.clamp(Math.max(GRAIN, wanted.applyAsLong(group)) - group.limit(), -STEP, most);
                free -= step * group.devices();
                String path = read.path() + Paths.entry("device-group", "device-group-id", group.name());
                change.set(path + "/mbr/downlink", group.limit() + step);
            }
        }
        return trimtab.commit(change, Duration.ofSeconds(10));
    }

    private static List<Group> groups(JsonNode site, JsonNode slice) {
        List<Group> groups = new ArrayList<>();
        for (String name : enabled(slice, "device-group", "device-group")) {
            JsonNode group = entry(site, "device-group", "device-group-id", name);
            List<String> devices = enabled(group, "device", "device-id");
            long load = devices.stream()
                    .mapToLong(device -> entry(site, "device", "device-id", device)
                            .at("/measured/throughput")
                            .asLong())
                    .sum();
            if (!devices.isEmpty()) {
                groups.add(new Group(
                        name, devices.size(), group.at("/mbr/downlink").asLong(), load));
            }
        }
        return groups;
    }

    private static List<String> enabled(JsonNode parent, String list, String key) {
        return parent.path(list)
                .valueStream()
                .filter(entry -> entry.path("enable").asBoolean())
                .map(entry -> entry.path(key).asText())
                .toList();
    }

    private static JsonNode entry(JsonNode parent, String list, String key, String value) {
        return parent.path(list)
                .valueStream()
                .filter(entry -> entry.path(key).asText().equals(value))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no " + list + " " + value));
    }
}
