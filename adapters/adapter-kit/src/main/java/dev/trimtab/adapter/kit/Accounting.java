package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes remarks as the container {@code trimtab-adapter:accounting}. */
final class Accounting {
    private static final String NAME = "accounting";
    private static final String QUALIFIED = "trimtab-adapter:" + NAME;
    /** Bounds each list, so that it fits into a gRPC message of the usual size. */
    private static final int REMARKS_MAX = 5000;

    private Accounting() {}

    /** Whether a path is at or below the container. */
    static boolean contains(Path path) {
        return !path.isRoot()
                && Set.of(NAME, QUALIFIED).contains(path.elements().getFirst().name());
    }

    /** A tree of state that has nothing but the container, or the list of it that {@code path} names. */
    static String state(List<Remark> remarks, Path path) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode accounting = root.putObject(QUALIFIED);
        Map<Boolean, List<Remark>> byNeed = remarks.stream()
                .collect(Collectors.partitioningBy(remark -> remark.status() != Remark.Status.NOT_NEEDED));
        write(byNeed.getOrDefault(true, List.of()), accounting.putArray("not-in-effect"));
        if (path.elements().size() < 2 || !path.elements().get(1).name().equals("not-in-effect")) {
            write(byNeed.getOrDefault(false, List.of()), accounting.putArray("not-needed"));
        }
        return root.toString();
    }

    /** The answer to a question for the accounting of a change. */
    static String ofChange(List<Remark> remarks, List<String> warnings) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        write(remarks.stream().sorted(Comparator.comparing(Remark::status)).toList(), root.putArray("not-in-effect"));
        warnings.forEach(root.putArray("warning")::add);
        return root.toString();
    }

    private static void write(List<Remark> remarks, ArrayNode list) {
        Set<Path> written = new HashSet<>();
        for (Remark remark : remarks) {
            if (written.size() == REMARKS_MAX) {
                if (written.add(Path.ROOT)) {
                    String reason = "More values are not sent than the " + REMARKS_MAX + " that are listed.";
                    write(new Remark(Path.ROOT, remark.status(), reason), list.addObject());
                }
                return;
            }
            if (written.add(remark.path())) {
                write(remark, list.addObject());
            }
        }
    }

    private static void write(Remark remark, ObjectNode entry) {
        entry.put("path", remark.path().toString())
                .put("status", remark.status().toString())
                .put("reason", remark.reason());
        if (!remark.message().isEmpty()) {
            entry.put("message", remark.message().replaceAll("\\p{C}", " "));
        }
        if (remark.isAboutNode()) {
            entry.put("about-node", true);
        }
        if (remark.awaitsAttach()) {
            entry.put("awaits-attach", true);
        }
        if (remark.isReadBack()) {
            entry.put("read-back", true);
        }
        if (!remark.enforced().isEmpty()) {
            entry.put("enforced", remark.enforced());
        }
    }
}
