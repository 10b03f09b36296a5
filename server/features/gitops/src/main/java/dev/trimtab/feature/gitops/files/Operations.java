package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The operations that lead a target from its configuration to what files say. They name only what differs, so others may change the rest meanwhile. */
public final class Operations {
    private static final int FAULTS_MAX = 100;
    /** More new entries of one list are one operation: a transaction has a bound on their number. */
    private static final int SINGLE_ENTRIES_MAX = 100;

    private final LiveFiles live;
    private final boolean keepsClaimed;
    private final TargetId target;
    private final SchemaNode root;
    private final List<Operation> deletes = new ArrayList<>();
    private final List<Operation> writes = new ArrayList<>();
    private final Map<Path, Map<Path, JsonNode>> created = new LinkedHashMap<>();
    /** The nodes that are written as a whole, with values that come from the configuration. */
    private final List<Path> rewritten = new ArrayList<>();

    private Operations(LiveFiles live, boolean keepsClaimed) {
        this.keepsClaimed = keepsClaimed;
        this.live = live;
        target = live.target();
        root = live.root();
    }

    /**
     * Compares the files of a followed commit with a configuration. The operations have no value of a service: Git would get a share in it.
     *
     * @param base the files as they were before; null if that is not known
     * @param isWhole whether all files are compared, or only those that differ from {@code base}
     * @param merge says what is taken from the files
     * @throws FileException with the files that cannot be read
     */
    public static Operations of(
            LiveFiles live, @Nullable TargetFiles base, TargetFiles files, boolean isWhole, Merge merge) {
        return new Operations(live, false).compare(base, files, isWhole, merge);
    }

    /** Compares all files for a client. Its operations keep the values of services, which it may not delete and gets no share in. */
    public static Operations ofClient(LiveFiles live, TargetFiles files, Merge merge) {
        return new Operations(live, !live.claims().isEmpty()).compare(null, files, true, merge);
    }

    private Operations compare(@Nullable TargetFiles base, TargetFiles files, boolean isWhole, Merge merge) {
        files.requireComplete();
        Map<String, Path> tops = isWhole || base == null ? live.files() : Map.of();
        Set<String> differing = base == null ? files.names() : files.differingFrom(base);
        Set<String> names = new TreeSet<>(isWhole ? files.names() : differing);
        names.addAll(tops.keySet());
        names.add(Layout.REST); // it has the containers that other files imply
        List<FileException.Fault> faults = new ArrayList<>();
        for (String name : names) {
            try {
                ParsedFile file = files.read(name);
                ParsedFile old = base == null
                        ? null
                        : !name.equals(Layout.REST) && !differing.contains(name) ? file : base.readIfValid(name);
                Path top = file != null
                        ? file.top()
                        : old != null
                                ? old.top()
                                : tops.containsKey(name)
                                        ? tops.get(name)
                                        : live.files().get(name);
                if (top != null) {
                    SchemaNode schema = live.root().descendant(top).orElseThrow();
                    JsonNode ours = live.read(top);
                    file(schema, top, ours, merge.of(schema, top, ours, content(old), content(file)));
                }
            } catch (FileException e) {
                faults.addAll(faults.size() < FAULTS_MAX ? e.faults() : List.of());
            }
        }
        if (!faults.isEmpty()) {
            throw new FileException(faults).map(files::masked);
        }
        return this;
    }

    private void file(SchemaNode schema, Path top, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (keepsClaimed && !Values.same(before, after)) {
            var claimed = new ClaimedValues(live);
            JsonNode present = claimed.present(top);
            node(schema, top, present, claimed.addTo(schema, top, present, after));
        } else {
            node(schema, top, before, after);
        }
    }

    private static @Nullable JsonNode content(@Nullable ParsedFile file) {
        return file == null ? null : file.content();
    }

    /**
     * For whoever commits {@link #all} without expecting a revision. These go first, and fail with {@code Conflict} if the operations would
     * overwrite a write that was made after the configuration was read.
     */
    public List<Operation> conditions() {
        TargetSnapshot read = live.visible().view().snapshot();
        NormalizedNode readAnnotations =
                Annotations.below(read.model()).flatMap(read::read).orElse(null);
        var unchanged = new Operation.Condition(
                read.revision().value(),
                (at, node, annotations) ->
                        Objects.equals(node, read.read(at.id()).orElse(null))
                                        && Objects.equals(annotations, readAnnotations)
                                ? Optional.empty()
                                : Optional.of(new Failure.Conflict(
                                        target, read.revision(), read.revision().next())));
        return rewritten.stream()
                .<Operation>map(path -> new Operation.Require(target, path, unchanged))
                .toList();
    }

    public List<Operation> all() {
        List<Operation> all = new ArrayList<>(deletes);
        all.addAll(writes);
        created.forEach((list, entries) -> {
            if (entries.size() > SINGLE_ENTRIES_MAX || entries.keySet().stream().anyMatch(Path::hasWildcard)) {
                all.add(new Operation.Update(target, list, Values.value(Values.array(entries.values()))));
            } else {
                entries.forEach((path, entry) -> all.add(new Operation.Update(target, path, Values.value(entry))));
            }
        });
        return all;
    }

    private void node(SchemaNode schema, Path path, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (Values.same(before, after)) {
            return;
        }
        boolean isList =
                schema.kind() == Kind.LIST && path.elements().getLast().keys().isEmpty();
        boolean isEntry = schema.kind() == Kind.LIST && !isList;
        if (isOnlyOnTheWay(schema, path, after)) {
            members(schema, path, before, after);
        } else if (isEntry && before == null && after != null) {
            created.computeIfAbsent(path.parent().child(Values.name(schema)), _ -> new LinkedHashMap<>())
                    .put(path, after);
        } else if (path.hasWildcard()) {
            throw new FileException(
                    target + "/" + Layout.file(root, path),
                    0,
                    path + " cannot be changed by itself: in a path, a star stands for all entries");
        } else if (isList) {
            list(schema, path, before, after);
        } else if (!Values.isLeaf(schema) && !((isEntry || schema.presence()) && (before == null || after == null))) {
            members(schema, path, before, after);
        } else if (after == null) {
            deletes.add(new Operation.Delete(target, path));
        } else {
            writes.add(new Operation.Replace(target, path, Values.value(after)));
        }
    }

    /** Whether a file has an entry of a service only for the values in it. The entry itself is then neither created nor deleted. */
    private boolean isOnlyOnTheWay(SchemaNode schema, Path path, @Nullable JsonNode after) {
        return !Values.isLeaf(schema)
                && live.isRenderedOnly(path)
                && !path.hasWildcard()
                && (after == null || after.size() > schema.keys().size());
    }

    private void list(SchemaNode schema, Path path, @Nullable JsonNode before, @Nullable JsonNode after) {
        Map<Path, JsonNode> old = Values.entries(schema, path, before);
        Map<Path, JsonNode> now = Values.entries(schema, path, after);
        Set<Path> all = new LinkedHashSet<>(old.keySet());
        all.addAll(now.keySet());
        boolean isMoved = schema.orderedByUser()
                && !all.stream().filter(now::containsKey).toList().equals(List.copyOf(now.keySet()));
        if (after != null && (isMoved || all.stream().anyMatch(Path::hasWildcard))) {
            rewrite(path);
            writes.add(new Operation.Replace(target, path, Values.value(after)));
        } else if (after == null && all.stream().anyMatch(Path::hasWildcard)) {
            rewrite(path);
            deletes.add(new Operation.Delete(target, path));
        } else {
            all.forEach(entry -> node(schema, entry, old.get(entry), now.get(entry)));
        }
    }

    private void rewrite(Path list) {
        if (live.hides(list)) {
            throw new FileException(
                    target + "/" + Layout.file(root, list),
                    0,
                    "this change replaces all of " + list
                            + ", of which you may not read everything; it needs somebody who may");
        }
        rewritten.add(list);
    }

    private void members(SchemaNode schema, Path path, @Nullable JsonNode before, @Nullable JsonNode after) {
        for (String name : Merge.names(before, after)) {
            JsonNode old = Merge.member(before, name);
            JsonNode now = Merge.member(after, name);
            if (name.equals("@")) {
                annotations(path, old, now);
            } else if (!name.startsWith("@")) {
                SchemaNode child = Objects.requireNonNull(schema.child(name));
                JsonNode notes = Merge.member(after, "@" + name);
                boolean sameNotes = Values.same(notes, Merge.member(before, "@" + name));
                if (now != null && (notes != null || !sameNotes)) {
                    if (!sameNotes && Values.same(old, now)) {
                        rewritten.add(path.child(name));
                    }
                    annotated(path, name, now, notes, sameNotes && Values.same(old, now));
                } else if (!child.isKey()) {
                    node(child, path.child(name), old, now);
                }
            }
        }
    }

    /** Replacing a leaf removes its annotations, and only its parent can be given them. */
    private void annotated(Path parent, String name, JsonNode value, @Nullable JsonNode notes, boolean isUnchanged) {
        if (!isUnchanged) {
            writes.add(new Operation.Replace(target, parent.child(name), Values.value(value)));
            if (notes != null) {
                ObjectNode both = Values.object().set(name, value);
                writes.add(new Operation.Update(target, parent, Values.value(both.set("@" + name, notes))));
            }
        }
    }

    private void annotations(Path object, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (!Values.same(before, after) && before != null) {
            deletes.add(new Operation.Delete(
                    target, object.isRoot() ? object.child(Annotations.NAME) : Annotations.of(object)));
        }
        if (!Values.same(before, after) && after != null) {
            writes.add(new Operation.Update(
                    target, object, Values.value(Values.object().set("@", after))));
        }
    }
}
