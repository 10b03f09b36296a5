package dev.trimtab.queries.list;

/**
 * The order in which people expect names and paths: {@code Ethernet2} before {@code Ethernet10}. Case and leading zeros decide only
 * between texts that are otherwise equal, so no two texts have the same place.
 */
public final class NaturalOrder {
    private NaturalOrder() {}

    /** Compares two texts, with the result of a {@link java.util.Comparator}. */
    public static int compare(String left, String right) {
        int i = 0;
        int j = 0;
        while (i < left.length() && j < right.length()) {
            int order;
            if (isDigit(left, i) && isDigit(right, j)) {
                i = afterZeros(left, i);
                j = afterZeros(right, j);
                order = 0;
                for (; isDigit(left, i) && isDigit(right, j); i++, j++) {
                    order = order == 0 ? left.charAt(i) - right.charAt(j) : order;
                }
                if (isDigit(left, i) || isDigit(right, j)) {
                    return isDigit(left, i) ? 1 : -1;
                }
            } else {
                order = rank(left.charAt(i++)) - rank(right.charAt(j++));
            }
            if (order != 0) {
                return order;
            }
        }
        int order = Boolean.compare(i < left.length(), j < right.length());
        return order == 0 ? left.compareTo(right) : order;
    }

    private static boolean isDigit(String text, int index) {
        return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }

    private static int afterZeros(String text, int index) {
        int end = index;
        while (end < text.length() && text.charAt(end) == '0') {
            end++;
        }
        return end;
    }

    /** The bracket that ends a key comes first, so that the path of {@code eth1} is before that of {@code eth1.100}. */
    private static int rank(char character) {
        return character == ']' ? -1 : Character.toLowerCase(character);
    }
}
