package dev.trimtab.engine.yang;

import static java.util.stream.Collectors.groupingBy;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.YangSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the sources of a model, and keeps those that its implemented modules need. The faults of the others do not count. */
final class NeededSources {
    private NeededSources() {}

    /** @param source null if the text has faults */
    private record Read(YangSource text, @Nullable Source source, List<Fault> faults) {
        static Read of(YangSource text) {
            try {
                return new Read(text, SourceReader.read(text), List.of());
            } catch (FaultyYangException e) {
                return new Read(text, null, e.faults());
            }
        }

        String name() {
            return source == null ? text.fileName().replaceFirst("(@[^@]*)?\\.yang$", "") : source.name();
        }

        Stream<String> needs() {
            return source == null
                    ? Stream.empty()
                    : Stream.concat(
                            Stream.of(source.moduleName()),
                            Stream.concat(source.imports().stream(), source.includes().stream())
                                    .map(Source.Reference::name));
        }
    }

    /** Reads on all cores. A file that is no YANG is left out. */
    static Repairs read(ModelDescription description, Omissions omissions) {
        List<Read> all = description.sources().parallelStream().map(Read::of).toList();
        Set<String> needed = needed(all, description.features().keySet());
        List<Source> sources = new ArrayList<>();
        Set<String> unreadable = new HashSet<>();
        for (Read one : all) {
            if (!needed.contains(one.name())) {
                continue;
            }
            if (one.source() == null) {
                unreadable.add(one.name());
                one.faults().forEach(fault -> omissions.add(fault, "the file is left out"));
            } else {
                sources.add(one.source());
            }
        }
        return new Repairs(new Sources(sources), unreadable, omissions);
    }

    private static Set<String> needed(List<Read> all, Set<String> named) {
        Map<String, List<Read>> byName = all.stream().collect(groupingBy(Read::name));
        Set<String> needed = new HashSet<>(named);
        all.stream().filter(one -> one.text().implemented()).map(Read::name).forEach(needed::add);
        Deque<String> pending = new ArrayDeque<>(needed);
        while (!pending.isEmpty()) {
            byName.getOrDefault(pending.pop(), List.of()).stream()
                    .flatMap(Read::needs)
                    .filter(needed::add)
                    .forEach(pending::push);
        }
        return needed;
    }
}
