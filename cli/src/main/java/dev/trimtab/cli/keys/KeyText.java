package dev.trimtab.cli.keys;

import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.keys.KeysDto;
import dev.trimtab.contract.keys.NodeKeysDto;
import dev.trimtab.contract.keys.RotationDto;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys, for people. */
final class KeyText {
    private KeyText() {}

    static List<String> status(KeysDto status) {
        var keys = new Table("key", "id", "since", "days");
        status.keys().forEach(key -> keys.row(key.name(), key.id(), key.since(), key.ageDays()));
        List<String> lines = new ArrayList<>(keys.lines());
        boolean agree =
                status.nodes().stream().map(NodeKeysDto::keyFile).distinct().count() == 1;
        if (!isDone(status) || !agree || status.nodes().stream().anyMatch(node -> node.problem() != null)) {
            lines.add("");
            if (!status.olderDataKeys().isEmpty()) {
                lines.add("earlier data keys, until no node needs them: " + String.join(", ", status.olderDataKeys()));
            }
            var nodes = new Table("node", "key file", "data key", "progress");
            status.nodes()
                    .forEach(node -> nodes.row(
                            node.name(),
                            Objects.requireNonNullElse(node.keyFile(), ""),
                            Objects.requireNonNullElse(node.dataKey(), ""),
                            progress(node)));
            lines.addAll(nodes.lines());
        }
        lines.addAll(backups(status));
        status.warnings().forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }

    static boolean isDone(KeysDto status) {
        return status.olderDataKeys().isEmpty()
                && status.nodes().stream().allMatch(node -> node.stage().equals("done"));
    }

    static String progress(KeysDto status) {
        return status.nodes().stream()
                .map(node -> node.name() + ": " + progress(node))
                .collect(Collectors.joining("; "));
    }

    private static String progress(NodeKeysDto node) {
        String stage = switch (node.stage()) {
            case "history" -> "rewrites the history, " + node.historyPercent() + " %";
            case "checkpoints" -> "writes a new checkpoint";
            case "log" -> "waits for a new file of the log";
            case "snapshots" -> "deletes the earlier log and snapshots";
            default -> node.stage();
        };
        return node.problem() == null ? stage : stage + " (" + node.problem() + ")";
    }

    static List<String> backups(KeysDto status) {
        if (status.earlierBackups().isEmpty()) {
            return List.of();
        }
        var table = new Table("backup", "data keys", "opens with key");
        status.earlierBackups()
                .forEach(backup -> table.row(
                        backup.file(),
                        String.join(" ", backup.dataKeys()),
                        backup.keyFile() + (backup.opens() ? "" : ", which the key file does not have")));
        return Stream.concat(Stream.of("", "These scheduled backups keep earlier keys:"), table.lines().stream())
                .toList();
    }

    static List<String> afterTheft(RotationDto rotation) {
        List<String> lines = new ArrayList<>(rotation.done());
        lines.addAll(List.of("", "The thief has these secrets. Change each in its own system, and then here:"));
        rotation.exposed().forEach(one -> lines.add("  " + one));
        lines.addAll(List.of(
                "  the password of each user in 'trimtab users', since its hash allows guessing",
                "  what the node's settings name: the key of its TLS certificate, and the secret of the identity provider's client",
                "  secrets that only the history or Git still has"));
        lines.addAll(backups(rotation.status()));
        return lines;
    }
}
