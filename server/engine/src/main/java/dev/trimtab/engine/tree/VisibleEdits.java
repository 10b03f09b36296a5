package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Edits as a reader may see them: what is hidden from the reader was never there. */
public final class VisibleEdits {
    private final LoadedModel model;
    private final Visibility visibility;

    private VisibleEdits(LoadedModel model, Visibility visibility) {
        this.model = model;
        this.visibility = visibility.in(model.root());
    }

    /** The edits without what is hidden, and without those that changed nothing else. */
    public static List<Edit> of(LoadedModel model, List<Edit> edits, Visibility visibility) {
        if (visibility.equals(Visibility.ALL)) {
            return edits;
        }
        var visible = new VisibleEdits(model, visibility);
        return edits.stream().flatMap(edit -> visible.cut(edit).stream()).toList();
    }

    /**
     * As {@link #of}, for people: a {@linkplain #placeholder placeholder} follows for each list whose hidden entries change. So nobody
     * approves such a change unawares.
     */
    public static List<Edit> told(LoadedModel model, List<Edit> edits, Visibility visibility) {
        if (!model.root().hasSecretLists() || visibility.equals(Visibility.ALL)) {
            return of(model, edits, visibility);
        }
        List<Edit> real =
                edits.stream().filter(edit -> !isPlaceholder(model, edit)).toList();
        var visible = new VisibleEdits(model, visibility);
        Stream<Edit> hidden = Stream.concat(
                edits.stream().filter(edit -> isPlaceholder(model, edit)),
                real.stream().flatMap(visible::hiddenEntries).map(VisibleEdits::placeholder));
        return Stream.concat(
                        of(model, real, visibility).stream(),
                        hidden.filter(edit -> visibility.visible(edit.path())).distinct())
                .toList();
    }

    /** Says that a hidden entry's list changes. It cannot be applied. */
    public static Edit placeholder(Path entry) {
        return new Edit.Put(entry.parent().child(entry.elements().getLast().name()), Mask.JSON, Mask.JSON);
    }

    public static boolean isPlaceholder(LoadedModel model, Edit edit) {
        return Mask.JSON.equals(edit.before())
                && model.root()
                        .descendant(edit.path())
                        .filter(SchemaNode::isSecretList)
                        .isPresent();
    }

    private Stream<Path> hiddenEntries(Edit edit) {
        Optional<Path> around = SecretKeys.hiddenEntry(model.root(), edit.path(), visibility::reveals);
        Instance at = PathResolver.logged(model, edit.path());
        if (around.isPresent() || !at.schema().hasSecretLists()) {
            return around.stream();
        }
        return Stream.concat(
                        Stream.ofNullable(edit.before()),
                        edit instanceof Edit.Put put ? Stream.of(put.json()) : Stream.empty())
                .flatMap(json -> SecretLeaves.hiddenEntries(at, TreeEdits.decode(model, at, json), visibility).stream())
                .map(entry -> entry.instance().path());
    }

    private Optional<Edit> cut(Edit edit) {
        Path path = edit.path();
        if (!visibility.visible(path)) {
            return Optional.empty();
        }
        Instance at = PathResolver.logged(model, path);
        if (visibility.isUniform() && !mayHaveSecrets(at, edit)) {
            return Optional.of(edit);
        }
        String before = cut(at, edit.before());
        String after = edit instanceof Edit.Put put ? cut(at, put.json()) : null;
        if (after == null) {
            return Optional.ofNullable(before).map(text -> new Edit.Delete(path, text));
        }
        return after.equals(before) && !changesSecret(at, edit)
                ? Optional.empty()
                : Optional.of(new Edit.Put(path, after, before));
    }

    private static boolean mayHaveSecrets(Instance at, Edit edit) {
        return at.schema().hasSecrets()
                || HeldSecrets.mayBeIn(at.schema(), edit.before())
                || (edit instanceof Edit.Put put && HeldSecrets.mayBeIn(at.schema(), put.json()));
    }

    /** A secret that has changed is told as such, although both of its values look the same. They are the same once they are erased. */
    private boolean changesSecret(Instance at, Edit edit) {
        if (!mayHaveSecrets(at, edit) || !(edit instanceof Edit.Put put)) {
            return false;
        }
        var revealing = new VisibleEdits(model, visibility.revealing());
        return put.json().equals(put.before())
                || !Objects.equals(revealing.cut(at, put.before()), revealing.cut(at, put.json()));
    }

    private @Nullable String cut(Instance at, @Nullable String json) {
        if (json == null) {
            return null;
        }
        NormalizedNode node = TreeEdits.decode(model, at, json);
        byte[] seen = JsonWriter.write(at, node, JsonWriter.Options.STRICT, visibility, Existence.STORED);
        String text = new String(seen, StandardCharsets.UTF_8);
        return isNothing(at.schema(), text) ? null : text;
    }

    /** Lists without entries and containers without presence that hold nothing are not there. */
    private static boolean isNothing(SchemaNode schema, String json) {
        return json.equals("[]")
                || (json.equals("{}") && schema.kind() == SchemaNode.Kind.CONTAINER && !schema.presence());
    }
}
