package dev.trimtab.southbound.observe;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Verdict;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.DeviceMemory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * All that a backend has configured, for a target that is to begin with it.
 *
 * @param json what fits the target's model, as RFC 7951
 * @param foreign what does not; it stays on the backend
 * @param basis the target's revision that it adds to; null if it is the backend's alone
 */
public record DeviceConfiguration(
        String json, List<Violation> foreign, @Nullable Revision basis) {
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    public DeviceConfiguration {
        foreign = List.copyOf(foreign);
    }

    public DeviceConfiguration(String json, List<Violation> foreign) {
        this(json, foreign, null);
    }

    /** Reads a device. A configured value that it hides, or shows only as a mask or as its known hash, stays as it is. */
    public static DeviceConfiguration of(TargetSnapshot now, Backend backend, BackendContext context)
            throws BackendRefusedException, BackendUnavailableException {
        LoadedModel model = now.model();
        PresentTree present = new HashedLeaves(
                        backend.habits(), context.connection().drift())
                .withoutMasks(model, PresentTree.of(model, backend.read(Path.ROOT), null));
        var comparison = new Comparison(now, present, _ -> false);
        comparison.add(Path.ROOT);
        DeviceMemory memory = context.memory();
        List<Edit> unseen = new ArrayList<>(comparison.differences());
        unseen.removeIf(edit -> !memory.knows(DeviceMemory.Kind.HASHED, edit.path(), edit.before())
                && !(edit.before() == null
                        && (memory.hides(edit.path())
                                || present.isUnreadable(edit.path())
                                || present.isUnfit(edit.path()))));
        NormalizedNode root =
                Nodes.written(Nodes.with(now, present.tree()), unseen).root();
        return fitting(
                now.served(), JsonWriter.write(model.root(), root, CONFIGURED, Visibility.ALL), present.foreign());
    }

    /** The outermost nodes of a configuration that an import deletes. */
    public List<Match> deleted(TargetSnapshot present) {
        TargetSnapshot imported = Nodes.written(Nodes.empty(present), List.of(new Edit.Put(Path.ROOT, json, null)));
        return StaleNodes.of(present, imported, Path.ROOT).stream()
                .filter(node -> imported.read(node.instance().id()).isEmpty())
                .toList();
    }

    /** The same for a target in which services have values. */
    public DeviceConfiguration beside(Claims claims, TargetSnapshot present) {
        return claims.isEmpty()
                ? this
                : new DeviceConfiguration(ImportedOutput.asRendered(json, present, claims), foreign, basis);
    }

    /** {@link #json} as somebody may see it: an import takes the secrets too, but does not show them to everybody. */
    public String seen(LoadedModel model, Visibility visibility) {
        Instance root = Instance.root(model);
        NormalizedNode configuration = TreeEdits.decode(model, root, json);
        byte[] seen = JsonWriter.write(root, configuration, JsonWriter.Options.STRICT, visibility, Existence.STORED);
        return new String(seen, StandardCharsets.UTF_8);
    }

    /**
     * Leaves out what the model's rules have no place for, so that the rest can be taken: what does not exist by the conditions of the model,
     * of which some devices tell the defaults, and entries without a mandatory leaf.
     */
    private static DeviceConfiguration fitting(ServedModel served, byte[] json, List<Violation> unknown) {
        LoadedModel model = served.model();
        Instance root = Instance.root(model);
        List<Violation> foreign = new ArrayList<>(unknown);
        NormalizedNode configuration = TreeEdits.decode(model, root, new String(json, StandardCharsets.UTF_8));
        Map<Instance, String> misfits = misfits(served, configuration);
        while (!misfits.isEmpty()) {
            var draft = new TreeDraft(model.newTree().takeSnapshot().newModification());
            TreeEdits.put(draft, model, root, configuration);
            misfits.forEach((at, reason) -> {
                TreeEdits.delete(draft, at);
                foreign.add(new Violation(at.path(), "misfit", null, reason, null));
            });
            configuration = TreeEdits.after(draft.finish()).readNode(root.id()).orElseThrow();
            misfits = misfits(served, configuration);
        }
        return new DeviceConfiguration(JsonWriter.text(model.root(), configuration), foreign);
    }

    private static Map<Instance, String> misfits(ServedModel served, NormalizedNode configuration) {
        Verdict verdict = served.validator().validateAll(configuration);
        Map<Instance, String> misfits = new LinkedHashMap<>();
        verdict.falseWhenNodes().forEach(at -> misfits.put(at, "it does not exist by the conditions of the model"));
        if (misfits.isEmpty()) {
            verdict.violations().stream()
                    .filter(one -> one.rule().equals("mandatory"))
                    .forEach(one -> entry(one.path())
                            .ifPresent(path -> misfits.put(
                                    PathResolver.resolve(served.model(), path), one.path() + " is missing")));
        }
        return misfits;
    }

    /** The innermost list entry around a node. */
    public static Optional<Path> entry(Path node) {
        Path path = node;
        while (!path.isRoot() && path.elements().getLast().keys().isEmpty()) {
            path = path.parent();
        }
        return path.isRoot() ? Optional.empty() : Optional.of(path);
    }
}
