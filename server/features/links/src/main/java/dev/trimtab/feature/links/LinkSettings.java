package dev.trimtab.feature.links;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings below {@code /system/links}. */
record LinkSettings(List<Pairing> plans, List<Filter> filters) {
    static final Path PATH = Path.parse("/system/links");
    static final Path TARGETS = Path.parse("/system/targets");

    static Path target(String name) {
        return TARGETS.child(new PathElement("target", Map.of("name", name)));
    }

    static int defaultPort(String protocol) {
        return protocol.equals("netconf") ? 830 : 9339;
    }

    record NetBox(String url, String credentials, Duration interval) {
        /** A failed reading is repeated sooner than a long interval would. */
        private static final Duration RETRY = Duration.ofSeconds(30);

        boolean isDue(Instant last, boolean hasFailed, Instant now) {
            Duration age = Duration.between(last, now).abs();
            return age.compareTo(interval) >= 0 || (hasFailed && age.compareTo(RETRY) >= 0);
        }
    }

    /** A plan, which is in a target or in NetBox, and the targets that are compared with it. */
    record Pairing(
            String name,
            String selector,
            String site,
            Duration delay,
            @Nullable TargetId target,
            @Nullable NetBox netbox) {
        Path entry() {
            return PATH.child(new PathElement("plan", Map.of("name", name)));
        }
    }

    /** Some of NetBox's devices, and what their targets are like. */
    record Filter(
            String name,
            NetBox netbox,
            List<String> sites,
            List<String> roles,
            List<String> platforms,
            List<String> tags,
            List<String> status,
            String model,
            String version,
            String credentials,
            String protocol,
            @Nullable Integer port,
            List<String> networks,
            boolean dryRun) {
        Path entry() {
            return PATH.child(new PathElement("filter", Map.of("name", name)));
        }

        /** No account has a colon in its name. */
        String author() {
            return "netbox:" + name;
        }

        boolean isNetconf() {
            return protocol.equals("netconf");
        }

        int portOrDefault() {
            return Objects.requireNonNullElse(port, defaultPort(protocol));
        }

        /** Slugs have no character that a query would have to escape. */
        String query() {
            return Map.of("site", sites, "role", roles, "platform", platforms, "tag", tags, "status", status)
                    .entrySet()
                    .stream()
                    .flatMap(one -> one.getValue().stream().map(value -> "&" + one.getKey() + "=" + value))
                    .collect(Collectors.joining());
        }

        /** NetBox ignores a filter that it does not know, and then answers with everything. */
        boolean matches(JsonNode device) {
            return Map.of(
                                    "/site/slug",
                                    sites,
                                    "/role/slug",
                                    roles,
                                    "/platform/slug",
                                    platforms,
                                    "/status/value",
                                    status)
                            .entrySet()
                            .stream()
                            .allMatch(one -> one.getValue().isEmpty()
                                    || one.getValue()
                                            .contains(device.at(one.getKey()).asText()))
                    && device.path("tags").findValuesAsText("slug").containsAll(tags);
        }
    }
}
