package dev.trimtab.adapter.kit.objects;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Views that are computed when they are first read. A client that ignores an argument does not pay for it. For one thread. */
final class Lazy {
    private Lazy() {}

    static <T> List<T> list(Supplier<List<T>> source) {
        Supplier<List<T>> list = once(source);
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return list.get().get(index);
            }

            @Override
            public int size() {
                return list.get().size();
            }
        };
    }

    static <K, V> Map<K, V> map(Supplier<Map<K, V>> source) {
        Supplier<Map<K, V>> map = once(source);
        return new AbstractMap<>() {
            @Override
            public Set<Entry<K, V>> entrySet() {
                return map.get().entrySet();
            }

            @Override
            public @Nullable V get(Object key) {
                return map.get().get(key);
            }

            @Override
            public boolean containsKey(Object key) {
                return map.get().containsKey(key);
            }
        };
    }

    private static <T> Supplier<T> once(Supplier<T> source) {
        return new Supplier<>() {
            private @Nullable T value;

            @Override
            public T get() {
                if (value == null) {
                    value = source.get();
                }
                return value;
            }
        };
    }
}
