package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/** A bit rate in each direction, in bit/s. 0 stands for one that is not set. */
record Limit(long uplink, long downlink) {
    static final Limit NONE = new Limit(0, 0);

    /** Reads a container of the model. */
    static Limit of(JsonNode json) {
        return new Limit(json.path("uplink").asLong(), json.path("downlink").asLong());
    }

    static Limit highest(Stream<Limit> limits) {
        return limits.reduce(
                NONE,
                (one, other) -> new Limit(Math.max(one.uplink, other.uplink), Math.max(one.downlink, other.downlink)));
    }

    /** Adds it as a container of the model, if it has a rate. */
    void putInto(ObjectNode parent, String name) {
        if (uplink != 0) {
            parent.withObjectProperty(name).put("uplink", Long.toString(uplink));
        }
        if (downlink != 0) {
            parent.withObjectProperty(name).put("downlink", Long.toString(downlink));
        }
    }

    /** One limit in the directions that this one sets, and another in the rest. */
    Limit choose(Limit whereSet, Limit elsewhere) {
        return new Limit((uplink == 0 ? elsewhere : whereSet).uplink, (downlink == 0 ? elsewhere : whereSet).downlink);
    }

    Limit atMost(Limit other) {
        return new Limit(Math.min(uplink, other.uplink), Math.min(downlink, other.downlink));
    }

    /** It becomes {@code now} in each direction in which it is as it {@code was}. */
    Limit changed(Limit was, Limit now) {
        return new Limit(
                uplink == was.uplink ? now.uplink : uplink, downlink == was.downlink ? now.downlink : downlink);
    }

    boolean isComplete() {
        return uplink != 0 && downlink != 0;
    }

    boolean isExact() {
        return (uplink == 0 || Rates.isExact(uplink)) && (downlink == 0 || Rates.isExact(downlink));
    }

    @Override
    public String toString() {
        return "%d bit/s up, %d bit/s down".formatted(uplink, downlink);
    }
}
