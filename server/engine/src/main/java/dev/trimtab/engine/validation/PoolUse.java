package dev.trimtab.engine.validation;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.Path;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * How much is taken of a prefix that {@code tc:inside} makes a pool.
 *
 * @param path of the leaf that has the prefix
 * @param taken addresses that leaves have, that are reserved, or that no host can get
 */
public record PoolUse(Path path, IpPrefix prefix, BigInteger taken) {
    /** The pools of a configuration from which something is allocated. It reads every leaf that has one. */
    public static List<PoolUse> all(Validator validator, NormalizedNode root) {
        Map<XNode, RangeSet<BigInteger>> taken = new HashMap<>();
        XNode cursor = validator.cursor(root);
        for (Pool pool : validator.pools()) {
            if (pool.canAllocate()
                    && !pool.claims().isEmpty()
                    && !pool.containments().isEmpty()) {
                instances(cursor, pool.leaf())
                        .forEach(leaf -> add(leaf, pool.containments().getFirst(), taken));
            }
        }
        return taken.entrySet().stream()
                .map(pool -> of(pool.getKey(), pool.getValue()))
                .toList();
    }

    private static Stream<XNode> instances(XNode root, XSchema schema) {
        XSchema parent = schema.parent();
        return parent == null
                ? Stream.of(root)
                : instances(root, parent).flatMap(node -> node.children(schema).stream());
    }

    private static void add(XNode leaf, Containment containment, Map<XNode, RangeSet<BigInteger>> taken) {
        leaf.tree().beginEvaluation();
        IpPrefix value = IpPrefix.parse(leaf.text());
        for (XNode source : containment.sources(leaf)) {
            IpPrefix pool = IpPrefix.parse(source.text());
            if (value != null && pool != null && pool.contains(value) && !pool.equals(value)) {
                taken.computeIfAbsent(source, _ -> unusable(leaf, containment, pool))
                        .add(range(value));
            }
        }
    }

    private static RangeSet<BigInteger> unusable(XNode leaf, Containment containment, IpPrefix pool) {
        RangeSet<BigInteger> ranges = containment.reserved(leaf, pool.bits());
        Stream.of(pool.first(), pool.last())
                .map(end -> new IpPrefix(end, pool.bits(), pool.bits()))
                .filter(end -> !leaf.text().contains("/") && !pool.isHost(end))
                .forEach(end -> ranges.add(range(end)));
        return ranges;
    }

    private static PoolUse of(XNode source, RangeSet<BigInteger> ranges) {
        IpPrefix prefix = Objects.requireNonNull(IpPrefix.parse(source.text()));
        BigInteger taken = ranges.subRangeSet(range(prefix)).asRanges().stream()
                .map(range -> range.upperEndpoint().subtract(range.lowerEndpoint()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        return new PoolUse(Paths.of(source), prefix, taken);
    }

    private static Range<BigInteger> range(IpPrefix prefix) {
        return Range.closedOpen(prefix.first(), prefix.last().add(BigInteger.ONE));
    }

    /** Rounded down. */
    public int percent() {
        return taken.multiply(BigInteger.valueOf(100)).divide(prefix.size()).intValue();
    }
}
