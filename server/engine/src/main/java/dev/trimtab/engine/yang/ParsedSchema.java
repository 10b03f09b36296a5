package dev.trimtab.engine.yang;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.opendaylight.yangtools.yang.common.QNameModule;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;

/**
 * The schema of a model, and what the parser noticed on the way.
 *
 * @param literalPatterns for each pattern that lost its POSIX anchors, the patterns as they are written
 */
public record ParsedSchema(
        EffectiveModelContext schema,
        Set<QNameModule> implemented,
        Map<String, Set<String>> literalPatterns,
        List<String> warnings) {}
