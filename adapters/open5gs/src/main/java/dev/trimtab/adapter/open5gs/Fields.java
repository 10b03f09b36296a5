package dev.trimtab.adapter.open5gs;

import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Reads fields as the core does: one of another BSON type is as good as missing. */
final class Fields {
    private Fields() {}

    static int number(BsonDocument holder, String name) {
        return holder.get(name) instanceof BsonInt32 number ? number.getValue() : 0;
    }

    static boolean isFromOneTo(int most, BsonDocument holder, String name) {
        return number(holder, name) >= 1 && number(holder, name) <= most;
    }

    static String text(BsonDocument holder, String name) {
        return holder.get(name) instanceof BsonString text ? text.getValue() : "";
    }

    static BsonDocument document(BsonDocument holder, String name) {
        return holder.get(name) instanceof BsonDocument document ? document : new BsonDocument();
    }

    static List<BsonValue> array(BsonDocument holder, String name) {
        return holder.get(name) instanceof BsonArray array ? array : List.of();
    }

    static List<String> texts(BsonDocument holder, String name) {
        return array(holder, name).stream()
                .filter(BsonValue::isString)
                .map(value -> value.asString().getValue())
                .toList();
    }

    static BsonArray texts(List<String> values) {
        return new BsonArray(values.stream().map(BsonString::new).toList());
    }

    /** The document in a field, which is put there if it is missing. */
    static BsonDocument ensure(BsonDocument holder, String name) {
        BsonDocument document = document(holder, name);
        holder.put(name, document);
        return document;
    }
}
