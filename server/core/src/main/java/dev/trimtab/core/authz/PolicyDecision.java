package dev.trimtab.core.authz;

import dev.trimtab.core.authz.PathRule.Effect;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.secret.SecretForms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A policy's answer for one principal, one action and one target: what each of the principal's roles grants.
 *
 * <p>Roles add up: the action may be done on a node if one grant allows it, whatever others deny.
 */
public final class PolicyDecision {

    /** The part of a subtree that an action is allowed on. */
    public enum Access {
        /** The node and everything below it. */
        ALL,
        /** Part of what the path stands for: look at the nodes below, one by one. */
        SOME,
        /** Neither the node nor anything below it: to this principal it does not exist. */
        NONE
    }

    public static final PolicyDecision NOTHING = of(List.of());
    public static final PolicyDecision EVERYTHING = new PolicyDecision(List.of(new PathRule(Effect.ALLOW, Path.ROOT)));

    private final List<Grant> grants;
    private final boolean isEverything;
    private final boolean coversModel;

    private final @Nullable Secrets secrets;

    /** A model with secret keys, and the right to reveal them. */
    private record Secrets(SchemaNode root, PolicyDecision revealed) {}

    private PolicyDecision(List<Grant> grants, boolean isEverything) {
        this(grants, isEverything, isEverything, null);
    }

    private PolicyDecision(List<Grant> grants, boolean isEverything, boolean coversModel, @Nullable Secrets secrets) {
        this.coversModel = coversModel;
        this.secrets = secrets;
        this.grants = grants;
        this.isEverything = isEverything;
    }

    /** The decision of a single role. */
    public PolicyDecision(List<PathRule> rules) {
        this(List.of(new Grant("", "", rules)), new Grant("", "", rules).allowsEverything());
    }

    public static PolicyDecision of(List<Grant> grants) {
        return new PolicyDecision(List.copyOf(grants), grants.stream().anyMatch(Grant::allowsEverything));
    }

    /** The same decision, in which a rule also holds for the canonical spelling of its keys (RFC 6991). */
    public PolicyDecision withCanonicalKeys(LoadedModel model) {
        return isEverything
                ? this
                : new PolicyDecision(
                        grants.stream()
                                .map(grant -> grant.withCanonicalKeys(model))
                                .toList(),
                        false,
                        grants.stream().anyMatch(grant -> grant.covers(model)),
                        null);
    }

    /** Whether all of the target's present model is allowed. The role {@code reader} denies nodes that most models lack. */
    boolean coversModel() {
        return coversModel;
    }

    /** The same for a reader, who has no access to a path with a secret key that is not revealed. The nodes above it keep theirs. */
    public PolicyDecision withoutSecretKeys(SchemaNode root, PolicyDecision revealed) {
        return revealed.isEverything
                ? this
                : new PolicyDecision(grants, isEverything, coversModel, new Secrets(root, revealed));
    }

    /** Whether a path has a secret key that the reader may not see. */
    public boolean hidesKeyOf(Path path) {
        return secrets != null
                && SecretKeys.hiddenEntry(secrets.root(), path, secrets.revealed()::allows)
                        .isPresent();
    }

    /** A path without secret keys, unless the reader may see them all. */
    public Path masked(Path path) {
        return secrets == null ? path : SecretKeys.masked(secrets.root(), path);
    }

    /** The same for the paths in a text. No message repeats what has the form of a secret. */
    public String masked(String text) {
        return secrets == null ? SecretForms.masked(text) : SecretKeys.masked(secrets.root(), text);
    }

    public List<Grant> grants() {
        return grants;
    }

    /** Whether the action may be done on all of the target. */
    public boolean isEverything() {
        return isEverything;
    }

    /** Whether anything at all is allowed; the cheap first question. */
    public boolean allowsAnything() {
        return isEverything || grants.stream().anyMatch(Grant::allowsAnything);
    }

    /** Whether the action may be done on {@code node} and everything below it: what a write, a rollback, an admin call needs. */
    public boolean allows(Path node) {
        return access(node) == Access.ALL;
    }

    /**
     * The part of {@code path} that a reader may see. Annotations are to the rules a child {@code @} of what they annotate.
     *
     * @param path may hold wildcards, and list names without keys; it then stands for all that it matches
     * @return never {@code ALL} where a part is denied; {@code SOME} where the rules below differ, although the tree may hold
     *     no node that they speak of, and where only several roles together allow all of it
     */
    public Access access(Path path) {
        return hidesKeyOf(path) ? Access.NONE : granted(path);
    }

    private Access granted(Path path) {
        if (isEverything) {
            return Access.ALL;
        }
        Path node = Annotations.governed(path);
        Access most = Access.NONE;
        for (Grant grant : grants) {
            Access access = grant.access(node);
            if (access == Access.ALL) {
                return access;
            }
            most = access == Access.SOME ? access : most;
        }
        return most;
    }

    /**
     * A reader sees all that is not hidden, its ancestors, and their keys.
     *
     * @param secrets which of the secrets among it
     */
    Visibility visibility(PolicyDecision secrets) {
        if (isEverything && secrets.isEverything) {
            return Visibility.ALL;
        }
        return isEverything && !secrets.allowsAnything()
                ? Visibility.MASKED
                : new Visibility() {
                    @Override
                    public boolean visible(Path instancePath) {
                        return PolicyDecision.this.visible(instancePath);
                    }

                    @Override
                    public boolean seesAllOf(Path path) {
                        return allows(path);
                    }

                    @Override
                    public boolean reveals(Path leaf) {
                        return secrets.allows(leaf);
                    }
                };
    }

    private boolean visible(Path node) {
        return granted(node) != Access.NONE || (isKey(node) && granted(node.parent()) != Access.NONE);
    }

    private static boolean isKey(Path node) {
        List<PathElement> elements = node.elements();
        return elements.size() > 1
                && elements.get(elements.size() - 2)
                        .keys()
                        .containsKey(elements.getLast().name());
    }

    @Override
    public String toString() {
        return isEverything ? "EVERYTHING" : grants.toString();
    }
}
