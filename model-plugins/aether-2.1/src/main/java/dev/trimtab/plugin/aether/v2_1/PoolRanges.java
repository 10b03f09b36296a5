package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Keeps fixed addresses out of the ranges that a core assigns dynamically. XPath cannot compare addresses, so the YANG does not say this. */
final class PoolRanges {
    static final Path RANGE = Path.parse("/site/ip-domain/pool-range");
    static final Path FIXED = Path.parse("/site/device/fixed-address");

    private PoolRanges() {}

    static List<Violation> check(ProposedChange change) {
        List<Violation> violations = new ArrayList<>();
        Collection<SiteChanges> addresses = SiteChanges.bySite(change, FIXED);
        for (SiteChanges site : SiteChanges.bySite(change, RANGE)) {
            site.after().forEach((path, json) -> check(path, json, addresses, violations));
        }
        return violations;
    }

    private static void check(Path path, JsonNode json, Collection<SiteChanges> addresses, List<Violation> violations) {
        String first = json.path("first").asText();
        String last = json.path("last").asText();
        if (first.isEmpty() || last.isEmpty()) {
            return; // the model refuses that
        }
        Ipv4Range range = Ipv4Range.of(first, last);
        if (range.first() > range.last()) {
            violations.add(new Violation(
                    path.child("last"), "plugin", last, "The range ends before it starts.", "pool-range-order"));
            return;
        }
        String message = "A fixed address must be outside the pool's range, %s to %s.".formatted(first, last);
        addresses.forEach(site -> site.after().forEach((entry, fixed) -> {
            String address = fixed.path("address").asText();
            boolean isSameSite =
                    entry.elements().getFirst().equals(path.elements().getFirst());
            if (isSameSite && !address.isEmpty() && range.overlaps(Ipv4Range.of(address))) {
                violations.add(
                        new Violation(entry.child("address"), "plugin", address, message, "fixed-address-in-pool"));
            }
        }));
    }
}
