package dev.trimtab.engine.yang;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.opendaylight.yangtools.yang.common.QNameModule;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaNodeIdentifier;

/**
 * The schema of a model, and what the parser noticed on the way.
 *
 * @param literalPatterns for each pattern that lost its POSIX anchors, the patterns as they are written
 * @param removedParameters the inputs and outputs that deviations remove. The schema still has them, since yangtools needs both
 */
public record ParsedSchema(
        EffectiveModelContext schema,
        Set<QNameModule> implemented,
        Map<String, Set<String>> literalPatterns,
        Set<SchemaNodeIdentifier> removedParameters,
        List<String> warnings) {}
