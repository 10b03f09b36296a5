package dev.trimtab.core.candidate;

import dev.trimtab.core.command.WaiverHint;
import dev.trimtab.engine.annotation.AnnotationSweep;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.engine.validation.Verdict;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;

/**
 * A change of one tree together with what it makes disappear: nodes that nobody wrote and whose {@code when} is no longer true,
 * and those whose {@code when} depends on them, until no more do. Source: RFC 7950 section 8.2. Annotations go with their nodes.
 *
 * @param violations of constraints, and of annotations that may not be
 */
record ValidatedChange(
        DataTreeModification modification, DataTreeCandidateTip tip, Verdict verdict, List<Violation> violations) {
    /** Each round finds what the one before has made untrue; a chain that is longer is told as violations. */
    private static final int ROUNDS_MAX = 100;

    /**
     * Makes the change.
     *
     * @param changes makes it in a draft; called once a round
     * @param payload what the command writes itself, which is never removed and a violation where it may not exist
     */
    static ValidatedChange of(
            WorkingTree.BaseSnapshot baseSnapshot, Consumer<TreeDraft> changes, Payload payload, Tolerances tolerances)
            throws DataValidationFailedException {
        ServedModel served = baseSnapshot.tree().served();
        Tolerance tolerance = tolerances.of(baseSnapshot);
        List<Instance> gone = new ArrayList<>();
        for (int round = 1; ; round++) {
            var draft = new TreeDraft(baseSnapshot.modify());
            changes.accept(draft);
            gone.forEach(at -> TreeEdits.delete(draft, at));
            DataTreeModification modification = draft.finish();
            DataTreeCandidateTip tip = baseSnapshot.prepare(modification);
            Verdict verdict = served.validator().validate(baseSnapshot.indexes(), tip, tolerance);
            AnnotationSweep sweep = AnnotationSweep.of(served.model(), tip.getRootNode());
            int before = gone.size();
            gone.addAll(sweep.orphans());
            verdict.falseWhenNodes().stream()
                    .filter(at -> !at.schema().isKey() && !payload.names(at.id()))
                    .forEach(gone::add);
            if (gone.size() == before || round == ROUNDS_MAX) {
                List<Violation> violations = new ArrayList<>(explained(
                        verdict,
                        served,
                        tip,
                        tolerances.models().isAdded(served.model().id())));
                violations.addAll(sweep.violations());
                return new ValidatedChange(modification, tip, verdict, violations);
            }
        }
    }

    /** A reference that is as it was has lost its instance by this change, unless a neighbour in its path's condition has changed. */
    private static Violation ofDeletion(Violation violation, ServedModel served, DataTreeCandidateTip tip) {
        if (!"instance-required".equals(violation.appTag())
                || violation.value() == null
                || violation.rule().equals("refers-to")) {
            return violation;
        }
        boolean hasCondition = hasCondition(
                PathResolver.resolve(served.model(), violation.path()).schema().type());
        Path place = hasCondition ? violation.path().parent() : violation.path();
        var id = PathResolver.resolve(served.model(), place).id().getPathArguments();
        Optional<NormalizedNode> before =
                NormalizedNodes.findNode(tip.getRootNode().dataBefore(), id);
        return before.isPresent()
                        && before.equals(
                                NormalizedNodes.findNode(tip.getRootNode().dataAfter(), id))
                ? new Violation(
                        violation.path(),
                        violation.rule(),
                        violation.value(),
                        "still refers to '" + violation.value() + "', which this change deletes",
                        violation.appTag())
                : violation;
    }

    /** The first violation of each rule says how to waive it. */
    private static List<Violation> explained(
            Verdict verdict, ServedModel served, DataTreeCandidateTip tip, boolean canWaive) {
        List<Violation> explained = new ArrayList<>();
        Set<String> named = new HashSet<>();
        for (Violation found : verdict.violations()) {
            Violation violation = ofDeletion(found, served, tip);
            String rule = verdict.rules().getOrDefault(found, "");
            explained.add(
                    canWaive && !rule.isEmpty() && named.add(rule)
                            ? WaiverHint.addTo(violation, served.model().id(), rule)
                            : violation);
        }
        return explained;
    }

    private static boolean hasCondition(@Nullable LeafType type) {
        return type != null
                && (type.definition() instanceof LeafrefTypeDefinition leafref
                        ? leafref.getPathStatement().getOriginalString().contains("[")
                        : type.members().stream().anyMatch(ValidatedChange::hasCondition));
    }
}
