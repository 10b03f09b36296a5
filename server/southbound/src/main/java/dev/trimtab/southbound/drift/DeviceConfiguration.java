package dev.trimtab.southbound.drift;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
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
import dev.trimtab.model.Revision;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.diff.HashedLeaves;
import dev.trimtab.southbound.diff.PresentTree;
import dev.trimtab.southbound.state.Observation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
    private static final Duration RETRY = Duration.ofSeconds(1);

    public DeviceConfiguration {
        foreign = List.copyOf(foreign);
    }

    public DeviceConfiguration(String json, List<Violation> foreign) {
        this(json, foreign, null);
    }

    /** @throws dev.trimtab.engine.failure.FailureException if the backend does not answer, or does not tell what it has */
    static DeviceConfiguration of(TargetSnapshot now, Backend backend, ConnectionSettings.Drift settings) {
        return ask(backend, () -> {
            LoadedModel model = now.model();
            Inspection inspection = inspection(backend).orElse(null);
            if (inspection != null) {
                return DiscoveryFilter.of(now, inspection.discover(JsonWriter.text(model.root(), now.root())));
            }
            PresentTree present = new HashedLeaves(backend.habits(), settings)
                    .withoutMasks(model, PresentTree.of(model, backend.read(Path.ROOT), null));
            byte[] json = JsonWriter.write(model.root(), present.root(), CONFIGURED, Visibility.ALL);
            return fitting(now.served(), json, present.foreign());
        });
    }

    /** See {@link Inspection#prepareImport}. */
    static void prepareImport(String json, Backend backend) {
        ask(backend, () -> {
            Optional<Inspection> inspection = backend.inspection();
            if (inspection.isPresent()) {
                inspection.get().prepareImport(json);
            }
            return json;
        });
    }

    /** See {@link Inspection#progress}. */
    static String progress(Backend backend) {
        return ask(backend, () -> {
            Optional<Inspection> inspection = backend.inspection();
            return inspection.isPresent() ? inspection.get().progress() : "";
        });
    }

    private static Optional<Inspection> inspection(Backend backend) throws BackendUnavailableException {
        Observation.modules(backend); // it tells its features with them
        return backend.inspection();
    }

    @FunctionalInterface
    private interface Question<T> {
        T answer() throws BackendRefusedException, BackendUnavailableException;
    }

    private static <T> T ask(Backend backend, Question<T> question) {
        try {
            return question.answer();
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
    static Optional<Path> entry(Path node) {
        Path path = node;
        while (!path.isRoot() && path.elements().getLast().keys().isEmpty()) {
            path = path.parent();
        }
        return path.isRoot() ? Optional.empty() : Optional.of(path);
    }
}
