package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.queries.list.NaturalOrder;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The order that the parameter {@code sort} asks for. A cursor is a place in it, so paging goes on after a target that is gone. */
final class TargetOrder {
    private final String column;
    private final Comparator<Place> order;

    /** @param key null if the value is not known, and in the order of names */
    record Place(String name, @Nullable String key) {
        /** A colon can separate the parts of a cursor, since no target's name has one. */
        static Place ofCursor(String cursor) {
            String[] parts = cursor.split(":", 2);
            return new Place(parts[0], parts.length > 1 ? parts[1] : null);
        }

        String cursor() {
            return key == null ? name : name + ":" + key;
        }
    }

    /** @param sort a column, with a minus for the reverse order; null for the order of the names' characters */
    TargetOrder(@Nullable String sort) {
        boolean isReverse = sort != null && sort.startsWith("-");
        column = sort == null ? "name" : sort.substring(isReverse ? 1 : 0);
        if (!TargetColumns.NAMES.contains(column)) {
            throw Json.malformed("query parameter 'sort' is '" + sort + "'; known are " + TargetColumns.NAMES);
        }
        Comparator<String> ascending = sort == null ? String::compareTo : NaturalOrder::compare;
        Comparator<String> asked = isReverse ? ascending.reversed() : ascending;
        order = column.equals("name")
                ? Comparator.comparing(Place::name, asked)
                : Comparator.comparing(Place::key, Comparator.nullsLast(asked)).thenComparing(Place::name, ascending);
    }

    Comparator<Place> comparator() {
        return order;
    }

    Place place(VisibleTarget target, TargetColumns columns) {
        return new Place(
                TargetColumns.id(target).value(),
                column.equals("name") ? null : columns.sortKey(column, target).orElse(null));
    }
}
