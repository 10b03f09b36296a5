package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.engine.xpath.Operand;
import dev.trimtab.engine.xpath.XNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An {@code inside} statement: a leaf's IP address or prefix lies in the prefix that another leaf has. */
final class Containment {
    private final Operand outer;
    private final List<Operand> reserved;
    private final String message;

    Containment(ConstraintStatement statement, Operands operands, RuleIndex.Builder rules) {
        this.outer = operands.of(statement);
        this.reserved = operands.all(statement, "reserved");
        this.message = statement.argumentOf("message").orElse("An address lies in its prefix");
        rules.add(Rule.of(
                operands.leaf(), operands.readings(List.of(outer), rules), (leaf, _, report) -> check(leaf, report)));
    }

    /** The prefix that the value must lie in; null if the expression gives none. */
    @Nullable IpPrefix prefix(XNode leaf) {
        List<String> texts = outer.texts(leaf);
        return texts.isEmpty() ? null : IpPrefix.parse(texts.getFirst());
    }

    /** The leaves that give the prefix. */
    List<XNode> sources(XNode leaf) {
        return outer.nodes(leaf);
    }

    /** The addresses that allocation skips. */
    Set<IpPrefix> reserved(XNode leaf) {
        return reserved.stream()
                .flatMap(operand -> operand.texts(leaf).stream())
                .map(IpPrefix::parse)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private void check(XNode leaf, Report report) {
        IpPrefix prefix = prefix(leaf);
        if (prefix == null) {
            return;
        }
        IpPrefix value = IpPrefix.parse(leaf.text());
        boolean isInside = value != null && prefix.contains(value);
        if (value != null && isInside && (leaf.text().contains("/") || prefix.isHost(value))) {
            return;
        }
        List<XNode> sources = sources(leaf);
        String where = sources.isEmpty()
                ? prefix.toString()
                : Report.shown(sources.getFirst()) + " at " + Paths.of(sources.getFirst());
        String how = isInside ? "is the network or broadcast address of " : "is not in ";
        report.add(leaf, "inside", message + ": it " + how + where, "outside-prefix");
    }
}
