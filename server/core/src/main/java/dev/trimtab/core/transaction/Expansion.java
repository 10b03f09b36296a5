package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the selectors and the wildcards in keys of one command into plain operations (ADR 121). These are authorised and admitted as any
 * others. Not thread-safe.
 */
public final class Expansion {
    /** The heap that an operation needs until it is committed, and that each byte of its value does. */
    private static final int OPERATION_BYTES = 2048;

    private static final int VALUE_COPIES = 16;

    private final ReadService reads;
    private final TransactionService transactions;
    private final Principal principal;
    private final Map<Selector, List<TargetId>> selected = new HashMap<>();
    private int count;
    private long bytes;

    public Expansion(ReadService reads, TransactionService transactions, Principal principal) {
        this.reads = reads;
        this.transactions = transactions;
        this.principal = principal;
    }

    /** As {@link ReadService#select}; the same selector gives the same targets each time. */
    public List<TargetId> select(Selector selector) {
        return selected.computeIfAbsent(selector, _ -> reads.select(principal, selector));
    }

    /** Returns the warnings of the selectors that have been expanded so far. */
    public List<String> warnings() {
        return selected.keySet().stream()
                .flatMap(one -> reads.warnings(principal, one).stream())
                .sorted()
                .toList();
    }

    /** For an operation with a selector: a key such as {@code e*} looks like a pattern, and would create that entry on every target. */
    public static void refusePatterns(Path path) {
        for (PathElement element : path.elements()) {
            if (element.keys().values().stream()
                    .anyMatch(key -> key.contains(PathElement.ANY) && !key.equals(PathElement.ANY))) {
                throw new Failure.Malformed(
                                path,
                                "* stands only for a whole key, not as in " + element
                                        + ". To write an entry of that name, put it into the value")
                        .asException();
            }
        }
    }

    /** Whether an operation for one named target needs {@link #of}. Such a delete finds its entries when it is carried out. */
    public static boolean hasWildcard(Operation operation) {
        return !(operation instanceof Operation.Delete) && wildcardDepth(operation.path()) > 0;
    }

    /**
     * The operation for each entry that its wildcards match now and that the principal sees; none if there is no such entry. Each but a delete comes
     * after a condition, so that an entry which is deleted meanwhile is not created again. Values are added and removed only in the leaf-lists that exist.
     *
     * @throws FailureException with {@code Malformed} as soon as all operations so far are more than a command may have
     */
    public List<Operation> of(Operation operation) {
        if (wildcardDepth(operation.path()) == 0) {
            return asItIs(operation);
        }
        List<PathElement> elements = operation.path().elements();
        int depth = wildcardDepth(operation.path());
        List<Operation> all = new ArrayList<>();
        // A port without a list of VLANs is no trunk, or allows all of them.
        Path pattern = operation instanceof Operation.Values ? operation.path() : new Path(elements.subList(0, depth));
        for (Path match : entries(operation.target(), pattern)) {
            Path entry = new Path(match.elements().subList(0, depth));
            charge(operation);
            Path path = entry;
            for (PathElement below : elements.subList(depth, elements.size())) {
                path = path.child(below);
            }
            if (!(operation instanceof Operation.Delete)) {
                all.add(new Operation.Require(operation.target(), entry));
            }
            all.add(operation.at(operation.target(), path));
        }
        return all;
    }

    /** For operations that name their targets: {@link #of} each that {@link #hasWildcard}, and the others as they are. */
    public List<Operation> ofAll(List<Operation> operations) {
        return operations.stream()
                .flatMap(operation -> (hasWildcard(operation) ? of(operation) : asItIs(operation)).stream())
                .toList();
    }

    private List<Operation> asItIs(Operation operation) {
        charge(operation);
        return List.of(operation);
    }

    private List<Path> entries(TargetId target, Path pattern) {
        try {
            return reads.read(principal, Action.READ, target).find(pattern, Content.CONFIG, false).stream()
                    .map(match -> match.instance().path())
                    .toList();
        } catch (FailureException e) {
            throw e.failure() instanceof Failure.UnknownNode(Path path, String message)
                    ? new Failure.UnknownNode(path, "target " + target + ": " + message).asException()
                    : e;
        }
    }

    /** The number of elements up to the last one with a wildcard in a key. */
    private static int wildcardDepth(Path path) {
        int depth = path.elements().size();
        while (depth > 0 && !path.elements().get(depth - 1).keys().containsValue(PathElement.ANY)) {
            depth--;
        }
        return depth;
    }

    private void charge(Operation operation) {
        if (++count > transactions.operationsMax()) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "the selectors and wildcards stand for more than " + transactions.operationsMax()
                                    + " operations, the limit of set-operations-max; select fewer targets at once")
                    .asException();
        }
        bytes += OPERATION_BYTES
                + (operation.value() instanceof Value.Json json ? (long) VALUE_COPIES * json.text().length : 0);
        WorkingMemory.current().need(bytes);
    }
}
