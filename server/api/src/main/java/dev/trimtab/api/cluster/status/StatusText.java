package dev.trimtab.api.cluster.status;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The status of a cluster for people: a table of the nodes, and a sentence on what may fail. */
public final class StatusText {
    private StatusText() {}

    public static String of(ClusterStatus status) {
        if (status.cluster().isEmpty()) {
            ClusterStatus.Node node = status.nodes().getFirst();
            return "Node " + node.address() + " is in no cluster"
                    + (node.problem().isEmpty() ? "." : ": " + node.problem());
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("MEMBER", "ADDRESS", "ROLE", "READY", "TRANSACTION", "RELEASE", "PROBLEM"));
        status.nodes()
                .forEach(node -> rows.add(List.of(
                        node.name(),
                        node.address(),
                        node.role().word(),
                        node.ready() ? "yes" : "no",
                        node.role() == Role.UNREACHABLE ? "" : Long.toString(node.transaction()),
                        node.release(),
                        node.problem())));
        return "Cluster " + status.cluster() + ", version " + status.version() + "\n\n" + table(rows) + "\n\n"
                + verdict(status);
    }

    private static String verdict(ClusterStatus status) {
        int members = status.nodes().size();
        if (status.nodes().stream().allMatch(node -> node.role() == Role.JOINING || node.role() == Role.REMOVED)) {
            return "This node is no member now: ask one that is.";
        }
        if (status.leader().isEmpty()) {
            return "There is no leader: " + status.reachable().size() + " of " + members + " members answer, and "
                    + status.quorum() + " are needed. No node may fail.";
        }
        long ready = status.nodes().stream().filter(ClusterStatus.Node::ready).count();
        return ready + " of " + members + " members are ready. "
                + switch (status.mayFail()) {
                    case 0 -> "No node may fail.";
                    case 1 -> "1 node may fail.";
                    default -> status.mayFail() + " nodes may fail.";
                };
    }

    private static String table(List<List<String>> rows) {
        String format = IntStream.range(0, rows.getFirst().size())
                .mapToObj(column -> "%-"
                        + rows.stream()
                                .mapToInt(row -> row.get(column).length())
                                .max()
                                .orElseThrow() + "s")
                .collect(Collectors.joining("  "));
        return rows.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing())
                .collect(Collectors.joining("\n"));
    }
}
