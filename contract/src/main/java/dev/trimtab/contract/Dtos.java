package dev.trimtab.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Conversions of domain values for the records of the API, in which an absent member is null. */
public final class Dtos {
    private Dtos() {}

    public static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    public static <T> @Nullable List<T> nullIfEmpty(List<T> list) {
        return list.isEmpty() ? null : list;
    }

    public static @Nullable Long nullIfZero(long number) {
        return number == 0 ? null : number;
    }

    public static @Nullable Boolean nullIfFalse(boolean flag) {
        return flag ? Boolean.TRUE : null;
    }

    /** A JSON text that is sent as it is, without being parsed. */
    public static @Nullable JsonNode raw(@Nullable String json) {
        return json == null ? null : new POJONode(new RawValue(json));
    }

    /** {@code ROLLED_BACK} becomes {@code rolled-back}. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static <T, R> List<R> each(Collection<T> items, Function<? super T, R> convert) {
        return items.stream().map(convert).toList();
    }
}
