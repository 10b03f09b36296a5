package dev.trimtab.core.target;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** The labels of targets in one configuration of {@code system}. It reads the tree itself, so it costs nothing to make one. */
public final class TargetLabels {
    /** The labels that every target has. No configured label has their prefix. */
    static final List<String> BUILT_IN = List.of("trimtab/name", "trimtab/model", "trimtab/version");

    /** As in the model: the syntax of Kubernetes, and the names of earlier releases. */
    private static final Pattern NAME = Pattern.compile(
            "[a-z0-9.-]{1,63}|([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?");

    private static final Path TARGETS = Path.parse("/system/targets/target");

    private final @Nullable MapNode entries;
    private final QName list;
    private final QName name;
    private final NodeIdentifier label;
    private final NodeIdentifier value;
    private final Map<String, NodeIdentifier> builtIn = new HashMap<>();

    public TargetLabels(TargetSnapshot system) {
        this(system.model(), system.root());
    }

    /** @param root null for an empty configuration */
    public TargetLabels(LoadedModel system, @Nullable NormalizedNode root) {
        Instance place = PathResolver.resolve(system, TARGETS);
        entries = (MapNode)
                NormalizedNodes.findNode(root, place.id().getPathArguments()).orElse(null);
        list = place.schema().qname();
        name = QName.create(list, "name");
        label = new NodeIdentifier(QName.create(list, "label"));
        value = new NodeIdentifier(QName.create(list, "value"));
        BUILT_IN.forEach(one ->
                builtIn.put(one, new NodeIdentifier(QName.create(list, one.substring(one.indexOf('/') + 1)))));
    }

    /** Whether a configured or built-in label can have this name. */
    public static boolean isName(String text) {
        return text.startsWith("trimtab/")
                ? BUILT_IN.contains(text)
                : NAME.matcher(text).matches();
    }

    /** The targets that match, in no order. */
    public Stream<TargetId> matching(Selector selector) {
        return entries == null
                ? Stream.empty()
                : entries.body().stream()
                        .map(entry -> new TargetId(String.valueOf(entry.name().getValue(name))))
                        .filter(target -> selector.matches(of(target)));
    }

    /** With those that are built in; none for {@code system}, and for a target that does not exist. */
    public Map<String, String> of(TargetId target) {
        MapEntryNode entry = entries == null
                ? null
                : entries.childByArg(NodeIdentifierWithPredicates.of(list, name, target.value()));
        if (entry == null) {
            return Map.of();
        }
        Map<String, String> labels = new HashMap<>();
        builtIn.forEach((key, leaf) -> text(entry, leaf).ifPresent(text -> labels.put(key, text)));
        if (entry.childByArg(label) instanceof MapNode configured) {
            for (MapEntryNode one : configured.body()) {
                text(one, value)
                        .ifPresent(text -> labels.put(String.valueOf(one.name().getValue(name)), text));
            }
        }
        return labels;
    }

    /** A draft may lack a mandatory leaf. */
    private static Optional<String> text(MapEntryNode entry, NodeIdentifier leaf) {
        return entry.findChildByArg(leaf).map(node -> node.body().toString());
    }
}
