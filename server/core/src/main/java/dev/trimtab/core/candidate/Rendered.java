package dev.trimtab.core.candidate;

import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.port.render.Claim;
import dev.trimtab.core.port.render.Claims;
import dev.trimtab.core.port.render.NodeKey;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The renderer's output for one target in one command.
 *
 * @param claims after the command
 * @param changed the claims that come, go or get other marks
 * @param requested the edits that the command itself asks for
 * @param deferred how it changes what services want at overridden nodes, which they get when the override ends
 * @param overwritten the claims whose values the command changes or deletes by hand; it needs an override for each
 * @param transferred the nodes that go from people to services or back, by adopting and detaching
 * @param sharesBefore as a {@code TargetChange} has them
 * @param referable the targets to which claimed values may refer, whatever the principal may read
 * @param records to commit with it
 */
public record Rendered(
        Claims claims,
        List<Claim> changed,
        List<Edit> requested,
        List<Edit> deferred,
        List<Claim> overwritten,
        List<NodeKey> transferred,
        Map<String, Boolean> sharesBefore,
        Set<TargetId> referable,
        List<RecordChange> records) {}
