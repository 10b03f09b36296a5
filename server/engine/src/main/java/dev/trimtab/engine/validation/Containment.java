package dev.trimtab.engine.validation;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.engine.xpath.Operand;
import dev.trimtab.engine.xpath.XNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An {@code inside} statement: a leaf's IP address or prefix lies in the prefix that another leaf has. */
final class Containment {
    private final Operand outer;
    private final List<Reserved> reserved;
    private final String message;

    /** @param through the name of the sibling with a range's last address; empty for single addresses */
    private record Reserved(Operand first, String through) {}

    Containment(ConstraintStatement statement, Operands operands, RuleIndex.Builder rules) {
        this.outer = operands.of(statement);
        this.reserved = statement.all("reserved").stream()
                .map(each -> new Reserved(
                        operands.of(each), each.argumentOf("through").orElse("")))
                .toList();
        this.message = statement.argumentOf("message").orElse("An address lies in its prefix");
        rules.add(Rule.of(
                operands.leaf(), operands.readings(List.of(outer), rules), (leaf, _, report) -> check(leaf, report)));
    }

    /** The prefix that a value of a family must lie in: one of that family, or else any. Null if the expression gives none. */
    @Nullable IpPrefix prefix(XNode leaf, boolean isIpv6) {
        List<String> texts = outer.texts(leaf);
        return texts.isEmpty()
                ? null
                : IpPrefix.parse(texts.stream()
                        .filter(text -> text.contains(":") == isIpv6)
                        .findFirst()
                        .orElse(texts.getFirst()));
    }

    /** The addresses of one family that allocation skips. */
    RangeSet<BigInteger> reserved(XNode leaf, int bits) {
        RangeSet<BigInteger> ranges = TreeRangeSet.create();
        for (Reserved each : reserved) {
            if (each.through().isEmpty()) {
                each.first().texts(leaf).forEach(text -> add(ranges, bits, text, text));
            } else {
                each.first().nodes(leaf).stream()
                        .filter(node -> !node.equals(leaf))
                        .forEach(node -> add(ranges, bits, node.text(), last(node, each.through())));
            }
        }
        return ranges;
    }

    private static String last(XNode first, String sibling) {
        return Objects.requireNonNull(first.parent()).children().stream()
                .filter(node -> node.schema().node().qname().getLocalName().equals(sibling))
                .findFirst()
                .orElse(first)
                .text();
    }

    /** The ends may come in either order. */
    private static void add(RangeSet<BigInteger> ranges, int bits, String from, String to) {
        IpPrefix one = IpPrefix.parse(from);
        IpPrefix other = IpPrefix.parse(to);
        if (one != null && other != null && one.bits() == bits && other.bits() == bits) {
            ranges.add(Range.closedOpen(
                    one.first().min(other.first()), one.last().max(other.last()).add(BigInteger.ONE)));
        }
    }

    private void check(XNode leaf, Report report) {
        IpPrefix prefix = prefix(leaf, leaf.text().contains(":"));
        if (prefix == null) {
            return;
        }
        IpPrefix value = IpPrefix.parse(leaf.text());
        boolean isInside = value != null && prefix.contains(value);
        if (value != null && isInside && (leaf.text().contains("/") || prefix.isHost(value))) {
            return;
        }
        List<XNode> sources = outer.nodes(leaf).stream()
                .filter(node -> prefix.equals(IpPrefix.parse(node.text())))
                .toList();
        String where = sources.isEmpty()
                ? prefix.toString()
                : Report.shown(sources.getFirst()) + " at " + Paths.of(sources.getFirst());
        String how = isInside ? "is the network or broadcast address of " : "is not in ";
        report.add(leaf, "inside", message + ": it " + how + where, "outside-prefix");
    }
}
