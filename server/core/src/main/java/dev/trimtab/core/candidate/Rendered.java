package dev.trimtab.core.candidate;

import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The renderer's output for one target in one command. */
public interface Rendered {
    /** The state after the command. */
    RenderState state();

    /** The edits that the command itself asks for. */
    List<Edit> requested();

    /** How it changes the rendered values of overridden nodes, which they get when the override ends. */
    List<Edit> deferred();

    /** As a {@code TargetChange} has them. */
    Map<String, Boolean> sharesBefore();

    /** As a {@code TargetChange} has them. */
    Map<Path, Set<String>> ownedLists();

    /** The targets to which rendered values may refer, whatever the principal may read. */
    Set<TargetId> referable();

    /** To commit with it. */
    List<RecordChange> records();
}
