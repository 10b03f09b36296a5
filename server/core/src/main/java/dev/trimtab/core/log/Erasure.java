package dev.trimtab.core.log;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Longs;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Names the secrets to remove from committed transactions. It needs no model, so that every replica can carry it
 * out. See ADR 104.
 *
 * @param model only changes in this model are looked at
 * @param places the secrets at and below these are erased; their keys are canonical
 * @param masks the JSON that takes the place of each secret of the model, by the plain names of its path: {@code /site/sim-card/keys/k}
 * @param upTo the last transaction that is looked at
 */
public record Erasure(TargetId target, ModelId model, List<Path> places, Map<String, String> masks, long upTo) {

    /** The record that every erasure writes anew. Its value is the index of the newest transaction at that time. */
    static final String RECORD = "erasure";

    public Erasure {
        places = List.copyOf(places);
        masks = Collections.unmodifiableMap(new TreeMap<>(masks));
    }

    /**
     * The newest erasure of a store.
     *
     * @param number grows with each one; 0 if there was none
     * @param after no configuration from this transaction on has what was erased
     */
    public record Latest(long number, long after) {

        public static Latest of(RecordStore store) {
            return store.find(RECORD)
                    .map(record -> new Latest(record.version(), Longs.fromByteArray(record.value())))
                    .orElse(new Latest(0, 0));
        }
    }

    /** The same for some of its places. */
    public Erasure of(List<Path> some) {
        return new Erasure(target, model, some, masks, upTo);
    }

    public void writeTo(DataOutput out) throws IOException {
        out.writeUTF(target.value());
        out.writeUTF(model.name());
        out.writeUTF(model.version());
        StoreFormat.writeList(places, out, (place, to) -> to.writeUTF(place.toString()));
        StoreFormat.writeList(List.copyOf(masks.entrySet()), out, (mask, to) -> {
            to.writeUTF(mask.getKey());
            to.writeUTF(mask.getValue());
        });
        out.writeLong(upTo);
    }

    public static Erasure readFrom(DataInput in) throws IOException {
        return new Erasure(
                new TargetId(in.readUTF()),
                new ModelId(in.readUTF(), in.readUTF()),
                StoreFormat.readList(in, from -> Path.parse(from.readUTF())),
                ImmutableMap.copyOf(StoreFormat.readList(in, from -> Map.entry(from.readUTF(), from.readUTF()))),
                in.readLong());
    }
}
