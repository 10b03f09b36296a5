package dev.trimtab.engine.xpath;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.HeldSecrets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * One configuration tree while it is being validated; used by one thread.
 *
 * <p>Holds what evaluations on it share: the budget of steps, which {@link #beginEvaluation} fills again.
 */
public final class XTree {
    /** Most steps that one expression may take for one context node; visiting a node is one, and costs some 100 ns. */
    public static final int STEPS_MAX = 5_000_000;

    /** Characters of text that can be made or read in the time of one visit. */
    private static final int CHARACTERS_A_STEP = 8;

    private final XNode root;
    private final int stepsMax;
    private final Set<XNode> decidingExistence = new HashSet<>();
    private final Map<Object, Found> found = new HashMap<>();
    private int stepsLeft;
    private boolean evaluating;
    private @Nullable Bindings variables;

    /**
     * What an expression gave.
     *
     * @param value null if the steps did not suffice
     */
    private record Found(@Nullable Object value, int steps) {}

    public XTree(XSchema schema, NormalizedNode root) {
        this(schema, root, STEPS_MAX);
    }

    XTree(XSchema schema, NormalizedNode root, int stepsMax) {
        this.root = XNode.root(this, schema, root);
        this.stepsMax = stepsMax;
        this.stepsLeft = stepsMax;
    }

    public XNode root() {
        return root;
    }

    /**
     * Fills the budget again.
     *
     * @throws CancellationException when the thread is interrupted: nobody waits for the verdict any more
     */
    public void beginEvaluation() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("nobody waits for the verdict");
        }
        evaluating = true;
        stepsLeft = stepsMax;
    }

    /** Who looks at the tree between evaluations spends nothing of the last one's budget. */
    public void endEvaluation() {
        evaluating = false;
    }

    public void bind(Bindings values) {
        variables = values;
    }

    Bindings variables() {
        return requireNonNull(variables);
    }

    /** Tells a template's variables of a leaf that is secret by its value. */
    void noteRead(XNode leaf, String text) {
        XNode parent = leaf.parent();
        NormalizedNode stored = leaf.stored();
        if (variables != null
                && stored != null
                && parent != null
                && parent.stored() instanceof DataContainerNode entry
                && HeldSecrets.in(leaf.schema().node(), entry, stored)) {
            variables.readSecret(text);
        }
    }

    int stepsLeft() {
        return stepsLeft;
    }

    void spend(int steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new BudgetExceededException(stepsMax);
        }
    }

    /**
     * The value that stands for {@code use}, which is found when it is asked for first. It costs the same steps each time, so that what an
     * evaluation may do does not depend on the ones before it.
     */
    @SuppressWarnings("unchecked") // put in under the same use
    <T> T once(Object use, Supplier<T> value) {
        if (!decidingExistence.isEmpty()) {
            return value.get(); // conditions in a circle have another answer there
        }
        Found known = found.get(use);
        if (known != null && (known.value != null || known.steps > stepsLeft)) {
            spend(known.steps);
            return (T) requireNonNull(known.value);
        }
        int before = stepsLeft;
        @Nullable T fresh = null;
        try {
            fresh = value.get();
            return fresh;
        } finally {
            found.put(use, new Found(fresh, before - stepsLeft));
        }
    }

    /** Spends what a text costs, and gives it back. */
    String spendOn(String text) {
        spend(1 + text.length() / CHARACTERS_A_STEP);
        return text;
    }

    /**
     * Whether every condition lets {@code node} exist.
     *
     * <p>A condition that asks, on its way, whether the very node exists is told yes: conditions in a circle have no other end.
     * So is who asks outside an evaluation, for a condition without a value: the evaluations to come will meet it again.
     */
    boolean mayExist(XNode node) {
        if (node.schema().conditions().isEmpty() || !decidingExistence.add(node)) {
            return true;
        }
        try {
            return evaluating ? conditionsHold(node) : conditionsHoldOnTheirOwn(node);
        } finally {
            decidingExistence.remove(node);
        }
    }

    private static boolean conditionsHold(XNode node) {
        return node.schema().conditions().stream().allMatch(condition -> condition.holds(node));
    }

    private boolean conditionsHoldOnTheirOwn(XNode node) {
        if (decidingExistence.size() > 1) {
            return conditionsHold(node);
        }
        stepsLeft = stepsMax;
        try {
            return conditionsHold(node);
        } catch (EvaluationException _) {
            return true;
        }
    }
}
