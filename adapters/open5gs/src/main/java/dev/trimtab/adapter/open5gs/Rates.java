package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.math.BigInteger;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** Bit rates as documents have them: {@code value} times 1000 to the power of {@code unit}. */
final class Rates {
    /** The most kbit/s that fit a value. */
    static final long MAX = Integer.MAX_VALUE * 1000L;

    private static final int UNIT_MAX = 4;

    private Rates() {}

    /** The UDR hands on whole kbit/s, and takes a rate of 0 for a missing one. */
    static boolean isExact(long rate) {
        return rate > 0 && rate <= MAX && rate % 1000 == 0;
    }

    /** Reads a container of the model, and refuses a rate that the core would not get as it is. */
    static Limit of(ConfigNode container) throws UntranslatableException {
        return of(container, Limit.NONE);
    }

    /** @param total the subscriber's limit. Only under one may a rate be 0, which the core takes for unlimited */
    static Limit of(ConfigNode container, Limit total) throws UntranslatableException {
        return new Limit(of(container, "uplink", total.uplink()), of(container, "downlink", total.downlink()));
    }

    private static long of(ConfigNode container, String direction, long total) throws UntranslatableException {
        if (!container.has(direction)) {
            return 0;
        }
        long rate = container.unsigned(direction, BigInteger.valueOf(MAX)).longValue();
        if (rate == 0 ? total == 0 : !isExact(rate)) {
            throw new UntranslatableException(
                    container.path().child(direction),
                    Long.toString(rate),
                    "Open5GS takes whole kbit/s, from 1000 bit/s"
                            + (rate == 0
                                    ? ". A group's mbr may be 0, for unlimited, if the group has open5gs/subscriber-mbr"
                                    : ""));
        }
        return rate;
    }

    /** What the core reads from a field such as {@code ambr}. */
    static Limit read(BsonDocument holder, String field) {
        BsonDocument both = Fields.document(holder, field);
        return new Limit(rate(both, "uplink"), rate(both, "downlink"));
    }

    private static long rate(BsonDocument ambr, String direction) {
        BsonDocument rate = Fields.document(ambr, direction);
        return (long) (Fields.number(rate, "value") * Math.pow(1000, Fields.number(rate, "unit")));
    }

    /** A rate that is right already keeps its unit. */
    static void write(BsonDocument holder, String field, Limit limit) {
        if (!read(holder, field).equals(limit)) {
            BsonDocument both = Fields.ensure(holder, field);
            write(both, "downlink", limit.downlink());
            write(both, "uplink", limit.uplink());
        }
    }

    private static void write(BsonDocument ambr, String direction, long rate) {
        if (rate(ambr, direction) == rate) {
            return;
        }
        if (rate == 0) {
            ambr.remove(direction);
            return;
        }
        long value = rate;
        int unit = 0;
        while (unit < UNIT_MAX && (value % 1000 == 0 || value > Integer.MAX_VALUE)) {
            value /= 1000;
            unit++;
        }
        Fields.ensure(ambr, direction)
                .append("value", new BsonInt32((int) value))
                .append("unit", new BsonInt32(unit));
    }
}
