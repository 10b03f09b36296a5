package dev.trimtab.adapter.open5gs;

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

    /** The rate that the core reads from an {@code ambr}; 0 for none. */
    static long read(BsonDocument ambr, String direction) {
        BsonDocument rate = Fields.document(ambr, direction);
        return (long) (Fields.number(rate, "value") * Math.pow(1000, Fields.number(rate, "unit")));
    }

    /** Sets both directions of the member {@code ambr}. A rate that is right already keeps its unit. */
    static void write(BsonDocument holder, long uplink, long downlink) {
        BsonDocument ambr = Fields.ensure(holder, "ambr");
        write(ambr, "downlink", downlink);
        write(ambr, "uplink", uplink);
    }

    private static void write(BsonDocument ambr, String direction, long rate) {
        if (read(ambr, direction) == rate) {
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
