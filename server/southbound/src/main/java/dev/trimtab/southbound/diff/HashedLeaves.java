package dev.trimtab.southbound.diff;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.southbound.backend.Backend;
import org.opendaylight.yangtools.yang.model.api.EffectiveStatementEquivalent;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;
import org.opendaylight.yangtools.yang.model.api.meta.DeclaredStatement;

/** The leaves that a device may store in another form than it was sent: secrets, and those that the model, the profile or a setting marks. */
public record HashedLeaves(Backend.Habits habits, ConnectionSettings.Drift settings) {
    private static final String CRYPT_HASH = "urn:ietf:params:xml:ns:yang:iana-crypt-hash";
    private static final String OPENCONFIG_MARK = "openconfig-hashed-value";

    public boolean contains(Instance at) {
        SchemaNode leaf = at.schema();
        return Nodes.isValue(leaf)
                && (leaf.isSecret()
                        || habits.hashes().test(leaf)
                        || settings.isHashed(at.path())
                        || (leaf.kind() != SchemaNode.Kind.ANYDATA && isCryptHash(leaf.type()))
                        || hasOpenConfigMark(leaf));
    }

    /** Source: RFC 7317, section 5. */
    private static boolean isCryptHash(LeafType type) {
        for (TypeDefinition<?> step = type.definition(); step != null; step = step.getBaseType()) {
            if (step.getQName().getNamespace().toString().equals(CRYPT_HASH)) {
                return true;
            }
        }
        return type.members().stream().anyMatch(HashedLeaves::isCryptHash);
    }

    private static boolean hasOpenConfigMark(SchemaNode leaf) {
        DeclaredStatement<?> declared = leaf.effective() instanceof EffectiveStatementEquivalent<?> equivalent
                ? equivalent.asEffectiveStatement().getDeclared()
                : null;
        return declared != null
                && declared.declaredSubstatements().stream()
                        .map(each -> each.statementDefinition().getStatementName())
                        .anyMatch(name -> name.getLocalName().equals(OPENCONFIG_MARK));
    }
}
