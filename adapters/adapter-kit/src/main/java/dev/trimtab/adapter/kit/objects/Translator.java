package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Usage.Visit;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the configurations of one target, one after the other, and of each only what changed. Thread-safe. */
final class Translator {
    private static final String REFUSED = "The system cannot hold this value, so it gets nothing of the change.";

    private final Translation translation;
    private final Omissions omissions;
    private final Combination.Held held;
    private Map<Path, Part> parts = Map.of();
    private @Nullable Supplier<List<Remark>> remarks;

    /**
     * A part as it was translated last.
     *
     * @param outside what it read of nodes that are not in it
     */
    private record Part(JsonNode json, Reads reads, Wanted wanted, List<Remark> remarks, List<Visit> outside) {}

    Translator(Translation translation) {
        this(translation, Combination.Held.NOTHING);
    }

    Translator(Translation translation, Combination.Held held) {
        this.translation = translation;
        this.omissions = translation.omissions();
        this.held = held;
    }

    /** A translator that goes on from here without changing this one. */
    synchronized Translator fork() {
        var fork = new Translator(translation, held);
        fork.parts = parts;
        return fork;
    }

    /** What each system is to hold; a mistake at one is no matter of the others. */
    synchronized Map<URI, SystemPart> translate(JsonNode configuration) {
        ConfigNode root = ConfigNode.root(configuration);
        Map<Path, Part> now = new LinkedHashMap<>();
        var all = new Wanted();
        var ofRoot = new Usage();
        for (ConfigNode node : parts(root.using(ofRoot), all)) {
            Part before = parts.get(node.path());
            Part part = before != null && before.json.equals(node.json()) && before.reads.areStillTrueOf(root)
                    ? before
                    : translate(root, node);
            now.put(node.path(), part);
            all.addAll(part.wanted);
        }
        var combination = new Combination(all, held);
        translation.combine(combination);
        parts = now;
        List<Remark> ofWhole =
                Stream.concat(refusals(all), combination.remarks().stream()).toList();
        remarks = () -> remarks(root, ofRoot, now, ofWhole);
        return all.systems();
    }

    private List<ConfigNode> parts(ConfigNode root, Wanted all) {
        try {
            return translation.parts(root);
        } catch (MisreadException e) {
            all.refuse(List.of(Path.ROOT), new UntranslatableException(Path.ROOT, String.valueOf(e.getMessage())));
            return List.of();
        }
    }

    private Part translate(ConfigNode root, ConfigNode node) {
        var reads = new Reads();
        var usage = new Usage();
        var wanted = new Wanted();
        try {
            translation.translate(root.noting(reads).using(usage), node.using(usage), wanted);
        } catch (UntranslatableException e) {
            wanted.refuse(List.of(node.path()), e);
        } catch (MisreadException e) {
            wanted.refuse(
                    List.of(node.path()), new UntranslatableException(node.path(), String.valueOf(e.getMessage())));
        }
        List<Remark> found = new ArrayList<>(usage.remarks());
        if (refusals(wanted).findAny().isEmpty()) { // otherwise the translation has stopped halfway
            found.addAll(new LeafAudit(omissions, (json, _) -> usage.of(json), paths(found)).of(node));
        }
        return new Part(node.json(), reads, wanted, found, usage.outside(node.path()));
    }

    /** What is not sent as it is written, of the configuration that was translated last, or else of this one. */
    synchronized List<Remark> remarks(JsonNode otherwise) {
        if (remarks == null) {
            translate(otherwise);
        }
        return Objects.requireNonNull(remarks).get();
    }

    private List<Remark> remarks(ConfigNode root, Usage ofRoot, Map<Path, Part> all, List<Remark> ofWhole) {
        List<Remark> found = new ArrayList<>(ofWhole);
        Map<Path, Visit> visits = new HashMap<>();
        Set<Path> skipped = new HashSet<>(all.keySet());
        Consumer<Visit> merge =
                visit -> visits.computeIfAbsent(visit.path(), Visit::new).addAll(visit);
        ofRoot.visits().forEach(merge);
        all.forEach((path, part) -> {
            found.addAll(part.remarks);
            part.outside.forEach(merge);
            part.remarks.stream()
                    .map(Remark::path)
                    .filter(node -> !path.contains(node))
                    .forEach(skipped::add);
        });
        if (ofWhole.stream().noneMatch(remark -> remark.status() == Remark.Status.REFUSED)) { // as for a part
            found.addAll(new LeafAudit(omissions, (_, path) -> visits.get(path), skipped).of(root));
        }
        return found;
    }

    /**
     * What the last translation made a system's objects from. Equal to an earlier answer only if none of those parts, and nothing that
     * they read, has changed since.
     */
    synchronized List<Wanted> sources(URI system) {
        return parts.values().stream()
                .map(Part::wanted)
                .filter(wanted -> wanted.systems().containsKey(system))
                .toList();
    }

    private static Stream<Remark> refusals(Wanted wanted) {
        return wanted.systems().values().stream()
                .flatMap(part -> part.violations().stream())
                .map(violation -> new Remark(violation.path(), Remark.Status.REFUSED, REFUSED));
    }

    private static Set<Path> paths(List<Remark> remarks) {
        return remarks.stream().map(Remark::path).collect(Collectors.toSet());
    }
}
