package dev.trimtab.api.sequence;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.ReportListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** A gNMI device in memory. It reports the defaults of its model, an update replaces a leaf-list, it deletes nodes whose {@code when} is false, and others configure it too. Thread-safe. */
public final class Device {
    private final ServedModel served;
    private final LoadedModel model;
    private final DataTree tree;
    private final List<String> payloads = new ArrayList<>();

    Device(ServedModel served) {
        this.served = served;
        this.model = served.model();
        this.tree = model.newOperationalTree();
    }

    LoadedModel model() {
        return model;
    }

    public synchronized Map<NodeKey, String> values() {
        return Values.of(Instance.root(model), root());
    }

    /** Whether the conditions of a node are true. */
    synchronized boolean mayHave(NodeKey node) {
        Instance at = PathResolver.resolve(model, node.path());
        YangInstanceIdentifier parent =
                PathResolver.resolve(model, node.path().parent()).id();
        return NormalizedNodes.findNode(root(), parent).isEmpty()
                || served.validator().conditions(root()).allows(parent, at.schema());
    }

    /** The values that it was sent since the last call. */
    public synchronized List<String> takePayloads() {
        List<String> taken = List.copyOf(payloads);
        payloads.clear();
        return taken;
    }

    /** Adds values at the device's console. */
    synchronized void add(Instance at, NormalizedNode node) {
        change(draft -> TreeEdits.merge(draft, model, at, node, TreeEdits.LeafLists.APPEND));
    }

    private NormalizedNode root() {
        return tree.takeSnapshot().readNode(YangInstanceIdentifier.of()).orElseThrow();
    }

    private synchronized void set(BackendChange change) {
        change(draft -> {
            change.deletes().forEach(path -> TreeEdits.delete(draft, PathResolver.resolve(model, path)));
            change.replacements()
                    .forEach(one -> TreeEdits.put(
                            draft, model, PathResolver.resolve(model, one.path()), decode(one.path(), one.json())));
            change.updates()
                    .forEach(one -> TreeEdits.merge(
                            draft, model, PathResolver.resolve(model, one.path()), decode(one.path(), one.json())));
        });
        for (Set<Instance> gone = falseWhenNodes(); !gone.isEmpty(); gone = falseWhenNodes()) {
            Set<Instance> all = gone;
            change(draft -> all.forEach(at -> TreeEdits.delete(draft, at)));
        }
    }

    private Set<Instance> falseWhenNodes() {
        return served.validator().validateAll(root()).falseWhenNodes();
    }

    private NormalizedNode decode(Path path, byte[] json) {
        String text = new String(json, UTF_8);
        payloads.add(text);
        return TreeEdits.decode(model, PathResolver.resolve(model, path), text);
    }

    private void change(Consumer<TreeDraft> edit) {
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        edit.accept(draft);
        try {
            tree.commit(tree.prepare(draft.finish()));
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("the change does not apply", e);
        }
    }

    private synchronized List<Backend.Reading> read(Path path) {
        Instance at = PathResolver.resolve(model, path);
        var withDefaults = new JsonWriter.Options(true, true, Content.CONFIG, 0);
        return NormalizedNodes.findNode(root(), at.id()).stream()
                .map(node -> JsonWriter.write(
                        at,
                        node,
                        withDefaults,
                        Visibility.ALL,
                        served.validator().existence(root())))
                .map(json -> new Backend.Reading(at.path(), new Value.Json(json, true)))
                .toList();
    }

    Backend connect() {
        return new Backend() {
            @Override
            public long session() {
                return 1;
            }

            @Override
            public String problem() {
                return "";
            }

            @Override
            public void set(BackendChange change) {
                Device.this.set(change);
            }

            @Override
            public List<Backend.Reading> read(Path at) {
                return Device.this.read(at);
            }

            @Override
            public List<Backend.Module> modules() {
                return List.of();
            }

            @Override
            public void follow(Path path, ReportListener follower) {
                follower.ended(true);
            }

            @Override
            public void close() {}
        };
    }
}
