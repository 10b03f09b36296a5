package dev.trimtab.engine.schema;

import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.common.XMLNamespace;
import org.opendaylight.yangtools.yang.model.api.DataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.EffectiveStatementEquivalent;
import org.opendaylight.yangtools.yang.model.api.meta.DeclaredStatement;

/**
 * The statements by which a model says that something is secret: {@code trimtab-extensions:secret}, and the one of RFC 8341 section 3.7.4 for
 * what nobody may read by default, with which RFC 9640 marks private keys and passwords.
 */
final class SecretMark {
    private record Mark(XMLNamespace namespace, String name) {}

    private static final Mark WRITE_ONLY = new Mark(XMLNamespace.of(OwnExtensions.NAMESPACE), "write-only");

    private static final Set<Mark> MARKS = Set.of(
            WRITE_ONLY,
            new Mark(XMLNamespace.of(OwnExtensions.NAMESPACE), "secret"),
            new Mark(XMLNamespace.of("urn:ietf:params:xml:ns:yang:ietf-netconf-acm"), "default-deny-all"));

    private SecretMark() {}

    static boolean isOn(DataSchemaNode node) {
        return marks(node).anyMatch(MARKS::contains);
    }

    /** Whether it has {@code trimtab-extensions:write-only}: a secret that no right reveals. */
    static boolean isWriteOnly(DataSchemaNode node) {
        return marks(node).anyMatch(WRITE_ONLY::equals);
    }

    /** Whether the choice or the case is marked. */
    static boolean isOn(ChoiceStep step) {
        return isOn(step.choiceNode()) || isOn(step.caseNode());
    }

    /** What the parser does not know by itself is only in the declared statements. */
    private static Stream<Mark> marks(DataSchemaNode node) {
        DeclaredStatement<?> declared = node instanceof EffectiveStatementEquivalent<?> equivalent
                ? equivalent.asEffectiveStatement().getDeclared()
                : null;
        return declared == null
                ? Stream.empty()
                : declared.declaredSubstatements().stream()
                        .map(each -> each.statementDefinition().getStatementName())
                        .map(name -> new Mark(name.getNamespace(), name.getLocalName()));
    }
}
