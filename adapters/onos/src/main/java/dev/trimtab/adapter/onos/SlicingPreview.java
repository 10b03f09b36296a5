package dev.trimtab.adapter.onos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says what a change does to a fabric, and which slices it interrupts. */
final class SlicingPreview {
    private SlicingPreview() {}

    static String of(Slicing held, Slicing wanted) {
        var text = new StringBuilder();
        Set<String> slices =
                new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        slices.addAll(held.defaults().keySet());
        slices.addAll(wanted.defaults().keySet());
        List<String> interrupted = new ArrayList<>();
        for (String id : slices) {
            boolean was = held.defaults().containsKey(id);
            boolean stays = wanted.defaults().containsKey(id);
            String slice = (stays ? wanted : held).name(id) + " (" + id + ")";
            if (was != stays) {
                text.append(stays ? "create" : "delete")
                        .append(" slice ")
                        .append(slice)
                        .append('\n');
                continue;
            }
            interrupted.add(slice);
            if (!Onos.same(
                    held.document().path("slices").path(id),
                    wanted.document().path("slices").path(id))) {
                text.append("update the traffic classes of slice ")
                        .append(slice)
                        .append('\n');
            }
            if (!Objects.equals(held.defaults().get(id), wanted.defaults().get(id))
                    || !classifiers(held, id).equals(classifiers(wanted, id))) {
                text.append("update the classifiers of slice ").append(slice).append('\n');
            }
        }
        if (!held.hasSlicesOf(wanted) && !interrupted.isEmpty()) {
            return "This interrupts the slices " + String.join(", ", interrupted)
                    + ": ONOS has to remove all slices and create them again. Meanwhile their traffic is best effort.\n"
                    + text;
        }
        return text.isEmpty() && !held.hasSlicesOf(wanted) ? "update the default slice\n" : text.toString();
    }

    private static Set<Map.Entry<String, String>> classifiers(Slicing slicing, String id) {
        return slicing.classifiers().entrySet().stream()
                .filter(classifier -> classifier.getValue().startsWith(id + "/"))
                .collect(Collectors.toSet());
    }
}
