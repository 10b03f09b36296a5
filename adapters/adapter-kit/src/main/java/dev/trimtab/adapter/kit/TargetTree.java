package dev.trimtab.adapter.kit;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.engine.validation.Verdict;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.proto.gnmi.SetRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;
import org.opendaylight.yangtools.yang.data.tree.api.ModificationType;

/** The accepted configuration of one target. Reading is safe at any time; candidates are made and committed one at a time. */
final class TargetTree {
    private static final JsonWriter.Options AS_ACCEPTED = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    private final TargetId target;
    private final ServedModel served;
    private final DataTree tree;
    private final Tolerance tolerance;
    private ConstraintIndexes indexes = ConstraintIndexes.UNKNOWN;

    TargetTree(TargetId target, ServedModel served) {
        this(target, served, Tolerance.NONE);
    }

    TargetTree(TargetId target, ServedModel served, Tolerance tolerance) {
        this.tolerance = tolerance;
        this.target = target;
        this.served = served;
        this.tree = served.model().newTree();
    }

    /** Another tree of the same target, without content. */
    TargetTree empty() {
        return new TargetTree(target, served, tolerance);
    }

    /** A validated configuration that is not committed yet. */
    final class Candidate {
        private final DataTreeCandidateTip tip;
        private final ConstraintIndexes after;

        private Candidate(DataTreeCandidateTip tip, ConstraintIndexes after) {
            this.tip = tip;
            this.after = after;
        }

        /** As RFC 7951 JSON, defaults left out. */
        String json() {
            return write(root());
        }

        /** The whole tree; null if nothing is configured. */
        @Nullable NormalizedNode root() {
            // After a Set without operations, the candidate has no data at all.
            return isUnchanged()
                    ? TargetTree.this.root().orElse(null)
                    : tip.getRootNode().dataAfter();
        }

        private boolean isUnchanged() {
            return tip.getRootNode().modificationType() == ModificationType.UNMODIFIED;
        }

        void commit() {
            tree.commit(tip);
            indexes = isUnchanged() ? indexes : after;
        }
    }

    /**
     * The candidate that a request leads to.
     *
     * @throws dev.trimtab.engine.failure.FailureException with every violation, or for a path that the model does not have
     */
    Candidate candidate(SetRequest request) {
        return candidate(List.of(request));
    }

    /** The candidate that requests lead to, one after the other. */
    Candidate candidate(List<SetRequest> requests) {
        return candidate(draft -> {
            List<Violation> violations = new ArrayList<>();
            requests.forEach(request -> violations.addAll(Operations.apply(request, served.model(), draft)));
            return violations;
        });
    }

    /** The candidate that is exactly {@code json}. */
    Candidate candidate(String json) {
        LoadedModel model = served.model();
        Instance root = Instance.root(model);
        return candidate(draft -> {
            Decoded decoded = JsonReader.read(model, root, json.getBytes(StandardCharsets.UTF_8), true);
            NormalizedNode node = decoded.node();
            if (node != null) {
                TreeEdits.put(draft, model, root, node);
            }
            return decoded.violations();
        });
    }

    /** @param edit makes the change and answers what does not fit */
    private Candidate candidate(Function<TreeDraft, List<Violation>> edit) {
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        try {
            requireNone(edit.apply(draft));
            DataTreeModification modification = draft.finish();
            tree.validate(modification);
            DataTreeCandidateTip tip = tree.prepare(modification);
            Verdict verdict = served.validator().validate(indexes, tip, tolerance);
            requireNone(verdict.violations());
            return new Candidate(tip, verdict.indexes());
        } catch (DataValidationFailedException | IllegalArgumentException e) {
            // The tree's own checks, which come last and are not for people.
            var violation = new Violation(Path.ROOT, "structure", null, String.valueOf(e.getMessage()), null);
            throw new Failure.Invalid(target, List.of(violation)).asException();
        }
    }

    DataTreeSnapshot snapshot() {
        return tree.takeSnapshot();
    }

    /** What a request makes of any configuration. It is not validated: the server has done that. */
    DataTreeSnapshot unchecked(DataTreeSnapshot base, SetRequest request) {
        var draft = new TreeDraft(base.newModification());
        requireNone(Operations.apply(request, served.model(), draft));
        return TreeEdits.after(draft.finish());
    }

    ServedModel served() {
        return served;
    }

    /** The whole tree; empty if nothing is configured. */
    Optional<NormalizedNode> root() {
        return tree.takeSnapshot().readNode(YangInstanceIdentifier.of());
    }

    String json() {
        return write(root().orElse(null));
    }

    private void requireNone(List<Violation> violations) {
        if (!violations.isEmpty()) {
            throw new Failure.Invalid(target, violations).asException();
        }
    }

    private String write(@Nullable NormalizedNode root) {
        if (root == null) {
            return "{}";
        }
        Instance at = Instance.root(served.model());
        byte[] json = JsonWriter.write(
                at, root, AS_ACCEPTED, Visibility.ALL, served.validator().existence(root));
        return new String(json, StandardCharsets.UTF_8);
    }
}
