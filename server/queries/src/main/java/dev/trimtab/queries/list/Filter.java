package dev.trimtab.queries.list;

import dev.trimtab.core.read.LeafValues;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.IdRange;
import dev.trimtab.engine.type.LeafType;
import java.util.Locale;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;

/** Selects entries of a list by the values of their leaves. A leaf that the reader may not see has no value. */
public sealed interface Filter {

    /**
     * Reads a condition such as {@code qci > 3 and not (name contains 'test' or mbr/uplink)}.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}, naming the place of the mistake
     */
    static Filter parse(Instance list, String text) {
        return new FilterParser(list, text, name -> LeafPath.of(list, name)).filter();
    }

    boolean matches(VisibleList sight, DataContainerNode entry);

    /** Both hold. */
    record And(Filter left, Filter right) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            return left.matches(sight, entry) && right.matches(sight, entry);
        }
    }

    /** One of them holds, or both. */
    record Or(Filter left, Filter right) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            return left.matches(sight, entry) || right.matches(sight, entry);
        }
    }

    /** It does not hold. */
    record Not(Filter negated) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            return !negated.matches(sight, entry);
        }
    }

    /** The leaf has a value. */
    record Present(LeafPath leaf) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            return leaf.any(sight, entry, _ -> true);
        }
    }

    /** A value of the leaf satisfies a comparison with a given value. */
    record Compares(LeafPath leaf, Comparison comparison, LeafValue with) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            return leaf.any(sight, entry, this::holdsOf);
        }

        /** A range satisfies it if one of its IDs does. */
        private boolean holdsOf(Object value) {
            SchemaNode schema = leaf.leaf();
            LeafType type = schema.type();
            IdRange range = type.hasRanges() ? IdRange.parse(type.canonical(value)) : null;
            IdRange wanted = range == null ? null : IdRange.parse(with.text());
            if (range != null && wanted != null) {
                return comparison == Comparison.EQUAL
                        ? range.contains(wanted)
                        : comparison.holds(range.first() - wanted.first())
                                || comparison.holds(range.last() - wanted.last());
            }
            return comparison.holds(LeafValue.of(type, value).compareTo(with))
                    || (comparison == Comparison.EQUAL
                            && type.hasSpellings()
                            && LeafValues.isSpelling(schema, with.text(), type.canonical(value)));
        }
    }

    /** A comparison operator. */
    enum Comparison {
        EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST;

        boolean holds(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case LESS -> order < 0;
                case AT_MOST -> order <= 0;
                case GREATER -> order > 0;
                case AT_LEAST -> order >= 0;
            };
        }
    }

    /**
     * The text of a value of the leaf has a part, whether in capitals or not.
     *
     * @param part in lower case
     * @param atTheBeginning whether the text begins with it
     */
    record Contains(LeafPath leaf, String part, boolean atTheBeginning) implements Filter {
        @Override
        public boolean matches(VisibleList sight, DataContainerNode entry) {
            LeafType type = leaf.leaf().type();
            return leaf.any(sight, entry, value -> {
                String text = type.canonical(value).toLowerCase(Locale.ROOT);
                return atTheBeginning ? text.startsWith(part) : text.contains(part);
            });
        }
    }
}
