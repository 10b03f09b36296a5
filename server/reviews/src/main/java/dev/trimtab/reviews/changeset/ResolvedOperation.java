package dev.trimtab.reviews.changeset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.tree.CanonicalValues;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.MergeReach;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * An operation with its place in the model.
 *
 * @param value what it writes there; null for a removal, and for what is no value of the model
 */
record ResolvedOperation(
        LoadedModel model,
        Operation operation,
        Instance at,
        @Nullable NormalizedNode value) {
    /** @throws dev.trimtab.engine.failure.FailureException if the model has no such place, or the value does not fit it at all */
    static ResolvedOperation of(LoadedModel model, Operation operation, Optional<VisibleTarget> present) {
        NormalizedNode stored =
                present.map(target -> target.view().snapshot().root()).orElse(null);
        Instance at = PathResolver.resolve(model, CanonicalPaths.of(model, operation.path(), stored));
        Value value = operation.value();
        return new ResolvedOperation(
                model,
                operation,
                at,
                value == null
                        ? null
                        : CanonicalValues.written(at, ValueReader.readAnnotated(model, at, value), stored)
                                .node());
    }

    /** The operation with its path as the model writes it, and its value as JSON, which is all that a change set stores. */
    Operation canonical() {
        if (value == null || operation.value() == null || operation.value() instanceof Value.Json) {
            return with(operation.value());
        }
        var options = new JsonWriter.Options(true, false, Content.CONFIG, 0);
        return with(new Value.Json(JsonWriter.write(at, value, options, Visibility.ALL, Existence.STORED), true));
    }

    private Operation with(@Nullable Value value) {
        return with(at.path(), value);
    }

    private Operation with(Path path, @Nullable Value value) {
        return switch (operation) {
            case Operation.Create(var target, var _, var _) ->
                new Operation.Create(target, path, requireNonNull(value));
            case Operation.Update(var target, var _, var _) ->
                new Operation.Update(target, path, requireNonNull(value));
            case Operation.Replace(var target, var _, var _) ->
                new Operation.Replace(target, path, requireNonNull(value));
            case Operation.Allocate(var target, var _, var wanted) -> new Operation.Allocate(target, path, wanted);
            case Operation.Values(var target, var _, var _, var isRemoval) ->
                new Operation.Values(target, path, requireNonNull(value), isRemoval);
            case Operation.Move _ -> operation.at(operation.target(), path);
            case Operation.Delete(var target, var _) -> new Operation.Delete(target, path);
            case Operation.Require(var target, var _, var condition) -> new Operation.Require(target, path, condition);
        };
    }

    /**
     * The present value within the operation's scope; null if there is none.
     *
     * @param present the target as somebody sees it; empty where there is none
     */
    @Nullable String standing(Optional<VisibleTarget> present) {
        return present.filter(target -> target.model().equals(model))
                .flatMap(target -> target.view().snapshot().read(at.id()).flatMap(node -> seen(target, node)))
                .orElse(null);
    }

    private Optional<String> seen(VisibleTarget target, NormalizedNode present) {
        return reached(present).flatMap(node -> text(target, at, node));
    }

    /** Whether the operation works with whatever the list has, so that no other change of that is in its way. */
    private boolean isRelative() {
        return operation instanceof Operation.Values || operation instanceof Operation.Move;
    }

    private Optional<NormalizedNode> reached(NormalizedNode present) {
        return isRelative()
                ? Optional.empty()
                : Optional.ofNullable(
                        operation instanceof Operation.Update && value != null
                                ? MergeReach.in(present, value)
                                : present);
    }

    /** Fingerprints of the secrets that are masked in {@link #standing}. */
    Map<String, Long> secrets(Optional<VisibleTarget> present) {
        return present.filter(target -> target.model().equals(model))
                .<Map<String, Long>>flatMap(target -> target.view()
                        .snapshot()
                        .read(at.id())
                        .flatMap(this::reached)
                        .map(node -> SecretLeaves.masked(at, node, target.visibility())))
                .orElse(Map.of());
    }

    /**
     * The innermost object that the operation changes a part of, and would make again if somebody deleted it: a list entry or a presence
     * container. The root if none exists.
     *
     * @param earlier changes that the operation may take the place of; what they were within counts, also if it is gone by now
     */
    Path within(Optional<VisibleTarget> present, List<ChangeSet.Change> earlier) {
        if (operation instanceof Operation.Delete || at.path().isRoot()) {
            return Path.ROOT;
        }
        Set<Path> known = earlier.stream()
                .filter(change -> isAbove(change.operation()))
                .map(ChangeSet.Change::within)
                .collect(Collectors.toSet());
        Path path = isWhole() ? at.path().parent() : at.path();
        while (!path.isRoot() && !known.contains(path) && !isObjectIn(present, path)) {
            path = path.parent();
        }
        return path;
    }

    private boolean isObjectIn(Optional<VisibleTarget> present, Path path) {
        Instance place = PathResolver.logged(model, path);
        return (place.isEntry() || place.schema().presence())
                && present.filter(target -> target.model().equals(model)
                                && target.visibility().visible(path))
                        .flatMap(target -> target.view().snapshot().read(place.id()))
                        .isPresent();
    }

    /** A node in RFC 7951 JSON, without what is hidden; empty if nothing is left. */
    static Optional<String> text(VisibleTarget target, Instance at, NormalizedNode node) {
        var whole = new Edit.Delete(at.path(), JsonWriter.text(at.schema(), node));
        return VisibleEdits.of(target.model(), List.of(whole), target.visibility()).stream()
                .findFirst()
                .map(Edit::before);
    }

    /** The smallest edits that lead from one value of the place to another. */
    List<Edit> edits(@Nullable String before, @Nullable String now) {
        if (before == null) {
            return now == null ? List.of() : List.of(new Edit.Put(at.path(), now, null));
        }
        if (now == null) {
            return List.of(new Edit.Delete(at.path(), before));
        }
        return before.equals(now) ? List.of() : TreeEdits.edits(at, decode(before), decode(now));
    }

    private NormalizedNode decode(String json) {
        return TreeEdits.decode(model, at, json);
    }

    /** Whether the operation says what is at {@code path} afterwards. */
    boolean decides(Path path) {
        if (!leads(at.path(), path) || isRelative()) {
            return false;
        }
        if (isWhole() || value == null) {
            return true;
        }
        int above = at.id().getPathArguments().size();
        var steps = PathResolver.logged(model, path).id().getPathArguments();
        return NormalizedNodes.findNode(value, steps.subList(above, steps.size()))
                .isPresent();
    }

    /** Whether nothing of what was there before is left. */
    boolean isWhole() {
        Kind kind = at.schema().kind();
        return !isRelative()
                && (!(operation instanceof Operation.Update) || kind == Kind.LEAF || kind == Kind.LEAF_LIST);
    }

    /** Whether {@code path} is a place or below it, both as the model writes them. A list as a whole leads to all of its entries. */
    static boolean leads(Path place, Path path) {
        int last = place.elements().size() - 1;
        if (place.isRoot() || path.elements().size() <= last) {
            return place.isRoot();
        }
        PathElement end = place.elements().get(last);
        PathElement there = path.elements().get(last);
        return place.parent().contains(path)
                && end.name().equals(there.name())
                && (end.keys().isEmpty() || end.keys().equals(there.keys()));
    }

    /** Whether this place is that of another operation, whose path is as the model writes it, or leads to it. */
    boolean isAbove(Operation other) {
        return operation.target().equals(other.target()) && leads(at.path(), other.path());
    }

    private boolean keepsSecrets() {
        return operation.value() instanceof Value.Json(byte[] json, boolean _)
                && new String(json, UTF_8).contains(Mask.TEXT);
    }

    /** The operation as it is shown: of a secret that is in its value, only that it is there. */
    Operation masked(Visibility reader) {
        if (SecretKeys.hiddenEntry(model.root(), at.path(), reader::reveals).isPresent()) {
            return with(SecretKeys.masked(model.root(), at.path()), new Value.Json(Mask.JSON.getBytes(UTF_8), true));
        }
        if (!(operation.value() instanceof Value.Json(byte[] json, boolean strict))
                || !(at.schema().hasSecrets() || SecretLeaves.areHeldIn(model, at, new String(json, UTF_8)))) {
            return operation;
        }
        var options = new JsonWriter.Options(strict, false, Content.CONFIG, 0);
        byte[] shown = value == null
                ? Mask.JSON.getBytes(UTF_8)
                : JsonWriter.write(at, value, options, Visibility.MASKED, Existence.STORED);
        return with(new Value.Json(shown, strict));
    }

    /** Whether nothing is left of {@code earlier}, an operation below this one that came before it. */
    boolean replaces(ResolvedOperation earlier) {
        if (keepsSecrets() || isRelative()) {
            return false; // it builds on the earlier one
        }
        if (operation instanceof Operation.Allocate) {
            return earlier.operation instanceof Operation.Allocate; // a value that was written may be kept
        }
        return isWhole()
                || (earlier.operation instanceof Operation.Update
                        && at.path().equals(earlier.at.path())
                        && value != null
                        && earlier.value != null
                        && MergeReach.covers(value, earlier.value));
    }
}
