package dev.trimtab.conformance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * What clients saw of one leaf to which each write gives a value of its own, and whether that is linearizable.
 *
 * <p>The cluster's history gives the order of the writes, so no search is needed: each operation must take effect at or after every one that had
 * ended before it began.
 */
final class RegisterHistory {
    enum Kind {
        READ,
        ACKNOWLEDGED,
        REFUSED,
        UNKNOWN
    }

    /** @param transaction that an acknowledgement named */
    record Operation(Kind kind, String value, long transaction, int node, long began, long ended) {}

    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

    void add(Operation operation) {
        operations.add(operation);
    }

    long count(Kind kind) {
        return operations.stream().filter(one -> one.kind() == kind).count();
    }

    /** @param committed the transactions of each value in the cluster's history */
    List<String> violations(Map<String, List<Long>> committed) {
        List<String> found = new ArrayList<>();
        Map<String, Operation> writes = new HashMap<>();
        for (Operation one : operations) {
            List<Long> transactions = committed.getOrDefault(one.value(), List.of());
            boolean isRight = switch (one.kind()) {
                case ACKNOWLEDGED -> transactions.equals(List.of(one.transaction()));
                case REFUSED -> transactions.isEmpty();
                case UNKNOWN -> transactions.size() <= 1;
                case READ -> transactions.size() == 1;
            };
            if (!isRight) {
                found.add(one + " is in the history as " + transactions);
            }
            if (one.kind() != Kind.READ) {
                writes.put(one.value(), one);
            }
        }
        if (found.isEmpty()) {
            checkOrder(committed, writes, found);
        }
        return found;
    }

    private void checkOrder(Map<String, List<Long>> committed, Map<String, Operation> writes, List<String> found) {
        NavigableMap<Long, Long> newestEndedBy = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        operations.stream()
                .filter(one -> one.kind() == Kind.READ || one.kind() == Kind.ACKNOWLEDGED)
                .sorted(Comparator.comparingLong(Operation::ended))
                .forEach(one -> newestEndedBy.put(
                        one.ended(),
                        Math.max(
                                newestEndedBy.lastEntry().getValue(),
                                Objects.requireNonNull(committed.get(one.value()))
                                        .getFirst())));
        for (Operation one : operations) {
            if (committed.containsKey(one.value())) {
                long transaction = committed.get(one.value()).getFirst();
                long before = newestEndedBy.lowerEntry(one.began()).getValue();
                boolean isRead = one.kind() == Kind.READ;
                if (transaction < before || (transaction == before && !isRead)) {
                    found.add(one + " is at transaction " + transaction + ", but " + before
                            + " was seen before it began");
                }
                if (isRead && Objects.requireNonNull(writes.get(one.value())).began() > one.ended()) {
                    found.add(one + " has read a value before it was written");
                }
            }
        }
    }
}
