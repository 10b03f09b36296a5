package dev.trimtab.adapter.kit.internal;

import java.util.ArrayList;
import java.util.List;

/**
 * Where two versions of a list differ. Finding it compares only references, and reads no element.
 *
 * @param head how many elements at the start are the same objects in both
 * @param tail how many of the others are, at the end
 */
public record Splice(int head, int tail) {
    @SuppressWarnings("ReferenceEquality")
    public static Splice between(List<?> before, List<?> after) {
        int beforeSize = before.size();
        int afterSize = after.size();
        int most = Math.min(beforeSize, afterSize);
        int head = before == after ? most : 0;
        while (head < most && before.get(head) == after.get(head)) {
            head++;
        }
        int tail = 0;
        while (head + tail < most && before.get(beforeSize - 1 - tail) == after.get(afterSize - 1 - tail)) {
            tail++;
        }
        return new Splice(head, tail);
    }

    /** What lies between head and tail, in either version or in a list of the same order. */
    public <T> List<T> middle(List<T> list) {
        return list.subList(head, list.size() - tail);
    }

    /** A copy of a list with another {@link #middle}. */
    public <T> List<T> replace(List<T> list, List<T> middle) {
        List<T> copy = new ArrayList<>(list);
        middle(copy).clear();
        copy.addAll(head, middle);
        return copy;
    }
}
