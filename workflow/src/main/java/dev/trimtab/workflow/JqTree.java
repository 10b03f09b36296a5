package dev.trimtab.workflow;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reflective access to jackson-jq's syntax tree, which has neither a visitor nor getters. See ADR 40. */
final class JqTree {
    private static final String INTERNAL = "net.thisptr.jackson.jq.internal.";

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> one = type; one != null && one.getName().startsWith(INTERNAL); one = one.getSuperclass()) {
                for (Field field : one.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
            return List.copyOf(fields);
        }
    };

    private JqTree() {}

    /** Gives what takes the place of a child. */
    interface Rewriter {
        Object apply(String field, Object child);
    }

    /** Replaces each child of a node, also those in lists. Objects of other libraries have no children. */
    static void rewrite(Object node, Rewriter rewriter) {
        for (Field field : FIELDS.get(node.getClass())) {
            Object child = read(field, node);
            if (child instanceof List<?> list) {
                write(
                        field,
                        node,
                        list.stream()
                                .map(item -> rewriter.apply(field.getName(), item))
                                .toList());
            } else if (child != null) {
                write(field, node, rewriter.apply(field.getName(), child));
            }
        }
    }

    static List<Object> children(Object node) {
        List<Object> children = new ArrayList<>();
        for (Field field : FIELDS.get(node.getClass())) {
            Object child = read(field, node);
            if (child instanceof List<?> list) {
                children.addAll(list);
            } else if (child != null) {
                children.add(child);
            }
        }
        return children;
    }

    static @Nullable Object get(Object node, String name) {
        return FIELDS.get(node.getClass()).stream()
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .map(field -> read(field, node))
                .orElse(null);
    }

    /** A field that every node of this class has. */
    static <T> T require(Object node, String name, Class<T> type) {
        Object value = get(node, name);
        if (value == null) {
            throw new IllegalStateException(node.getClass() + " of jackson-jq has no " + name);
        }
        return type.cast(value);
    }

    private static @Nullable Object read(Field field, Object node) {
        try {
            return field.get(node);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    private static void write(Field field, Object node, Object value) {
        try {
            field.set(node, value);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot write " + field, e);
        }
    }
}
