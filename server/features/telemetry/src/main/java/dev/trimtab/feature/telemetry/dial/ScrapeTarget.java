package dev.trimtab.feature.telemetry.dial;

import com.google.common.net.InetAddresses;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One entry of Prometheus' HTTP service discovery.
 *
 * @param address host and port
 */
public record ScrapeTarget(String address, Map<String, String> labels) {
    /** A value that is no host and no HTTP URL gives none. The login in a URL is left out. */
    static Stream<ScrapeTarget> of(Bindings.Scrape scrape, VisibleTarget target) {
        LabelledLeaf leaf = scrape.leaf();
        return leaf.in(target.model()).stream()
                .flatMap(_ -> LeafValues.of(leaf.leaves(), target.revealing()).stream())
                .flatMap(found -> url(found.text()).stream()
                        .flatMap(url ->
                                leaf.labelsOf(target, found.path()).map(labels -> of(scrape, url, labels)).stream()));
    }

    private static ScrapeTarget of(Bindings.Scrape scrape, URI url, Map<String, String> ofInstance) {
        Map<String, String> labels = new TreeMap<>(ofInstance);
        labels.putIfAbsent("job", scrape.leaf().name());
        labels.put("__scheme__", url.getScheme());
        labels.put("__metrics_path__", scrape.metricsPath());
        int port = scrape.port() > 0 ? scrape.port() : url.getPort();
        return new ScrapeTarget(url.getHost() + (port < 0 ? "" : ":" + port), labels);
    }

    private static Optional<URI> url(String value) {
        try {
            String host = InetAddresses.isInetAddress(value) && value.contains(":") ? "[" + value + "]" : value;
            return Optional.of(new URI(value.contains("://") ? value : "http://" + host))
                    .filter(url ->
                            url.getHost() != null && Set.of("http", "https").contains(String.valueOf(url.getScheme())));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
