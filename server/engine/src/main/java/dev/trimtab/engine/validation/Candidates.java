package dev.trimtab.engine.validation;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.model.Path;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.type.RangeRestrictedTypeDefinition;

/** The values that one allocation chooses from, in ascending order. */
sealed interface Candidates {

    /** Null if there is none. */
    @Nullable String first();

    /**
     * The next value to try; null after the last.
     *
     * @param obstacle the value of the leaf that took {@code value}; empty if there is none
     */
    @Nullable String after(String value, String obstacle);

    /** Whether a value that the leaf has is from this pool. */
    boolean contains(String value);

    /** Whether a value of this pool may be given to a leaf that does not have it. */
    default boolean isOffered(String value) {
        return true;
    }

    /**
     * The values for one request.
     *
     * @throws FailureException with {@code Malformed} if the options do not fit the leaf, {@code FailedPrecondition} if it has no pool
     */
    static Candidates of(Pool pool, XNode leaf, Path path, Allocation wanted) {
        if (Pool.isInteger(pool.leaf())) {
            return integers(requireNonNull(Pool.integerType(pool.leaf())), path, wanted);
        }
        IpPrefix given = IpPrefix.parse(wanted.pool());
        if (!wanted.pool().isEmpty() && (given == null || !wanted.pool().contains("/"))) {
            throw malformed(path, "'pool' is a prefix, such as 10.0.0.64/26");
        }
        Containment containment =
                pool.containments().isEmpty() ? null : pool.containments().getFirst();
        boolean isIpv6 = given == null ? wanted.length() > Integer.SIZE : given.bits() > Integer.SIZE;
        IpPrefix subnet = containment == null ? null : containment.prefix(leaf, isIpv6);
        IpPrefix from = given == null ? subnet : given;
        if (from == null) {
            throw new Failure.FailedPrecondition("cannot allocate " + path
                            + ": the prefix that it lies in is not configured; configure it, or give a 'pool'")
                    .asException();
        }
        if (subnet != null && !subnet.contains(from)) {
            throw malformed(path, "the pool " + from + " is not in the prefix that the leaf must lie in");
        }
        var found = new Addresses(
                from,
                subnet == null ? from : subnet,
                wanted.length(),
                containment == null ? TreeRangeSet.create() : containment.reserved(leaf, from.bits()));
        LeafType type = requireNonNull(pool.leaf().type());
        if (wanted.length() > from.bits() || !type.takes(found.text(from.withLength(wanted.length())))) {
            throw malformed(
                    path,
                    wanted.length() == 0 && type.takes(from.toString())
                            ? "give the 'length' of the prefix, such as 25"
                            : "the leaf takes no " + (wanted.length() == 0 ? "address" : "prefix of this length")
                                    + " from that pool");
        }
        return found;
    }

    private static Candidates integers(LeafType type, Path path, Allocation wanted) {
        Matcher given = Integers.RANGE.matcher(wanted.pool());
        if (wanted.length() > 0 || (!wanted.pool().isEmpty() && !given.matches())) {
            throw malformed(path, "an integer has no 'length', and its 'pool' is a range, such as 800..899");
        }
        var definition = (RangeRestrictedTypeDefinition<?, ?>) type.resolved().definition();
        var allowed = TreeRangeSet.<BigInteger>create();
        for (Range<?> range :
                definition.getRangeConstraint().orElseThrow().getAllowedRanges().asRanges()) {
            allowed.add(Range.closed(
                    new BigInteger(range.lowerEndpoint().toString()),
                    new BigInteger(range.upperEndpoint().toString())));
        }
        if (wanted.pool().isEmpty()) {
            return new Integers(allowed);
        }
        var low = new BigInteger(given.group(1));
        var high = new BigInteger(given.group(2));
        if (low.compareTo(high) > 0) {
            throw malformed(path, "the pool " + wanted.pool() + " ends before it starts");
        }
        return new Integers(allowed.subRangeSet(Range.closed(low, high)));
    }

    private static FailureException malformed(Path path, String reason) {
        return new Failure.Malformed(path, "cannot allocate " + path + ": " + reason).asException();
    }

    /** Closed ranges of integers. */
    record Integers(RangeSet<BigInteger> ranges) implements Candidates {
        private static final Pattern RANGE = Pattern.compile("(-?\\d+)\\.\\.(-?\\d+)");

        @Override
        public @Nullable String first() {
            return ranges.isEmpty() ? null : ranges.span().lowerEndpoint().toString();
        }

        @Override
        public @Nullable String after(String value, String obstacle) {
            return new Integers(ranges.subRangeSet(Range.atLeast(new BigInteger(value).add(BigInteger.ONE)))).first();
        }

        @Override
        public boolean contains(String value) {
            return ranges.contains(new BigDecimal(value).toBigInteger());
        }
    }

    /**
     * The addresses of a prefix, or its parts of one length.
     *
     * @param subnet the prefix whose network and broadcast addresses no host gets
     * @param length 0 for addresses
     */
    record Addresses(IpPrefix pool, IpPrefix subnet, int length, RangeSet<BigInteger> reserved) implements Candidates {
        @Override
        public @Nullable String first() {
            return within(pool.withLength(length == 0 ? pool.bits() : length));
        }

        @Override
        public @Nullable String after(String value, String obstacle) {
            IpPrefix tried = requireNonNull(IpPrefix.parse(value));
            RangeSet<BigInteger> inTheWay = reserved.subRangeSet(range(tried));
            if (!inTheWay.isEmpty()) {
                BigInteger end = requireNonNull(reserved.rangeContaining(
                                inTheWay.span().upperEndpoint().subtract(BigInteger.ONE)))
                        .upperEndpoint();
                return within(new IpPrefix(end.subtract(BigInteger.ONE), tried.length(), tried.bits()).next());
            }
            IpPrefix taken = IpPrefix.parse(obstacle);
            return within((taken != null && taken.contains(tried) ? taken : tried)
                    .next()
                    .withLength(tried.length()));
        }

        private @Nullable String within(IpPrefix candidate) {
            return pool.contains(candidate) ? text(candidate) : null;
        }

        private String text(IpPrefix candidate) {
            return length == 0 ? candidate.address() : candidate.toString();
        }

        @Override
        public boolean contains(String value) {
            IpPrefix parsed = IpPrefix.parse(value);
            return parsed != null && pool.contains(parsed);
        }

        @Override
        public boolean isOffered(String value) {
            IpPrefix parsed = requireNonNull(IpPrefix.parse(value));
            return (length == 0 ? subnet.isHost(parsed) : parsed.length() == length)
                    && !reserved.intersects(range(parsed));
        }

        private static Range<BigInteger> range(IpPrefix prefix) {
            return Range.closedOpen(prefix.first(), prefix.first().add(prefix.size()));
        }
    }
}
