package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** How far a repository has been read and written. It is a record of the store, so a new leader goes on from it. Not thread-safe. */
final class Position {
    private static final Codec<Position> CODEC = Codec.json(
            new ObjectMapper()
                    .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES),
            Position.class);

    /** {@link RepositorySettings#source}; the position in another one means nothing. */
    String source = "";
    /** The newest commit that was looked at; empty before the first. */
    String commit = "";
    /** The newest commit that every target has got. */
    String applied = "";
    /** False while the branch is only written to. */
    boolean follows;
    /** Whether {@link #commit} lacks the signature that it needs. */
    boolean isUnsigned;
    /** Targets whose files have been applied or written at some time. */
    Set<String> known = new TreeSet<>();
    /** Targets that do not have {@link #commit}, with the last one that they got; that is empty if there is none. */
    Map<String, String> behind = new TreeMap<>();
    /** For the targets that are behind and have got no commit, the first one that they missed. */
    Map<String, String> firstMissed = new TreeMap<>();
    /** For the targets that are behind, the newest commit that has changed their files since; empty if none has. */
    Map<String, String> lastChange = new TreeMap<>();
    /** The transactions up to this one are in the branch; -1 before the first write. */
    long written = -1;
    /** Own commits on top of {@link #commit} whose push may have arrived, with their {@link #written}. Saved before the push. */
    Map<String, Long> pushing = new LinkedHashMap<>();
    /** The value that was proposed for a latched leaf, by {@link #leaf}. */
    Map<String, String> proposed = new TreeMap<>();
    /** When something was latched last, in seconds since 1970. */
    long latched;

    /** By the names of their repositories. */
    static Table<Position> table(RecordStore store) {
        return new Table<>(store, "git/repositories/", CODEC);
    }

    /** The stored position, or the beginning. */
    static Position load(RecordStore store, RepositorySettings repository) {
        return table(store)
                .get(repository.name())
                .filter(stored -> stored.source.equals(repository.source()))
                .orElseGet(() -> start(repository));
    }

    static Position start(RepositorySettings repository) {
        var position = new Position();
        position.source = repository.source();
        return position;
    }

    static String leaf(TargetId target, Path leaf) {
        return target + " " + leaf;
    }

    /** The commit that a target has got last; empty if it has got none. */
    String base(TargetId target) {
        return behind.getOrDefault(target.value(), known.contains(target.value()) ? commit : "");
    }

    /** Notes that a target stays where it was {@code before}, and does not get a commit. */
    void leaveBehind(TargetId target, Position before, String missed) {
        String name = target.value();
        behind.put(name, before.base(target));
        if (before.base(target).isEmpty()) {
            firstMissed.put(
                    name, before.behind.containsKey(name) ? before.firstMissed.getOrDefault(name, missed) : missed);
        }
    }

    /** Moves on to a commit; {@link #behind} says who has not got it. */
    void moveTo(String next) {
        commit = next;
        applied = behind.isEmpty() ? next : applied;
    }

    Position copy() {
        return CODEC.decode().apply("", CODEC.encode().apply(this));
    }

    /** What stores it; nothing if it is stored already. */
    List<RecordChange> changes(RecordStore store, String repository) {
        Optional<Table.Row<Position>> stored = table(store).find(repository);
        return stored.filter(row -> row.holds(this)).isPresent()
                ? List.of()
                : List.of(table(store).change(repository, stored, Optional.of(this)));
    }

    void save(RecordStore store, String repository) {
        table(store).put(repository, this);
    }
}
