package dev.trimtab.core.southbound.drift;

import dev.trimtab.core.southbound.backend.Backend;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.BackendUnavailableException;
import dev.trimtab.core.southbound.diff.PresentTree;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Verdict;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * All that a backend has configured, for a target that is to begin with it.
 *
 * @param json what fits the target's model, as RFC 7951
 * @param foreign what does not; it stays on the backend
 */
public record DeviceConfiguration(String json, List<Violation> foreign) {
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);
    private static final Duration RETRY = Duration.ofSeconds(1);

    public DeviceConfiguration {
        foreign = List.copyOf(foreign);
    }

    /** @throws dev.trimtab.engine.failure.FailureException if the backend does not answer, or does not tell what it has */
    static DeviceConfiguration of(ServedModel served, Backend backend) {
        try {
            LoadedModel model = served.model();
            PresentTree present = PresentTree.of(model, backend.read(Path.ROOT), null);
            byte[] json = JsonWriter.write(model.root(), present.root(), CONFIGURED, Visibility.ALL);
            return fitting(served, json, present.foreign());
        } catch (BackendRefusedException e) {
            throw new dev.trimtab.engine.failure.Failure.Unsupported(
                            "the backend does not tell what it has configured: " + e.getMessage())
                    .asException();
        } catch (BackendUnavailableException e) {
            String reason = backend.problem().isEmpty() ? String.valueOf(e.getMessage()) : backend.problem();
            throw new dev.trimtab.engine.failure.Failure.Unavailable("the backend (" + reason + ")", RETRY)
                    .asException();
        }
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
        verdict.withered().forEach(at -> misfits.put(at, "it does not exist by the conditions of the model"));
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
    private static Optional<Path> entry(Path node) {
        Path path = node;
        while (!path.isRoot() && path.elements().getLast().keys().isEmpty()) {
            path = path.parent();
        }
        return path.isRoot() ? Optional.empty() : Optional.of(path);
    }
}
