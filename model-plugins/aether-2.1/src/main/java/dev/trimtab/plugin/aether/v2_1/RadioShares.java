package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses radio shares that cannot hold together. A share of 0 is not set. Source: 3GPP TS 28.541, RRMPolicyRatio.
 *
 * <p>These are no constraints of the YANG, because stored configurations may break them. Those stay valid, and can be repaired step by step.
 */
final class RadioShares {
    static final Path PATH = Path.parse("/site/slice/xapp");
    private static final String MIN = "rrm-min";
    private static final String MAX = "rrm-max";
    private static final String DEDICATED = "rrm-dedicated";
    private static final int WHOLE = 100;

    private RadioShares() {}

    static List<Violation> check(SiteChanges site) {
        List<Violation> violations = new ArrayList<>();
        int total = total(site.after());
        boolean isOverbooked = total > WHOLE && total > total(site.before());
        for (Path path : site.written()) {
            JsonNode shares = site.after(path);
            above(path, shares, MIN, MAX)
                    .or(() -> above(path, shares, DEDICATED, MIN))
                    .or(() -> above(path, shares, DEDICATED, MAX))
                    .ifPresent(violations::add);
            if (isOverbooked
                    && reserved(shares) > reserved(site.before().getOrDefault(path, MissingNode.getInstance()))) {
                String leaf = shares.path(MIN).asInt() == reserved(shares) ? MIN : DEDICATED;
                violations.add(violation(
                        path,
                        shares,
                        leaf,
                        "The minimum and dedicated shares of the site's slices would be " + total + " % of the radio.",
                        "radio-overbooked"));
            }
        }
        return violations;
    }

    private static Optional<Violation> above(Path path, JsonNode shares, String lower, String upper) {
        int bound = shares.path(upper).asInt();
        return bound == 0 || shares.path(lower).asInt() <= bound
                ? Optional.empty()
                : Optional.of(violation(
                        path, shares, lower, lower + " must not be above " + upper + ".", "radio-share-order"));
    }

    private static int total(Map<Path, JsonNode> slices) {
        return slices.values().stream().mapToInt(RadioShares::reserved).sum();
    }

    /** The dedicated share is a part of the minimum. */
    private static int reserved(JsonNode shares) {
        return Math.max(shares.path(MIN).asInt(), shares.path(DEDICATED).asInt());
    }

    private static Violation violation(Path path, JsonNode shares, String leaf, String message, String tag) {
        return new Violation(path.child(leaf), "plugin", shares.path(leaf).asText(), message, tag);
    }
}
