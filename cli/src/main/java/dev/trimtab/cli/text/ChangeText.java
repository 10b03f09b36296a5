package dev.trimtab.cli.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a change led to, or would lead to, as the API's document says it; for people. */
public final class ChangeText {
    /**
     * One line.
     *
     * @param kind what happened to the text
     */
    public record Line(Kind kind, String text) {}

    /** Whether a line says what goes or what comes. */
    public enum Kind {
        REMOVED,
        ADDED,
        OTHER
    }

    private ChangeText() {}

    /** {@code transaction 7 committed} and a line for each target. */
    public static List<String> committed(JsonNode change) {
        List<String> lines = new ArrayList<>();
        if (change.path("changed").asBoolean(true)) {
            lines.add("transaction " + Plain.of(change.path("transaction")) + " committed");
            change.path("targets").forEach(target -> lines.add("  " + target(target)));
        } else {
            lines.add("nothing to change");
        }
        effects(change).forEach(line -> lines.add(line.text()));
        JsonNode pending = change.path("pending-commit");
        if (pending.isObject()) {
            lines.add("it is undone at " + deadline(pending) + " unless you run: trimtab pending confirm "
                    + Plain.of(pending.path("id")));
        }
        return withAllocated(lines, change);
    }

    /** What a change or a dry run destroys, below a heading; no line if there is nothing. */
    public static List<Line> effects(JsonNode change) {
        List<Line> lines = new ArrayList<>();
        for (JsonNode effect : change.path("effects")) {
            String place = Plain.of(effect.path(effect.path("system").asText().isEmpty() ? "backend" : "system"));
            String target = Plain.of(effect.path("target")) + (place.isEmpty() ? "" : ", " + place);
            lines.add(new Line(Kind.REMOVED, "! " + target + ": " + Plain.of(effect.path("text"))));
        }
        if (!lines.isEmpty()) {
            lines.addFirst(new Line(Kind.OTHER, "effects that an undo cannot repair:"));
        }
        return lines;
    }

    /** Why a change would not be committed as it is. */
    public static List<Line> objections(JsonNode change) {
        return change.path("objections")
                .valueStream()
                .map(one -> new Line(
                        Kind.OTHER,
                        (one.path("outcome").asText().equals("deny")
                                        ? "as a direct write it would be refused: "
                                        : "it would not be made at once: ")
                                + Plain.of(one.path("detail"))))
                .toList();
    }

    /** When a pending commit is undone, to the second. */
    public static String deadline(JsonNode commit) {
        return Plain.of(commit.path("deadline")).replaceFirst("\\.\\d+", "");
    }

    /** The lines, and then one for each leaf that was allocated a value or kept its own. */
    public static List<String> withAllocated(List<String> lines, JsonNode change) {
        List<String> all = new ArrayList<>(lines);
        change.path("allocated")
                .forEach(one ->
                        all.add("allocated " + Plain.of(one.path("path")) + " = " + Plain.of(one.path("value"))));
        return all;
    }

    /** What became of a transaction at all its backends: {@code applied}, or {@code refused, undone by 8}. */
    public static String backends(JsonNode transaction) {
        return transaction.has("undone-by")
                ? "refused, undone by " + Plain.of(transaction.path("undone-by"))
                : transaction
                        .path("targets")
                        .valueStream()
                        .map(ChangeText::status)
                        .filter(status -> !status.isEmpty())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
    }

    private static String status(JsonNode target) {
        String status = Plain.of(target.path("status"));
        return status.equals("applied") && target.has("reason") ? "applied with exceptions" : status;
    }

    /** One target of a transaction, such as {@code acme: revision 3, applied}. */
    public static String target(JsonNode target) {
        String revision = Plain.of(target.path("revision"));
        String line = Plain.of(target.path("target")) + (revision.isEmpty() ? "" : ": revision " + revision);
        String status = Plain.of(target.path("status"));
        String reason = Plain.of(target.path("reason"));
        String backends = target.path("backends")
                .valueStream()
                .map(backend -> Plain.of(backend.path("name")) + " " + Plain.of(backend.path("status")))
                .collect(Collectors.joining(", "));
        return line
                + (status.isEmpty() ? "" : ", " + status)
                + (backends.isEmpty() ? "" : " (" + backends + ")")
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Under each target's name the leaves that go, with a minus, and those that come, with a plus. */
    public static List<Line> difference(JsonNode targets) {
        List<Line> lines = new ArrayList<>();
        for (JsonNode target : targets) {
            lines.add(new Line(Kind.OTHER, target(target)));
            migrated(lines, target);
            List<JsonNode> all = target.path("edits").valueStream().toList();
            lines.addAll(edits(all.stream().filter(edit -> !edit.has("service")).toList()));
            List<Line> output =
                    edits(all.stream().filter(edit -> edit.has("service")).toList());
            if (!output.isEmpty()) {
                lines.add(new Line(Kind.OTHER, "  through services:"));
                lines.addAll(output);
            }
            if (target.has("only-ownership")) {
                lines.add(new Line(Kind.OTHER, "  only the ownership of values changes"));
            }
        }
        return lines;
    }

    /** What adapters would do, each under the names of its target and system. */
    public static List<Line> previews(JsonNode previews) {
        List<Line> lines = new ArrayList<>();
        for (JsonNode preview : previews) {
            String place = Plain.of(preview.path(preview.path("system").asText().isEmpty() ? "backend" : "system"));
            String outcome = switch (preview.path("outcome").asText()) {
                case "change" -> " would get:";
                case "refused" -> " would refuse it:";
                default -> " gives no preview:";
            };
            lines.add(new Line(Kind.OTHER, Plain.of(preview.path("target")) + ": " + place + outcome));
            preview.path("text").asText().lines().forEach(line -> {
                Kind kind = line.startsWith("-") ? Kind.REMOVED : line.startsWith("+") ? Kind.ADDED : Kind.OTHER;
                lines.add(new Line(kind, "    " + Plain.safe(line)));
            });
        }
        return lines;
    }

    /** The leaves that go, with a minus, and those that come, with a plus. */
    public static List<Line> edits(Iterable<JsonNode> edits) {
        List<Line> lines = new ArrayList<>();
        for (JsonNode edit : edits) {
            String path = Plain.of(edit.path("path"));
            if (edit.path("before").equals(edit.path("after"))) { // of a secret neither value is shown
                lines.add(new Line(Kind.ADDED, "+ " + path + " = " + Plain.of(edit.path("after")) + ", changed"));
                continue;
            }
            add(lines, Kind.REMOVED, "- " + path, edit.path("before"));
            add(lines, Kind.ADDED, "+ " + path, edit.path("after"));
        }
        return lines;
    }

    /** What a migration did not carry over as it was, each with its reason; or why there is none. */
    private static void migrated(List<Line> lines, JsonNode target) {
        for (JsonNode note : target.path("migrated").path("notes")) {
            String reason = "  (" + Plain.of(note.path("reason")) + ")";
            if (note.has("before")) {
                String from = Plain.of(note.has("from") ? note.path("from") : note.path("to"));
                lines.add(new Line(Kind.REMOVED, "- " + from + " = " + Plain.of(note.path("before")) + reason));
            }
            if (note.has("after")) {
                String to = Plain.of(note.has("to") ? note.path("to") : note.path("from"));
                lines.add(new Line(Kind.ADDED, "+ " + to + " = " + Plain.of(note.path("after")) + reason));
            }
        }
        JsonNode problem = target.path("problem");
        if (!problem.isMissingNode()) {
            lines.add(new Line(Kind.OTHER, "  cannot be migrated: " + Plain.of(problem.path("detail"))));
            problem.path("violations")
                    .forEach(violation -> lines.add(new Line(
                            Kind.OTHER,
                            "  " + Plain.of(violation.path("path")) + ": " + Plain.of(violation.path("message")))));
        }
    }

    /** A line a leaf; entries of a list that is written as a whole are one value, since only the model knows their keys. */
    private static void add(List<Line> lines, Kind kind, String start, JsonNode value) {
        if (value.isObject() && !value.isEmpty()) {
            value.properties()
                    .forEach(member -> add(lines, kind, start + "/" + name(member.getKey()), member.getValue()));
        } else if (!value.isMissingNode()) {
            lines.add(new Line(kind, start + " = " + Plain.of(value)));
        }
    }

    /** Without its module's name. */
    private static String name(String member) {
        return Plain.safe(member.substring(member.indexOf(':') + 1));
    }
}
