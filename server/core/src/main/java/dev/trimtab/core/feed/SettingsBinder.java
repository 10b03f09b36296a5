package dev.trimtab.core.feed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.CaseFormat;
import com.google.common.base.Throwables;
import com.google.common.primitives.Primitives;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.type.EnumTypeDefinition;

/** Binds the JSON of a node to a Java type. A name that the model lacks fails when the binding is made, and not when a value is read. */
final class SettingsBinder {
    private static final Map<Class<?>, Binding> SCALARS = Map.of(
            JsonNode.class,
            json -> json,
            String.class,
            JsonNode::asText,
            Integer.class,
            json -> Math.toIntExact(json.asLong()),
            Long.class,
            JsonNode::asLong,
            BigDecimal.class,
            json -> new BigDecimal(json.asText()),
            TargetId.class,
            json -> new TargetId(json.asText()),
            RulePattern.class,
            json -> pattern(json.asText()));

    interface Binding extends Function<JsonNode, Object> {}

    private SettingsBinder() {}

    static Binding of(SchemaNode node, Type type) {
        if (type instanceof ParameterizedType many) {
            if (!many.getRawType().equals(List.class) && !many.getRawType().equals(Set.class)) {
                throw unfit(node, type);
            }
            Binding entry = of(node, many.getActualTypeArguments()[0]);
            return many.getRawType().equals(Set.class)
                    ? json -> Collections.unmodifiableSet(
                            new TreeSet<>(json.valueStream().map(entry).toList()))
                    : json -> json.valueStream().map(entry).toList();
        }
        Class<?> wanted = Primitives.wrap((Class<?>) type);
        if (wanted == Boolean.class) {
            return json ->
                    json.asBoolean() || json.isContainerNode(); // a presence container, or the [null] of an empty leaf
        }
        if (wanted == Duration.class) {
            if (!node.type().definition().getUnits().orElse("").equals("seconds")) {
                throw new IllegalStateException(node.path() + " is not in seconds");
            }
            return json -> Duration.ofSeconds(json.asLong());
        }
        if (wanted.isEnum()) {
            return ofEnum(node, wanted);
        }
        return Objects.requireNonNullElseGet(SCALARS.get(wanted), () -> ofRecord(node, wanted));
    }

    /** The model's patterns also take texts that are no paths, such as one with a key twice. */
    private static RulePattern pattern(String text) {
        try {
            return RulePattern.parse(text);
        } catch (IllegalArgumentException e) {
            throw new Failure.Malformed(Path.ROOT, "'" + text + "' is no path: " + e.getMessage()).asException();
        }
    }

    private static Binding ofEnum(SchemaNode node, Class<?> type) {
        Map<String, Object> constants = Stream.of(type.getEnumConstants())
                .collect(Collectors.toMap(
                        one -> ((Enum<?>) one).name().toLowerCase(Locale.ROOT).replace('_', '-'), one -> one));
        if (!(node.type().resolved().definition() instanceof EnumTypeDefinition names)
                || !names.getValues().stream().allMatch(one -> constants.containsKey(one.getName()))) {
            throw unfit(node, type);
        }
        return json -> Objects.requireNonNull(constants.get(json.asText()), () -> node.path() + " has no value");
    }

    private static IllegalStateException unfit(SchemaNode node, Type type) {
        return new IllegalStateException(type.getTypeName() + " cannot hold the values of " + node.path());
    }

    private static Binding ofRecord(SchemaNode node, Class<?> type) {
        if (!type.isRecord()) {
            throw unfit(node, type);
        }
        Executable maker = Stream.<Executable>of(type.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Binds.class))
                .findFirst()
                .orElseGet(() -> canonicalConstructor(type));
        maker.setAccessible(true);
        List<Function<JsonNode, @Nullable Object>> parameters = Stream.of(maker.getParameters())
                .map(one -> ofParameter(node, one))
                .toList();
        return json -> {
            Object[] values = parameters.stream().map(one -> one.apply(json)).toArray();
            try {
                return maker instanceof Method method
                        ? method.invoke(null, values)
                        : ((Constructor<?>) maker).newInstance(values);
            } catch (ReflectiveOperationException e) {
                Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
                throw new IllegalStateException(e);
            }
        };
    }

    private static Executable canonicalConstructor(Class<?> type) {
        try {
            return type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Function<JsonNode, @Nullable Object> ofParameter(SchemaNode parent, Parameter parameter) {
        Setting named = parameter.getAnnotation(Setting.class);
        String name =
                named != null ? named.value() : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, parameter.getName());
        if (name.equals(Setting.SELF)) {
            Binding whole = of(parent, parameter.getParameterizedType());
            return json -> whole.apply(json);
        }
        SchemaNode node = parent.child(parent.child(name) == null ? name.replaceFirst("s$", "") : name);
        if (node == null) {
            throw new IllegalStateException(
                    parameter.getDeclaringExecutable() + ": " + parent.path() + " has no node " + name);
        }
        Binding binding = of(node, parameter.getParameterizedType());
        boolean isNullable = parameter.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return json -> {
            JsonNode value = json.isMissingNode()
                            && node.kind() == SchemaNode.Kind.LEAF
                            && !node.defaults().isEmpty()
                    ? new TextNode(node.defaults().getFirst())
                    : json.path(node.name());
            return isNullable && value.isMissingNode() ? null : binding.apply(value);
        };
    }
}
