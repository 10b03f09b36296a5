package dev.trimtab.southbound.check;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Basis;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.BackendState;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the loop's state the key by which equal states are merged. It has every member of every record, unless this class names that
 * member. Times, revisions and sessions count only by how they stand to the present ones.
 *
 * @param values gives what a configuration has
 */
record StateKey(Instant now, Revision newest, long session, Function<TargetSnapshot, String> values) {
    /** The members on which no later step depends. */
    static final Set<String> LEFT_OUT = Set.of(
            // They never change.
            "BackendState.settings",
            "Hold.subject",
            // Counters that are only compared with what they were during one comparison, or during one request.
            "Status.doubts",
            "Status.rounds",
            "Watch.ended",
            // They are only shown. Each comparison replaces the findings before it reads them.
            "Status.contact",
            "Comparison.checked",
            "Drift.checked",
            "Watch.findings");

    private static final Set<String> SESSIONS = Set.of("Session.number", "Sighting.session");

    private record Member(Method accessor, boolean isSession) {}

    private static final ClassValue<List<Member>> MEMBERS = new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents())
                    .filter(one -> !LEFT_OUT.contains(name(one)))
                    .map(one -> {
                        Method accessor = one.getAccessor();
                        accessor.setAccessible(true);
                        return new Member(accessor, SESSIONS.contains(name(one)));
                    })
                    .toList();
        }
    };

    private static String name(RecordComponent member) {
        return member.getDeclaringRecord().getSimpleName() + "." + member.getName();
    }

    String of(BackendState state) {
        var key = new StringBuilder();
        add(state, key);
        return key.toString();
    }

    void add(@Nullable Object value, StringBuilder key) {
        switch (value) {
            case null -> key.append('-');
            case Boolean flag -> key.append(flag ? 't' : 'f');
            case Instant time -> key.append(Integer.signum(time.compareTo(now)));
            case Revision revision -> key.append(newest.value() - revision.value());
            case TargetSnapshot configuration ->
                key.append(newest.value() - configuration.revision().value()).append(values.apply(configuration));
            case Basis _ -> key.append('b'); // it only has to exist
            case Attempt attempt -> add(attempt.to(), key); // its plan follows from the log and the device
            case Optional<?> one -> add(one.orElse(null), key);
            case Set<?> all -> addSorted(all.stream(), key);
            case Map<?, ?> all ->
                addSorted(all.entrySet().stream().map(one -> List.of(one.getKey(), one.getValue())), key);
            case Collection<?> all -> all.forEach(one -> add(one, key));
            case String _, Number _, Enum<?> _, Path _, Principal _ -> key.append(value);
            case Record members -> addMembers(members, key);
            default -> throw new IllegalArgumentException("the key has no form for a " + value.getClass());
        }
        key.append(';');
    }

    private void addSorted(Stream<?> all, StringBuilder key) {
        all.map(one -> {
                    var own = new StringBuilder();
                    add(one, own);
                    return own.toString();
                })
                .sorted()
                .forEach(key::append);
    }

    private void addMembers(Record record, StringBuilder key) {
        if (record.getClass().getInterfaces().length > 0) {
            key.append(record.getClass().getSimpleName());
        }
        for (Member member : MEMBERS.get(record.getClass())) {
            try {
                Object value = member.accessor().invoke(record);
                add(member.isSession() ? value.equals(session) : value, key);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
