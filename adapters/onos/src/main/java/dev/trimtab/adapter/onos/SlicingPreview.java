package dev.trimtab.adapter.onos;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says what a change does to a fabric, and which slices it interrupts. */
final class SlicingPreview {
    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private SlicingPreview() {}

    static String of(Slicing held, Slicing wanted) {
        var text = new StringBuilder();
        Set<String> slices = new TreeSet<>(BY_NUMBER);
        slices.addAll(held.defaults().keySet());
        slices.addAll(wanted.defaults().keySet());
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
        Optional<String> interruption = interruption(held, wanted);
        if (interruption.isPresent()) {
            return "This " + interruption.get() + ".\n" + text;
        }
        return text.isEmpty() && !held.hasSlicesOf(wanted) ? "update the default slice\n" : text.toString();
    }

    /** Says which slices stay and are interrupted all the same; empty if none is. */
    static Optional<String> interruption(Slicing held, Slicing wanted) {
        String staying = held.defaults().keySet().stream()
                .filter(wanted.defaults()::containsKey)
                .sorted(BY_NUMBER)
                .map(id -> wanted.name(id) + " (" + id + ")")
                .collect(Collectors.joining(", "));
        return held.hasSlicesOf(wanted) || staying.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "interrupts the slices " + staying
                                + ": ONOS has to remove all slices and create them again. Meanwhile their traffic is best effort");
    }

    private static Set<Map.Entry<String, String>> classifiers(Slicing slicing, String id) {
        return slicing.classifiers().entrySet().stream()
                .filter(classifier -> classifier.getValue().startsWith(id + "/"))
                .collect(Collectors.toSet());
    }
}
