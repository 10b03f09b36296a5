package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/** The secrets that a write leaves as they are: its value has the {@link Mask} in their places. */
public final class KeptSecrets {
    private final TreeDraft draft;
    private final Map<YangInstanceIdentifier, NormalizedNode> present = new LinkedHashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    private KeptSecrets(TreeDraft draft) {
        this.draft = draft;
    }

    /** Looks them up before {@code written} is written to {@code at}. */
    public static KeptSecrets of(TreeDraft draft, Instance at, NormalizedNode written) {
        var kept = new KeptSecrets(draft);
        for (Match secret : SecretLeaves.byModel(at, written)) {
            if (Mask.isIn(secret.node())) {
                kept.keep(secret.instance(), draft.read(secret.instance().id()));
            }
        }
        if (hasMaskAsText(written)) {
            SecretLeaves.matching(
                            at, written, leaf -> !leaf.instance().schema().isSecret() && Mask.isTextOf(leaf.node()))
                    .forEach(kept::keepHeld);
        }
        SchemaNode root = at.schema().root();
        if (root.hasSecretLists()) {
            Stream.concat(
                            SecretKeys.hiddenEntry(root, at.path(), _ -> false).stream(),
                            SecretLeaves.hiddenEntries(at, written, Visibility.MASKED).stream()
                                    .map(entry -> entry.instance().path()))
                    .filter(entry -> entry.elements().getLast().keys().containsValue(Mask.TEXT))
                    .distinct()
                    .forEach(entry -> kept.violations.add(new Violation(
                            entry,
                            "secret",
                            null,
                            "'" + Mask.TEXT + "' names no entry: write the key itself, or leave the entry out",
                            null)));
        }
        return kept;
    }

    private static boolean hasMaskAsText(NormalizedNode node) {
        if (node instanceof LeafSetNode<?> || !(node instanceof NormalizedNodeContainer<?> container)) {
            return Mask.isTextOf(node);
        }
        for (NormalizedNode child : container.body()) {
            if (hasMaskAsText(child)) {
                return true;
            }
        }
        return false;
    }

    /** Where no secret is held, a mask that the type takes stays a text, which {@link StrayMasks} judges. */
    private void keepHeld(Match written) {
        Instance at = written.instance();
        Optional<NormalizedNode> held = draft.read(at.id()).filter(node -> HeldSecrets.in(at, node));
        if (held.isPresent() || Mask.isIn(written.node())) {
            keep(at, held);
        }
    }

    private void keep(Instance at, Optional<NormalizedNode> value) {
        value.ifPresentOrElse(
                node -> present.put(at.id(), node),
                () -> violations.add(new Violation(
                        at.path(),
                        "secret",
                        null,
                        "'" + Mask.TEXT + "' keeps the value that is there, and there is none: write the value"
                                + " itself, or leave it out",
                        null)));
    }

    /** One for each place where there is nothing to keep. */
    public List<Violation> violations() {
        return violations;
    }

    /** Puts them back after the write. */
    public void restore() {
        present.forEach(draft::write);
    }
}
