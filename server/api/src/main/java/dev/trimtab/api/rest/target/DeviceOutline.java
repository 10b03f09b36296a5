package dev.trimtab.api.rest.target;

import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.targets.DeviceLineDto;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.queries.list.KeyOrder;
import dev.trimtab.southbound.diff.Nodes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;

/** Lays a device's configuration out as indented lines, and marks those that the target's configuration has. For one use. */
final class DeviceOutline {
    private static final int LINES_MAX = 50_000;
    private static final JsonWriter.Options OPTIONS = new JsonWriter.Options(false, false, Content.CONFIG, 0);

    private final VisibleTarget device;
    private final VisibleTarget configured;
    private final boolean showsDrift;
    private final List<DeviceLineDto> lines = new ArrayList<>();
    private Path open = Path.ROOT;
    private int top;
    private boolean isCut;

    /** @param showsDrift whether a line has the configured value where that is another one */
    DeviceOutline(VisibleTarget device, VisibleTarget configured, boolean showsDrift) {
        this.device = device;
        this.configured = configured;
        this.showsDrift = showsDrift;
    }

    List<DeviceLineDto> of(Match match) {
        top = Math.max(0, match.instance().path().elements().size() - 1);
        if (match.instance().schema().presence()) {
            enter(match.instance().path());
        }
        Leaves.texts(
                match.instance(),
                match.node(),
                OPTIONS.orderedBy(KeyOrder::new),
                device.visibility(),
                this::add,
                this::enter);
        return lines;
    }

    boolean isCut() {
        return isCut;
    }

    /** Adds the lines that lead to a container or an entry, unless the outline is full. */
    private void enter(Path node) {
        if (lines.size() >= LINES_MAX) {
            isCut = true;
            return;
        }
        WorkingMemory.current().need(500L * lines.size());
        List<PathElement> elements = node.elements();
        for (int depth = top + 1; depth <= elements.size(); depth++) {
            var parent = new Path(elements.subList(0, depth));
            if (!parent.contains(open)) {
                lines.add(line(parent));
            }
        }
        open = node;
    }

    private void add(Path leaf, String json) {
        enter(leaf.parent());
        if (isCut) {
            return;
        }
        if (leaf.elements().size() > top + 1
                && device.model()
                        .root()
                        .descendant(leaf)
                        .filter(SchemaNode::isKey)
                        .isPresent()) {
            return; // the line of its entry has it
        }
        String ours = Nodes.at(configured.view().snapshot(), leaf).stream()
                .filter(_ -> showsDrift)
                .filter(one -> !Nodes.isIn(device.view().snapshot(), one))
                .map(one -> new String(configured.json(one, OPTIONS), StandardCharsets.UTF_8))
                .filter(text -> !text.equals(json))
                .findFirst()
                .orElse(null);
        lines.add(line(leaf).withValue(Dtos.raw(json)).withConfigured(Dtos.raw(ours)));
    }

    private DeviceLineDto line(Path node) {
        PathElement last = node.elements().getLast();
        String name = last.name().substring(last.name().indexOf(':') + 1);
        return new DeviceLineDto(
                node.toString(),
                node.elements().size() - 1 - top,
                last.keys().isEmpty()
                        ? name
                        : name + " " + String.join(" ", last.keys().values()),
                Nodes.at(configured.view().snapshot(), node).stream()
                        .anyMatch(one -> !(one.node() instanceof DataContainerNode inner && inner.isEmpty())
                                || Nodes.isEntity(one.instance())));
    }
}
