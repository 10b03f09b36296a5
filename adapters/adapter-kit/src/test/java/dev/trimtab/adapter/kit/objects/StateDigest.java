package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit digest of all that an object can reach in Trimtab's classes. It reads the fields by reflection, so that states which differ
 * only in a field that is added later are not merged. Times count only as set or unset.
 */
final class StateDigest {
    /** A translator is a cache, which {@link TranslatorTest} checks. The model never changes, and past answers have no effect. */
    private static final Set<String> SKIPPED = Set.of("translators", "model", "looks", "lookCount");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.<Class<?>>iterate(type, StateDigest::isOurs, Class::getSuperclass)
                    .flatMap(one -> Stream.of(one.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !SKIPPED.contains(field.getName()))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private StateDigest() {}

    static long of(Object root) {
        return new StateDigest().digest(root);
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.trimtab.") && !type.isHidden();
    }

    private long digest(@Nullable Object value) {
        return switch (value) {
            case null -> 1;
            case String text -> text(text);
            case Instant time -> time.equals(Instant.MAX) ? 2 : time.equals(Instant.MIN) ? 3 : 4;
            case Enum<?> constant -> constant.name().hashCode();
            case Number number -> number.longValue();
            case Boolean _, URI _, Path _ -> value.hashCode();
            case JsonNode json ->
                json.isValueNode()
                        ? text(json.asText())
                        : json.isArray() ? digest(json.valueStream().toList()) : digest(json.properties());
            case Optional<?> optional -> digest(optional.orElse(null));
            case Map<?, ?> map -> digest(map.entrySet());
            case Map.Entry<?, ?> entry -> mix(mix(5, digest(entry.getKey())), digest(entry.getValue()));
            case Collection<?> all -> {
                long digest = 6;
                for (Object one : all) {
                    digest = all instanceof List ? mix(digest, digest(one)) : digest + mix(7, digest(one));
                }
                yield digest;
            }
            default -> fields(value);
        };
    }

    /** A stored ledger entry ends with the time until which a lost request may arrive. */
    private static long text(String text) {
        int time = text.indexOf("\"late-until\":\"2");
        return (time < 0 ? text : text.substring(0, time)).hashCode();
    }

    private long fields(Object value) {
        long digest = 8;
        List<Field> fields = FIELDS.get(value.getClass());
        if (!fields.isEmpty() && (value instanceof Record || seen.add(value))) {
            try {
                for (Field field : fields) {
                    digest = mix(digest, digest(field.get(value)));
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }
        return digest;
    }

    private static long mix(long digest, long more) {
        long mixed = (digest * 31 + more) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
