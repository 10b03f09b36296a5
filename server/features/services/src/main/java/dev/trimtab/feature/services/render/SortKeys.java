package dev.trimtab.feature.services.render;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The value and the rank of a claim on a member of an ordered list. Both sort as text. */
final class SortKeys {
    private static final int DIGITS = 2 * Integer.BYTES;

    private SortKeys() {}

    /** Where a member stands: somewhere before or after another one. */
    record Side(boolean isBefore, NodeKey neighbour) {
        /** What it adds to a sort key. */
        String text() {
            return (isBefore ? "<" : ">") + neighbour.name();
        }

        boolean holds(int member, int ofNeighbour) {
            return isBefore ? member < ofNeighbour : member > ofNeighbour;
        }
    }

    /** Sorts by the rule's order, then by the position in the rule. */
    static String of(int order, int position) {
        return HexFormat.of().toHexDigits(order ^ Integer.MIN_VALUE)
                + HexFormat.of().toHexDigits(position);
    }

    /** Adjacent members of a rule's value stay together in each pass of its loops. */
    static String rank(int series, IntStream loops, int position) {
        return IntStream.concat(IntStream.concat(IntStream.of(series), loops), IntStream.of(position))
                .mapToObj(HexFormat.of()::toHexDigits)
                .collect(Collectors.joining());
    }

    static int order(Claim claim) {
        return HexFormat.fromHexDigits(claim.value(), 0, DIGITS) ^ Integer.MIN_VALUE;
    }

    /** Empty if the rule has neither {@code before} nor {@code after}. */
    static Optional<Side> side(Claim claim) {
        String text = claim.value().substring(2 * DIGITS);
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Side(text.startsWith("<"), new NodeKey(claim.node().parent(), text.substring(1))));
    }
}
