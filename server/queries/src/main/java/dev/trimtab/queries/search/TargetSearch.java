package dev.trimtab.queries.search;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Searches one target for a text. Paths are built only for matches, or where something may be hidden. */
final class TargetSearch {
    /** Longer values are texts of their own, such as the YANG of a model. */
    private static final int VALUE_MAX = 1000;

    private static final int LOOKS_PER_CLOCK = 1024;

    private final VisibleTarget target;
    private final Hits hits;
    private final Content content;
    private final long end;
    private int looks;
    private boolean isLate;

    /** @param end the time on the system's clock of nanoseconds when the search gives up */
    TargetSearch(VisibleTarget target, Hits hits, Content content, long end) {
        this.content = content;
        this.target = target;
        this.hits = hits;
        this.end = end;
    }

    /**
     * A node on the way.
     *
     * @param entry null for what is no entry of a list
     * @param open whether nothing is hidden below it
     */
    private record Place(
            @Nullable Place above,
            SchemaNode schema,
            @Nullable MapEntryNode entry,
            boolean open) {
        Path path() {
            List<PathElement> elements = new ArrayList<>();
            for (Place at = this; at.above != null; at = at.above) {
                elements.addFirst(
                        at.entry == null
                                ? new PathElement(PathResolver.pathName(at.schema))
                                : PathExpansion.element(at.schema, at.entry.name()));
            }
            return new Path(elements);
        }
    }

    /** False if the search ran out of time. */
    boolean run() {
        SchemaNode root = target.model().root();
        var top = new Place(null, root, null, target.visibility().seesAllOf(Path.ROOT));
        target.view()
                .read(YangInstanceIdentifier.of(), content)
                .ifPresent(node -> members(top, (DataContainerNode) node));
        return !isLate;
    }

    @SuppressWarnings("ThreadPriorityCheck") // whoever waits for the core gets it soon in any case
    private boolean isOver() {
        if (++looks % LOOKS_PER_CLOCK == 0) {
            Thread.yield(); // a virtual thread keeps its core from all others until it waits
            isLate |= System.nanoTime() - end > 0;
        }
        return isLate || hits.isComplete();
    }

    private void members(Place at, DataContainerNode container) {
        for (DataContainerChild child : container.body()) {
            if (child instanceof ChoiceNode choice) {
                members(at, choice);
                continue;
            }
            SchemaNode schema = at.schema().child(child.name().getNodeType());
            if (isOver()) {
                return;
            }
            if (schema != null && !schema.isKey() && !isSecret(schema, at, child)) {
                member(at, schema, child);
                if (hits.hasColon() && schema.name().equals("address") && child.body() instanceof String address) {
                    addressWithPort(at, container, address);
                }
            }
        }
    }

    private static boolean isSecret(SchemaNode schema, Place parent, DataContainerChild child) {
        return schema.isSecret() || (schema.children().isEmpty() && HeldSecrets.in(schema, parent.entry(), child));
    }

    /** Finds the leaves {@code address} and {@code port} of one node by what people write for both, such as {@code 192.0.2.1:830}. */
    private void addressWithPort(Place at, DataContainerNode container, String address) {
        SchemaNode port = at.schema().child("port");
        if (port == null || port.kind() != SchemaNode.Kind.LEAF || port.isSecret() || hits.find(address) >= 0) {
            return;
        }
        DataContainerChild set = container.childByArg(port.id());
        String host = address.contains(":") ? "[" + address + "]" : address;
        for (String number : set == null ? port.defaults() : List.of(text(port, set.body()))) {
            String text = host + ":" + number;
            int position = hits.find(text);
            if (position >= 0 && isVisible(at, "address") && isVisible(at, "port")) {
                found(at.path().child("address"), Found.Kind.VALUE, text, position);
            }
        }
    }

    private boolean isVisible(Place parent, String leaf) {
        return parent.open() || target.visibility().visible(parent.path().child(leaf));
    }

    private void member(Place parent, SchemaNode schema, NormalizedNode node) {
        switch (schema.kind()) {
            case LEAF -> value(parent, schema, node.body());
            case LEAF_LIST -> Places.values(node).forEach(value -> value(parent, schema, value));
            case CONTAINER -> enter(parent, schema, null, (DataContainerNode) node);
            case LIST -> {
                for (DataContainerNode entry : Places.entries(node)) {
                    if (isOver()) {
                        return;
                    }
                    enter(parent, schema, entry instanceof MapEntryNode keyed ? keyed : null, entry);
                }
            }
            case ROOT, ANYDATA -> {
                // Content without a schema has no values of its own.
            }
        }
    }

    private void enter(Place parent, SchemaNode schema, @Nullable MapEntryNode entry, DataContainerNode node) {
        var place = new Place(parent, schema, entry, parent.open());
        if (!place.open()) {
            Visibility visibility = target.visibility();
            Path path = place.path();
            if (!visibility.visible(path)) {
                return;
            }
            place = new Place(parent, schema, entry, visibility.seesAllOf(path));
        }
        if (entry != null) {
            identifier(place, entry);
        }
        members(place, node);
    }

    private void identifier(Place place, MapEntryNode entry) {
        for (SchemaNode key : place.schema().keyNodes()) {
            Object value = entry.name().getValue(key.qname());
            String text = value == null ? "" : text(key, value);
            int position = hits.find(text);
            if (position >= 0) {
                found(place.path(), Found.Kind.IDENTIFIER, text, position);
                return;
            }
        }
    }

    private void value(Place parent, SchemaNode leaf, Object value) {
        String text = text(leaf, value);
        int position = text.length() > VALUE_MAX ? -1 : hits.find(text);
        if (position < 0) {
            return;
        }
        Path path = parent.path().child(PathResolver.pathName(leaf));
        if (!parent.open() && !target.visibility().visible(path)) {
            return;
        }
        String name = leaf.name();
        boolean isName = leaf.kind() == SchemaNode.Kind.LEAF && (name.endsWith("name") || name.endsWith("title"));
        if (isName && parent.above() != null) {
            found(path.parent(), Found.Kind.NAME, text, position);
        } else {
            found(path, Found.Kind.VALUE, text, position);
        }
    }

    private static String text(SchemaNode leaf, Object value) {
        return value instanceof String text ? text : leaf.type().canonical(value);
    }

    private void found(Path path, Found.Kind kind, String text, int position) {
        if (hits.wants(kind, position, text)) {
            hits.add(new Found(target.view().snapshot().target(), path, kind, text), position);
        }
    }
}
