package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Splits ranges of ports that are too wide for one rule, as far as the core has room for more rules, and says what does not fit.
 * {@link CoreCheck} refuses that unless the core has it already.
 */
final class RuleRoom {
    /** The order in which the PCF numbers the rules. */
    private static final Comparator<JsonNode> NUMBERING = Comparator.comparing(Bodies::plmn)
            .thenComparingInt(slice -> slice.at("/slice-id/sst").asInt())
            .thenComparing(slice -> slice.at("/slice-id/sd").asText());

    private RuleRoom() {}

    /** How the core has a range; in this order they get room. */
    private enum Held {
        SPLIT,
        NOT_YET,
        WHOLE
    }

    private record Range(WantedObject slice, JsonNode rule, Held held) {}

    static void settle(Combination all) {
        all.objects(Kinds.NETWORK_SLICE).forEach((core, slices) -> split(all, slices, ofCore(all, core, slices)));
        all.objects(Kinds.NETWORK_SLICE).forEach((core, slices) -> {
            List<JsonNode> ofCore = ofCore(all, core, slices);
            tellMissingMasks(all, slices, ofCore);
            tellOverflow(all, slices, ofCore);
        });
    }

    private static List<JsonNode> ofCore(Combination all, URI core, List<WantedObject> own) {
        return Stream.concat(
                        own.stream().map(WantedObject::body), all.ofOtherTargets(Kinds.NETWORK_SLICE, core).stream())
                .toList();
    }

    private static void split(Combination all, List<WantedObject> slices, List<JsonNode> ofCore) {
        int room = Rules.AT_CORE_MAX - count(ofCore.stream());
        Map<ObjectKey, List<JsonNode>> changed = new HashMap<>();
        for (Range range : wide(all, slices)) {
            int more = Rules.pieces(range.rule()) - 1;
            if (more <= room || range.held() == Held.SPLIT) {
                room -= more;
                List<JsonNode> rules = changed.computeIfAbsent(
                        range.slice().key(),
                        _ -> new ArrayList<>(Bodies.rules(range.slice().body())));
                int at = rules.indexOf(range.rule());
                rules.remove(at);
                rules.addAll(at, Rules.split(range.rule()));
                tellRates(all, range.rule());
            } else {
                tellSkipped(all, range);
            }
        }
        for (WantedObject slice : slices) {
            List<JsonNode> rules = changed.get(slice.key());
            if (rules != null) {
                all.replace(slice, slice.body().deepCopy().set(Bodies.RULES, Rules.distinct(rules)));
            }
        }
    }

    /** In the order in which they get room; of those that the core has alike, those that deny come first. */
    private static List<Range> wide(Combination all, List<WantedObject> slices) {
        return slices.stream()
                .flatMap(slice -> Bodies.rules(slice.body()).stream()
                        .filter(rule -> Rules.pieces(rule) > 1)
                        .map(rule -> new Range(slice, rule, held(all, slice, rule))))
                .sorted(Comparator.comparing(Range::held)
                        .thenComparing(
                                range -> range.rule().path("action").asText().equals("permit")))
                .toList();
    }

    private static Held held(Combination all, WantedObject slice, JsonNode rule) {
        JsonNode accepted = all.accepted(slice.key()).orElse(MissingNode.getInstance());
        if (Rules.has(accepted, rule)) {
            return Held.WHOLE;
        }
        return Rules.split(rule).stream().allMatch(piece -> Rules.has(accepted, piece)) ? Held.SPLIT : Held.NOT_YET;
    }

    private static void tellRates(Combination all, JsonNode rule) {
        int pieces = Rules.pieces(rule);
        for (String direction : List.of("uplink", "downlink")) {
            long rate = rule.path("app-mbr-" + direction).asLong();
            if (rate > 0 && rule.path("action").asText().equals("permit")) {
                Origins.endpoints(all.configuration(), rule)
                        .forEach(endpoint -> all.differs(
                                endpoint.child("mbr").child(direction),
                                rate + " bit/s for each of " + pieces + " ranges of ports, " + rate * pieces
                                        + " bit/s together",
                                "The core needs a rule for each " + Rules.PORTS_MAX
                                        + " ports, and limits each rule by itself. Name fewer ports, or all."));
            }
        }
    }

    private static void tellSkipped(Combination all, Range range) {
        for (Path filter : Origins.filters(all.configuration(), range.slice(), range.rule())) {
            all.differs(
                    filter,
                    "no rule to " + Rules.words(range.rule()),
                    "The user plane skips a rule for more than " + Rules.PORTS_MAX
                            + " ports, and the core has no room to split it. Name fewer ports, or all.");
        }
    }

    private static void tellMissingMasks(Combination all, List<WantedObject> slices, List<JsonNode> ofCore) {
        Map<String, Set<RuleShape>> shapes = RuleShape.byUserPlane(ofCore);
        for (WantedObject slice : slices) {
            if (shapes.getOrDefault(SharedInventory.upfName(slice.body()), Set.of())
                            .size()
                    > RuleShape.AT_USER_PLANE_MAX) {
                all.differs(
                        slice.origin(),
                        "only some of its filters and default behavior",
                        "The slice's user plane has no room for all filtering rules, so denied traffic may pass. It holds "
                                + RuleShape.AT_USER_PLANE_MAX
                                + " kinds of rules. Use fewer different prefix lengths in the applications, then restart the user plane.");
            }
        }
    }

    /**
     * The shapes that a slice adds to a user plane that then has too many. The rules of one user plane may stay as they are, also under
     * another name.
     */
    static Set<RuleShape> excess(JsonNode slice, Collection<JsonNode> before, Collection<JsonNode> after) {
        Set<RuleShape> all = RuleShape.beside(slice, after);
        if (all.size() <= RuleShape.AT_USER_PLANE_MAX
                || RuleShape.byUserPlane(before).values().stream().anyMatch(old -> old.containsAll(all))) {
            return Set.of();
        }
        return Sets.difference(RuleShape.ofSlice(slice), RuleShape.beside(slice, before));
    }

    private static void tellOverflow(Combination all, List<WantedObject> slices, List<JsonNode> ofCore) {
        if (count(ofCore.stream()) <= Rules.AT_CORE_MAX) {
            return;
        }
        for (WantedObject slice : slices) {
            int last = lastNumber(slice.body(), ofCore);
            if (last > Rules.AT_CORE_MAX) {
                all.differs(
                        slice.origin(),
                        "flow numbers up to " + (2 * last - 1) + ", of which those above 63 are not valid",
                        "The slices of the core have more than " + Rules.AT_CORE_MAX
                                + " filtering rules together, so the flow numbers of this slice overflow.");
            }
        }
    }

    /** Which of the core's rules the last one of a slice is, from 1. */
    static int lastNumber(JsonNode slice, Collection<JsonNode> ofCore) {
        return count(ofCore.stream().filter(other -> NUMBERING.compare(other, slice) <= 0));
    }

    static int count(Stream<? extends JsonNode> slices) {
        return slices.mapToInt(slice -> slice.path(Bodies.RULES).size()).sum();
    }
}
