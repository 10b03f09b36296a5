package dev.trimtab.southbound.diff;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a shared device while one change is planned, and caches the answers. Not thread-safe. */
public final class DeviceReads {
    private final Backend backend;
    private final Map<Path, List<Reading>> answers = new HashMap<>();
    private final Map<Path, PresentTree> trees = new HashMap<>();

    public DeviceReads(Backend backend) {
        this.backend = backend;
    }

    /** The device's configuration at a node. It may be more: some devices report an ordered list only with the container around it. */
    List<Reading> at(Instance node) throws BackendRefusedException, BackendUnavailableException {
        List<Reading> answer = read(node.path());
        return answer.isEmpty() ? read(aroundOrderedLists(node)) : answer;
    }

    /** The device's configuration at some paths, read with one request. */
    PresentTree around(List<Path> paths, TargetSnapshot intended)
            throws BackendRefusedException, BackendUnavailableException {
        Path around = paths.getFirst();
        for (Path path : paths) {
            while (!around.contains(path)) {
                around = around.parent();
            }
        }
        return PresentTree.of(intended.model(), at(PathResolver.resolve(intended.model(), around)), intended.root());
    }

    /** See {@link Backend#readsExactly}. */
    boolean areExact() {
        return backend.readsExactly();
    }

    /** Whether the device has a node. */
    public boolean has(Instance node, TargetSnapshot intended)
            throws BackendRefusedException, BackendUnavailableException {
        return PresentTree.of(intended.model(), at(node), intended.root())
                .tree()
                .readNode(node.id())
                .isPresent();
    }

    /** A tree with all that the device has of an ordered list; empty if it does not tell. */
    Optional<PresentTree> ofList(Instance list, TargetSnapshot intended) throws BackendUnavailableException {
        Path around = aroundOrderedLists(list);
        try {
            if (!trees.containsKey(around)) {
                trees.put(around, PresentTree.of(intended.model(), read(around), intended.root()));
            }
            return Optional.ofNullable(trees.get(around));
        } catch (BackendRefusedException e) {
            return Optional.empty();
        }
    }

    private List<Reading> read(Path path) throws BackendRefusedException, BackendUnavailableException {
        List<Reading> answer = answers.get(path);
        if (answer == null) {
            answer = backend.read(path);
            answers.put(path, answer);
        }
        return answer;
    }

    /** The parent of the outermost ordered list that a node is in; the node itself if there is none. */
    private static Path aroundOrderedLists(Instance node) {
        Path around = node.path();
        SchemaNode schema = node.schema();
        for (Path path = node.path(); !path.isRoot(); path = path.parent()) {
            if (schema.kind() == Kind.LIST && schema.orderedByUser()) {
                around = path.parent();
            }
            schema = requireNonNull(schema.parent());
        }
        return around;
    }
}
