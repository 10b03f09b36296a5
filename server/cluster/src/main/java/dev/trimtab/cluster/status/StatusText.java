package dev.trimtab.cluster.status;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The status of a cluster for people: tables of the nodes and their certificates, the warnings, and a sentence on what may fail. */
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
                + certificates(status) + warnings(status) + verdict(status);
    }

    private static String certificates(ClusterStatus status) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("MEMBER", "CERTIFICATE", "EXPIRES", "SUBJECT"));
        status.nodes()
                .forEach(node -> node.certificates()
                        .forEach(one -> rows.add(List.of(node.name(), one.use(), one.ends(), one.subject()))));
        return rows.size() == 1 ? "" : table(rows) + "\n\n";
    }

    private static String warnings(ClusterStatus status) {
        String lines = status.nodes().stream()
                .flatMap(node ->
                        node.warnings().stream().map(warning -> "Warning for " + node.name() + ": " + warning + ".\n"))
                .collect(Collectors.joining());
        return lines.isEmpty() ? "" : lines + "\n";
    }

    private static String verdict(ClusterStatus status) {
        int members = status.nodes().size();
        if (status.nodes().stream().allMatch(node -> node.role() == Role.JOINING || node.role() == Role.REMOVED)) {
            return "This node is no member now: ask one that is.";
        }
        if (status.leader().isEmpty()) {
            return "There is no leader: " + status.reachable().size() + " of " + members + " members answer, and "
                    + status.quorum()
                    + " are needed. A member that has restarted may have more transactions than it shows."
                    + (status.reachable().size() < status.quorum()
                            ? "\nIf the others are lost for good, run 'trimtab cluster recover --others-are-lost'."
                            : "");
        }
        long ready = status.nodes().stream().filter(ClusterStatus.Node::ready).count();
        String count = ready + " of " + members + " members are ready.";
        if (status.nodes().stream().anyMatch(node -> node.name().equals(status.leader()) && !node.ready())) {
            return "The leader " + status.leader() + " is not ready, so writes may fail. " + count;
        }
        return count + " "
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
