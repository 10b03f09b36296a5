package dev.trimtab.southbound.observe;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.model.api.EffectiveStatementEquivalent;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;
import org.opendaylight.yangtools.yang.model.api.meta.DeclaredStatement;

/** The leaves that a device may store in another form than it was sent: secrets, and those that the model, the profile or a setting marks. */
public record HashedLeaves(Backend.Habits habits, ConnectionSettings.Drift settings) {
    private static final String CRYPT_HASH = "urn:ietf:params:xml:ns:yang:iana-crypt-hash";
    private static final String NACM = "urn:ietf:params:xml:ns:yang:ietf-netconf-acm";
    private static final String OPENCONFIG_MARK = "openconfig-hashed-value";

    private static final Pattern PASSWORD = Pattern.compile("(?i)passw|pwd");
    /** The one-way forms of crypt(5). */
    private static final Pattern ONE_WAY = Pattern.compile("[$](1|2[abxy]|5|6|y)[$].+[$].+");

    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);
    private static final Pattern MASK = Pattern.compile(
            "(?i)\"([*#]+|x{4,}|[<(\\[$](removed|hidden|redacted|masked|secret|sensitive|encrypted)[>)\\]$]|redacted|.*SECRET-DATA.*|)\"");

    /** Whether a value, as JSON, is what devices show in place of any password. */
    public static boolean isMask(String json) {
        return MASK.matcher(json).matches();
    }

    /** Whether a value of a known node is a mask. */
    public static boolean isMask(SchemaNode node, String json) {
        return node.kind() == SchemaNode.Kind.LEAF && isMask(json) && !isAccessRule(node);
    }

    /** Whether a device shows a mask at a node, in place of its value. */
    public boolean isMasked(Instance at, String json) {
        SchemaNode leaf = at.schema();
        return isMask(leaf, json) && (contains(at) || (leaf.isSecret() && !leaf.repeatsKey()));
    }

    /** NACM's rules are secret, but no passwords, and {@code *} is their wildcard. Source: RFC 8341, section 3.5.2. */
    private static boolean isAccessRule(SchemaNode leaf) {
        return Stream.iterate(
                        leaf,
                        node -> node.kind() != SchemaNode.Kind.ROOT,
                        node -> Objects.requireNonNull(node.parent()))
                .anyMatch(node -> node.qname().getNamespace().toString().equals(NACM));
    }

    /** Whether a value can be a hash. A text without a digit is some device's mask. */
    public static boolean mayBeHash(String json) {
        return !isMask(json) && json.chars().anyMatch(Character::isDigit);
    }

    /** Whether a leaf beside a password holds its hash, as far as its name tells. */
    public static boolean namesHash(Path leaf) {
        return leaf.elements().getLast().name().matches(".*(hash|crypt).*");
    }

    public boolean contains(Instance at) {
        SchemaNode leaf = at.schema();
        return isPassword(at) || (Nodes.isValue(leaf) && leaf.isSecretInYang() && !isAccessRule(leaf));
    }

    /** Whether a leaf holds the password of a login, or its hash. */
    static boolean isLoginPassword(SchemaNode leaf) {
        return leaf.kind() == SchemaNode.Kind.LEAF
                && (leaf.name().equals("password")
                        || isCryptHash(leaf.type())
                        || (leaf.isSecret() && PASSWORD.matcher(leaf.name()).find()));
    }

    /**
     * Whether a device would take the value that it shows for a new clear text. A leaf whose type or name is that of a hash takes a hash as such.
     *
     * @param isConfigured whether the configuration has the same value
     */
    public boolean isOnlyHash(Path path, SchemaNode leaf, Value value, BooleanSupplier isConfigured) {
        boolean isMarked = habits.hashes().test(leaf) || settings.isHashed(path) || hasOpenConfigMark(leaf);
        return (isMarked && !isConfigured.getAsBoolean())
                || (value instanceof Value.Text(String text)
                        && ONE_WAY.matcher(text).matches()
                        && (isMarked || leaf.isSecret() || isLoginPassword(leaf))
                        && !isCryptHash(leaf.type())
                        && !namesHash(path));
    }

    /** Whether a leaf is known to be stored in another form, or is never revealed. Any other secret may be shown as it was sent. */
    public boolean isPassword(Instance at) {
        SchemaNode leaf = at.schema();
        return Nodes.isValue(leaf)
                && (leaf.hasWriteOnly()
                        || habits.hashes().test(leaf)
                        || settings.isHashed(at.path())
                        || (leaf.kind() != SchemaNode.Kind.ANYDATA && isCryptHash(leaf.type()))
                        || hasOpenConfigMark(leaf));
    }

    /** Returns a device's configuration for an import, without masked passwords. A mask would later be written as the password. */
    public PresentTree withoutMasks(LoadedModel model, PresentTree present) {
        return without(model, present, HashedLeaves::showsMask);
    }

    private static boolean showsMask(Value value) {
        return value instanceof Value.Text(String text) && isMask('"' + text + '"');
    }

    /** Returns a device's configuration without any of these leaves, since no list of masks is complete. */
    public PresentTree withoutAny(LoadedModel model, PresentTree present) {
        return without(model, present, _ -> true);
    }

    private PresentTree without(LoadedModel model, PresentTree present, Predicate<Value> isLeftOut) {
        var draft = new TreeDraft(present.tree().newModification());
        List<Violation> foreign = new ArrayList<>(present.foreign());
        Leaves.walk(
                Instance.root(model),
                present.root(),
                CONFIGURED,
                Visibility.ALL,
                Existence.STORED,
                (path, leaf, value) -> {
                    if (value instanceof Value.Text(String key) && HeldSecrets.inKey(leaf, key)) {
                        TreeEdits.delete(draft, PathResolver.logged(model, path.parent()));
                        foreign.add(new Violation(
                                path.parent(),
                                "secret-key",
                                null,
                                "its key has a secret; to take it in, mark " + leaf + " with 'trimtab models secrets'",
                                null));
                    } else if (leaf.kind() == SchemaNode.Kind.LEAF && isLeftOut.test(value) && !path.hasWildcard()) {
                        Instance at = PathResolver.logged(model, path);
                        boolean isMask = value instanceof Value.Text(String text) && isMasked(at, '"' + text + '"');
                        if (isMask || (contains(at) && !leaf.isKey())) {
                            Instance node = leaf.isKey() ? PathResolver.logged(model, path.parent()) : at;
                            TreeEdits.delete(draft, node);
                            foreign.add(new Violation(
                                    node.path(),
                                    "masked",
                                    null,
                                    "the device shows a mask, and not the value"
                                            + (settings.isStrict(path)
                                                    ? ". It is at a strict path, so a correction deletes it unless you set it"
                                                    : ""),
                                    null));
                        }
                    }
                });
        return new PresentTree(TreeEdits.after(draft.finish()), foreign);
    }

    /** Whether a leaf has the type {@code crypt-hash}. Source: RFC 7317, section 5. */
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
