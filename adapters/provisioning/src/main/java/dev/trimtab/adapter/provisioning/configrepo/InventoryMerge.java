package dev.trimtab.adapter.provisioning.configrepo;

import static dev.trimtab.adapter.provisioning.configrepo.SharedFiles.OURS;
import static dev.trimtab.adapter.provisioning.configrepo.SharedFiles.THEIRS;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds hosts and groups to an Ansible inventory in INI form that people edit, and keeps their lines. Used once. Source: ADR 57.
 *
 * <p>Our lines end with a mark. Ansible joins the lines of one host, and the last value of a variable counts. So our line follows theirs,
 * which may have a password and never shows in a diff. Only their entry of our host in the wrong one of our groups becomes a comment.
 */
final class InventoryMerge {
    static final String NAME = "hosts.ini";

    private static final Pattern HEADER = Pattern.compile("\\s*\\[([^\\]\\s]+)]\\s*(?:#.*)?", Pattern.DOTALL);
    /** A word as a shell reads it, or the comment that ends the line. */
    private static final Pattern WORD =
            Pattern.compile("#.*|(?:[^\\s\"'#\\\\]++|\\\\.|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')++");

    private final String path;
    private final List<Line> lines = new ArrayList<>();
    private String lineBreak = "\n";

    /** @param text with its line break */
    private record Line(String section, String text) {
        boolean isHeader() {
            return HEADER.matcher(text).matches();
        }

        boolean isContent() {
            return !text.isBlank()
                    && !text.strip().startsWith("#")
                    && !text.strip().startsWith(";");
        }

        boolean isOurs() {
            return isContent() && text.contains(OURS);
        }

        List<String> words() {
            return WORD.matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .filter(word -> !word.startsWith("#"))
                    .toList();
        }

        /** Empty unless the line names a host. */
        String host() {
            return isContent() && !isHeader() && !section.contains(":")
                    ? text.strip().split("[\\s:#]", 2)[0]
                    : "";
        }

        boolean sets(Set<String> variables) {
            return words().stream().skip(1).map(InventoryMerge::variable).anyMatch(variables::contains);
        }
    }

    /** @param path for messages */
    InventoryMerge(String path) {
        this.path = path;
    }

    /** @param ours in {@code hosts} the variables of each host as they are written, and in {@code groups} the hosts of each group */
    String merge(String present, JsonNode ours) throws BackendRefusedException {
        lineBreak = present.contains("\r\n") ? "\r\n" : "\n";
        lines.addAll(parse(withoutOurs(present)));
        if (!lines.isEmpty() && !lines.getLast().text.endsWith("\n")) {
            Line last = lines.removeLast();
            lines.add(new Line(last.section, last.text + lineBreak));
        }
        for (Map.Entry<String, JsonNode> host : ours.path("hosts").properties()) {
            addHost(host.getKey(), host.getValue());
        }
        for (Map.Entry<String, JsonNode> group : ours.path("groups").properties()) {
            List<String> members =
                    group.getValue().valueStream().map(JsonNode::asText).toList();
            setGroup(group.getKey(), members, ours.path("hosts"));
        }
        for (Map.Entry<String, JsonNode> group : ours.path("groups").properties()) {
            Set<String> others = ours.path("hosts")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toCollection(TreeSet::new));
            group.getValue().forEach(member -> others.remove(member.asText()));
            refuseIndirectMembers(group.getKey(), others);
        }
        return text(lines);
    }

    /** A range or a child group also has hosts of others, so it cannot become a comment. */
    private void refuseIndirectMembers(String group, Set<String> outsiders) throws BackendRefusedException {
        Set<String> sections = new HashSet<>(Set.of(group));
        for (int known = 0; known < sections.size(); ) {
            known = sections.size();
            sections.addAll(entries(sections, ":children"));
        }
        for (String entry : entries(sections, "")) {
            for (String host : outsiders) {
                if (HostRange.includes(entry, host)) {
                    throw new BackendRefusedException(path + " cannot be merged: " + host + " does not belong to ["
                            + group + "], but is in it through a range or a child group; take it out there");
                }
            }
        }
    }

    /** The first word of each line in the sections of these groups. */
    private List<String> entries(Set<String> groups, String suffix) {
        Set<String> sections = groups.stream().map(group -> group + suffix).collect(Collectors.toSet());
        return lines.stream()
                .filter(line -> sections.contains(line.section) && line.isContent() && !line.isHeader())
                .flatMap(line -> line.words().stream().limit(1))
                .toList();
    }

    private void addHost(String host, JsonNode variables) {
        List<String> names = variables.propertyStream().map(Map.Entry::getKey).toList();
        String text = host
                + names.stream()
                        .map(name -> " " + name + "=" + variables.path(name).asText())
                        .collect(Collectors.joining())
                + OURS + ": " + String.join(" ", names) + lineBreak;
        for (int i = lines.size() - 1; i >= 0; i--) {
            Line line = lines.get(i);
            if (line.host().equals(host) && line.sets(Set.copyOf(names))) {
                lines.add(i + 1, new Line(line.section, text));
                return;
            }
        }
        lines.add(end("all"), new Line("all", text));
    }

    private void setGroup(String group, List<String> members, JsonNode hosts) throws BackendRefusedException {
        int end = end(group);
        List<String> missing = new ArrayList<>(members);
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            if (!line.section.equals(group) || !hosts.has(line.host())) {
                continue;
            }
            if (members.contains(line.host())) {
                missing.remove(line.host());
            } else if (line.words().equals(List.of(line.host()))) {
                lines.set(i, new Line(group, THEIRS + line.text));
            } else {
                throw new BackendRefusedException(path + " cannot be merged: " + line.host() + " does not belong to ["
                        + group + "], but has a port or variables there; move them to [all]");
            }
        }
        lines.addAll(
                end,
                missing.stream()
                        .map(host -> new Line(group, host + OURS + lineBreak))
                        .toList());
    }

    /** Where a line is added to a section. A missing section is made. */
    private int end(String section) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (lines.get(i).section.equals(section) && lines.get(i).isContent()) {
                return i + 1;
            }
        }
        if (!lines.isEmpty()) {
            lines.add(new Line(lines.getLast().section, lineBreak));
        }
        lines.add(new Line(section, "[" + section + "]" + OURS + lineBreak));
        return lines.size();
    }

    /** The text as it would be without us. What others have added to our lines and sections stays. */
    static String withoutOurs(String text) {
        if (text.startsWith("# " + Output.NOTICE)) {
            return ""; // an earlier version wrote the whole file
        }
        List<Line> kept = new ArrayList<>();
        boolean hasContent = false;
        boolean followsOurHeader = false;
        for (Line line : parse(text).reversed()) {
            boolean isOurGap = followsOurHeader && line.text.isBlank();
            followsOurHeader = line.isHeader() && line.isOurs() && !hasContent;
            String rest = followsOurHeader || isOurGap ? "" : theirs(line);
            if (!rest.isEmpty()) {
                kept.add(new Line(line.section, rest));
            }
            hasContent = !line.isHeader() && (hasContent || new Line(line.section, rest).isContent());
        }
        return text(kept.reversed());
    }

    /** What is other people's of a line; empty for nothing. */
    private static String theirs(Line line) {
        if (!line.isOurs()) {
            return line.text.startsWith(THEIRS) ? line.text.substring(THEIRS.length()) : line.text;
        }
        int mark = line.text.indexOf(OURS);
        List<String> ours = List.of(line.text.substring(mark + OURS.length()).split("[:\\s]+"));
        List<String> words = line.words().stream()
                .filter(word -> !word.contains("=") || !ours.contains(variable(word)))
                .toList();
        return line.isHeader() || !words.equals(List.of(line.host()))
                ? String.join(" ", words) + (line.text.endsWith("\r\n") ? "\r\n" : "\n")
                : "";
    }

    private static String variable(String word) {
        return word.split("=", 2)[0];
    }

    private static List<Line> parse(String text) {
        List<Line> parsed = new ArrayList<>();
        String section = "ungrouped";
        for (String line : text.isEmpty() ? new String[0] : text.split("(?<=\n)")) {
            Matcher header = HEADER.matcher(line);
            section = header.matches() ? header.group(1).replaceFirst(":hosts$", "") : section;
            parsed.add(new Line(section, line));
        }
        return parsed;
    }

    private static String text(List<Line> lines) {
        return lines.stream().map(Line::text).collect(Collectors.joining());
    }
}
