package dev.trimtab.core.log;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored text of a result: its message, and then the path and the words of each reason. A node of an earlier release can read that. */
record StoredReasons(String message, List<BackendText> reasons) {
    /** Separates the parts, and is taken out of each, so that no backend can give its words a path. */
    private static final String SEPARATOR = "\u001e";

    static String text(TargetResult result) {
        if (result.reasons().isEmpty()) {
            return result.message().replace(SEPARATOR, " ");
        }
        return Stream.concat(
                        Stream.of(result.message()),
                        result.reasons().stream()
                                .flatMap(one -> Stream.of(one.about().toString(), one.words())))
                .map(part -> part.replace(SEPARATOR, " "))
                .collect(Collectors.joining(SEPARATOR));
    }

    static StoredReasons of(String text) {
        if (!text.contains(SEPARATOR)) {
            return new StoredReasons(text, List.of());
        }
        List<String> parts = Splitter.on(SEPARATOR).splitToList(text);
        try {
            return new StoredReasons(
                    parts.getFirst(),
                    Lists.partition(parts.subList(1, parts.size()), 2).stream()
                            .map(pair -> new BackendText(Path.parse(pair.getFirst()), pair.getLast()))
                            .toList());
        } catch (IllegalArgumentException _) {
            return new StoredReasons(text, List.of()); // an earlier release has stored a backend's own separator
        }
    }
}
