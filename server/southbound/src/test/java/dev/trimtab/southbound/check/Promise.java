package dev.trimtab.southbound.check;

import com.google.common.collect.Sets;
import dev.trimtab.southbound.driver.PreviewLine.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The values that the user expects at the device once it has taken a step's Set: what it had, with the difference of the configuration,
 * and with what the previews, the plans and the audit log say.
 *
 * <p>A request that is sent at once and alone promises one value for each node. One that had to wait has seen an earlier device, so a
 * node may then have the value of the difference, or one that an earlier preview has given it.
 */
final class Promise {
    private final Round round;
    private final Values had;
    private final List<Statement> unrestored;
    private final Set<String> nodes = new TreeSet<>();

    /** An empty value is the lack of the node. A node that is not here stays as it is. */
    private final Map<String, Set<Optional<String>>> values = new HashMap<>();

    /** @param unrestored the previews of old values that the device has refused, and may still get */
    Promise(Round round, List<Statement> unrestored) {
        this.round = round;
        this.unrestored = unrestored;
        this.had = round.had();
        List<Statement> statements = round.statements();
        List.of(had, round.has(), round.wanted()).forEach(one -> nodes.addAll(one.nodes()));
        round.waiting().forEach(one -> nodes.addAll(Sets.filter(one.before().nodes(), node -> node.contains("[.="))));
        statements.forEach(one -> nodes.addAll(one.after().values().nodes()));
        nodes.forEach(this::addDifference);
        statements.stream()
                .filter(one -> one.source() != Statement.Source.RESULT)
                .forEach(this::add);
        // A result cannot take back what the preview of its own step has promised.
        if (!round.isFresh() || !round.hasNewTransaction()) {
            round.told().from(Statement.Source.RESULT).forEach(this::add);
        }
        nodes.forEach(this::addUnseen);
        unrestored.forEach(one -> nodes.stream()
                .filter(one::covers)
                .forEach(node -> put(node, one.after().values().get(node), false)));
        addImplied();
    }

    /** Whether an earlier preview has promised a value that the device then refused. */
    boolean isOwed(String node) {
        return unrestored.stream().anyMatch(one -> one.covers(node));
    }

    /** The nodes at which a device has something else. */
    List<String> brokenBy(Values device) {
        return nodes.stream().filter(node -> !allows(node, device.get(node))).toList();
    }

    boolean allows(String node, @Nullable String value) {
        return of(node).contains(Optional.ofNullable(value));
    }

    Set<Optional<String>> of(String node) {
        return values.getOrDefault(node, Set.of(Optional.ofNullable(had.get(node))));
    }

    private void put(String node, @Nullable String value, boolean isBinding) {
        Set<Optional<String>> all = isBinding ? new HashSet<>() : new HashSet<>(of(node));
        all.add(Optional.ofNullable(value));
        values.put(node, all);
    }

    /** An import writes nothing. Changes that cancel each other need not be sent. */
    private void addDifference(String node) {
        Request first = null;
        for (Request one : round.waiting()) {
            if (one.changes(node) && one.isImport()) {
                put(node, had.get(node), one.undone() == 0);
            } else if (one.changes(node)) {
                first = first == null ? one : first;
                put(node, one.after().effective().get(node), true);
                if (first.before().agrees(one.after(), node)) {
                    put(node, had.get(node), false);
                }
            }
        }
    }

    /** Whether a statement gives a node its only value. A preview of this step has planned all that waits. */
    private boolean isBinding(Statement statement, String node) {
        // A difference has the configured values of a leaf-list. A correction leaves those of others where the list is
        // shared.
        boolean mayStay = node.contains("[.=")
                && !round.wanted().has(node)
                && !round.setting().isExclusive();
        return switch (statement.source()) {
            case PREVIEW, WARNING -> round.isFresh() || round.isNewest(statement);
            case PLAN -> round.isFresh() && !mayStay;
            case AUDIT -> !round.changes(node) && !mayStay; // it compares with what was sent before
            case RESULT, DIFFERENCE -> false;
        };
    }

    private void add(Statement statement) {
        Statement.Content after = statement.after();
        for (String node : nodes) {
            if (!statement.covers(node)) {
                continue;
            }
            boolean isBinding = isBinding(statement, node);
            switch (after.kind()) {
                case VALUE, NOTHING -> {
                    if (!statement.leavesAlone(node)) {
                        put(node, after.values().get(node), isBinding);
                    } else if (node.contains("[.=")) {
                        put(node, null, false); // a leaf-list is written as a whole, unless it is shared
                    }
                }
                case UNCHANGED -> put(node, had.get(node), isBinding);
                case ENTRY -> {
                    if (node.equals(statement.place())) {
                        put(node, "", isBinding);
                    }
                }
                case REST -> {
                    if (node.equals(statement.place()) || Values.isMandatory(node) || !isConfigured(node)) {
                        put(node, had.get(node), isBinding);
                    }
                }
                case UNSAID -> {
                    if (statement.source() == Statement.Source.RESULT
                            && round.wanted().has(node)) {
                        put(node, round.wanted().get(node), false); // it is named as overwritten
                    }
                }
                case ORDER, OTHER -> {}
            }
        }
    }

    private boolean isConfigured(String node) {
        return round.waiting().stream().anyMatch(one -> one.before().has(node));
    }

    /** What may be written without a statement, since the request has waited, or is an undo. */
    private void addUnseen(String node) {
        String wanted = round.wanted().get(node);
        // A leaf-list is written as a whole.
        if (node.contains("[.=") && (!round.isFresh() || round.isUnread()) && isListChanged(node)) {
            put(node, wanted, false);
        }
        for (Request one : round.waiting()) {
            if (one.undone() == Request.SERVICE && one.changes(node) && outlastsService(node, one)) {
                put(node, had.get(node), false);
            }
            boolean undoesLoss = round.undoneBy(one).filter(Effect::isPartial).isPresent();
            if (undoesLoss || (one.undone() != 0 && !one.hasPlan())) {
                round.undoneBy(one)
                        .ifPresentOrElse(
                                undone -> put(node, undone.before().get(node), false),
                                () -> put(node, round.has().get(node), false));
            }
        }
    }

    /** The preview of an instance's deletion does not list what stays: the device's earlier values, and entries that others use. */
    private boolean outlastsService(String node, Request deletion) {
        String entry = Values.isMandatory(node) ? Values.entryAround(node).orElseThrow() : node;
        return round.undoneBy(deletion)
                        .map(undone -> undone.before().agrees(had, entry))
                        .orElse(true)
                || (Values.isEntry(entry)
                        && had.nodes().stream()
                                .anyMatch(inner -> Values.isWithin(inner, entry)
                                        && !deletion.before().has(inner)));
    }

    private boolean isListChanged(String member) {
        String list = member.substring(0, member.indexOf("[.=") + 1);
        return nodes.stream().anyMatch(other -> other.startsWith(list) && round.changes(other));
    }

    /** What YANG implies: a value comes with its entry, and takes the place of the other case of its choice. */
    private void addImplied() {
        Values has = round.has();
        for (String node : round.after().device().nodes()) { // a default too
            if (values.containsKey(node) && allows(node, has.get(node))) {
                Values.entryAround(node).ifPresent(entry -> put(entry, "", true));
                nodes.stream().filter(other -> Values.areRivals(node, other)).forEach(other -> put(other, null, true));
            }
        }
    }

    /** The pairs of rules that a device has in another order. */
    List<String> misplacedIn(Values device) {
        List<String> rules = device.rules();
        List<String> misplaced = new ArrayList<>();
        for (int i = 0; i < rules.size(); i++) {
            for (String later : rules.subList(i + 1, rules.size())) {
                if (!mayPrecede(rules.get(i), later)) {
                    misplaced.add(rules.get(i) + " before " + later);
                }
            }
        }
        return misplaced;
    }

    private boolean keepsOrder() {
        return round.statements().stream()
                .anyMatch(one -> one.place().equals(Values.RULES) && one.after().kind() == Kind.UNCHANGED);
    }

    private boolean mayPrecede(String rule, String other) {
        List<Values> said = round.statements().stream()
                .filter(one -> one.after().kind() == Kind.ORDER)
                .map(one -> one.after().values())
                .filter(order -> order.has(rule) && order.has(other))
                .toList();
        if (!said.isEmpty() && round.isFresh()) {
            return said.getLast().precedes(rule, other);
        }
        if (said.stream().anyMatch(order -> order.precedes(rule, other))) {
            return true;
        }
        if (had.has(rule) && had.has(other) && keepsOrder()) {
            return had.precedes(rule, other) || !round.isFresh();
        }
        Values wanted = round.wanted();
        boolean isReordered = round.waiting().stream()
                .anyMatch(one -> !one.isImport()
                        && (!one.before().hasOrderOf(one.after())
                                || !one.before().rules().containsAll(one.after().rules())));
        if (!wanted.has(rule) || !wanted.has(other)) { // the configuration gives a colleague's rule no place
            return !had.precedes(other, rule)
                    || isReordered
                    || round.corrects()
                    || round.statements().stream().anyMatch(one -> one.after().kind() == Kind.ORDER);
        }
        if (!had.has(rule) || !had.has(other)) {
            return wanted.precedes(rule, other) || !had.hasOrderOf(wanted);
        }
        boolean isMoved = round.waiting().stream()
                .anyMatch(one -> !one.isImport()
                        && one.before().precedes(other, rule) != one.after().precedes(other, rule));
        if (round.isFresh()) {
            return (isMoved ? wanted : had).precedes(rule, other);
        }
        return had.precedes(rule, other) || (wanted.precedes(rule, other) && isReordered);
    }
}
