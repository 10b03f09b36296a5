package dev.trimtab.adapter.kit.internal;

import java.util.IdentityHashMap;
import java.util.List;

/**
 * Finds the elements of a list in its previous version, by identity. Asked in the new order, it needs no hashing while few elements have
 * changed. For one thread.
 */
public final class Positions<T> {
    private static final int LOOKAHEAD = 4;
    private static final int SCANS_MAX = 16;

    private final List<T> before;
    private final IdentityHashMap<T, Integer> index = new IdentityHashMap<>(0);
    private int next;
    private int scans;

    public Positions(List<T> before) {
        this.before = before;
    }

    /** The position of an element in the previous version; -1 if it is new. */
    public int of(T element) {
        int position = scan(element, next, Math.min(next + LOOKAHEAD, before.size()));
        if (position < 0) {
            position = ++scans <= SCANS_MAX ? scan(element, 0, before.size()) : indexed(element);
        }
        next = position < 0 ? next : position + 1;
        return position;
    }

    @SuppressWarnings("ReferenceEquality")
    private int scan(T element, int from, int to) {
        for (int i = from; i < to; i++) {
            if (before.get(i) == element) {
                return i;
            }
        }
        return -1;
    }

    private int indexed(T element) {
        if (index.isEmpty()) {
            for (int i = 0; i < before.size(); i++) {
                index.put(before.get(i), i);
            }
        }
        return index.getOrDefault(element, -1);
    }
}
