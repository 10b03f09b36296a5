package dev.trimtab.core.command;

import dev.trimtab.core.authz.Source;
import dev.trimtab.model.TargetId;
import java.util.Map;

/**
 * How a command came about. Only the server sets it.
 *
 * @param source that of the command's principal, unless it undoes something or comes from files
 * @param undone what the transaction changed that it takes back; empty if it names none
 * @param lineages of the targets where it is an import, or an undo that names its transaction
 */
public record Provenance(Source source, Map<TargetId, TargetChange> undone, Map<TargetId, Lineage> lineages) {}
