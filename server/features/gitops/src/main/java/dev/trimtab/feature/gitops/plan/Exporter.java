package dev.trimtab.feature.gitops.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.feature.gitops.authority.Authorities;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.ParsedFile;
import dev.trimtab.feature.gitops.files.PartialMark;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.files.SecretEntries;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.TargetFolder;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes configurations as files. The same state gives the same bytes. Thread-safe. */
public record Exporter(ReadService reads, Authorities authorities, SealingKeys keys) {
    private static final long PART_BYTES = 4 << 20;

    /**
     * What an export gives.
     *
     * @param files by their paths, which begin with the folder of their target
     * @param gone the earlier files of entries that no longer exist
     * @param masked the targets with secrets that the reader may not reveal
     * @param partial the targets of which the reader may not read everything
     * @param skipped the earlier files that cannot be read, and stay as they are because they may have what the reader does not see
     */
    public record Export(
            List<TargetId> targets,
            SortedMap<String, String> files,
            SortedSet<TargetId> masked,
            List<TargetId> partial,
            List<String> gone,
            List<FileException.Fault> skipped) {}

    /**
     * Exports what somebody may read.
     *
     * @param named empty for all targets
     * @param earlier files whose ciphertexts and comments are kept, and their values that the reader may not see
     * @throws FileException if a link or a submodule is in the way, or a reference is wrong
     */
    public Export export(Principal principal, List<TargetId> named, Map<String, FileText> earlier) {
        List<VisibleTarget> targets = targets(principal, named);
        LiveFiles.reserveMemory(targets);
        Map<TargetId, TargetFolder> before = TargetFolder.byTarget(earlier);
        var export = new Export(
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeSet<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        for (VisibleTarget target : targets) {
            LiveFiles live = authorities.files(target);
            add(live, before.getOrDefault(live.target(), TargetFolder.missing(live.target(), earlier)), export);
        }
        return export;
    }

    /**
     * Divides an export into parts, each of which needs little memory. A large target is a part by itself.
     *
     * @param named empty for all targets
     */
    public List<List<TargetId>> parts(Principal principal, List<TargetId> named) {
        List<List<TargetId>> parts = new ArrayList<>();
        long bytes = 0;
        for (VisibleTarget target : targets(principal, named)) {
            TargetSnapshot snapshot = target.view().snapshot();
            if (parts.isEmpty() || bytes + snapshot.bytes() > PART_BYTES) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.getLast().add(snapshot.target());
            bytes += snapshot.bytes();
        }
        return parts;
    }

    private List<VisibleTarget> targets(Principal principal, List<TargetId> named) {
        return named.isEmpty()
                ? reads.every(principal).stream()
                        .filter(one -> !one.view().snapshot().target().equals(TargetId.SYSTEM)
                                || one.visibility().seesAllOf(Path.ROOT))
                        .toList()
                : named.stream()
                        .distinct()
                        .map(target -> reads.read(principal, Action.READ, target))
                        .toList();
    }

    private void add(LiveFiles live, TargetFolder folder, Export export) {
        var old = new TargetFiles(live.target(), live.root(), folder, keys);
        old.requireNoLinks();
        export.targets().add(live.target());
        if (live.hidesValues(Path.ROOT)) {
            export.partial().add(live.target());
        }
        Multimap<Path, Path> hidden = Multimaps.index(
                live.hiddenEntries().stream()
                        .filter(live.visible().visibility().withSecretEntries()::visible)
                        .toList(),
                entry -> Layout.top(live.root(), entry));
        live.files().forEach((name, top) -> {
            Map<String, String> texts;
            try {
                texts = new TreeMap<>(texts(live, top, old, hidden.get(top), export));
                // An earlier file keeps the values that this reader does not see, so it is as whole as it was.
                boolean lacksValues = live.hidesValues(top) && (old.id(name) == null || old.isPartial(name));
                texts.computeIfPresent(name, (_, text) -> PartialMark.set(text, lacksValues));
                if (top.isRoot()) {
                    old.former().forEach(former -> export.gone().add(live.target() + "/" + former));
                }
            } catch (FileException e) {
                if (e.isAboutReference()) {
                    throw e;
                }
                export.skipped().addAll(e.faults());
                texts = Map.of(
                        name,
                        folder.files()
                                .getOrDefault(name, FileText.of("{}\n"))
                                .text()
                                .get());
            }
            texts.forEach((file, text) -> export.files().put(live.target() + "/" + file, text));
        });
        for (String name : new TreeSet<>(old.names())) {
            ParsedFile file = export.files().containsKey(live.target() + "/" + name) ? null : old.readIfValid(name);
            if (file != null && live.visible().visibility().visible(file.top())) {
                export.gone().add(live.target() + "/" + name);
            }
        }
    }

    /** Only somebody who sees all of a file may replace one that cannot be read; for others that is a {@link FileException}. */
    private static Map<String, String> texts(
            LiveFiles live, Path top, TargetFiles old, Collection<Path> hidden, Export export) {
        String name = Layout.file(live.root(), top);
        ObjectNode content = Objects.requireNonNull(live.read(top));
        boolean isMasked = !hidden.isEmpty() || content.toString().contains(Mask.JSON);
        if (isMasked) {
            export.masked().add(live.target());
        }
        if (!old.names().contains(name)) {
            return old.texts(top, withPlaceholders(live, top, content, hidden), null);
        }
        if (!isMasked && !live.hides(top)) {
            return old.texts(top, content, old.readToRepair(name));
        }
        ParsedFile file = Objects.requireNonNull(old.read(name));
        var merge = new Merge(place ->
                place.theirs() == null && !live.wouldShow(place.path()) ? Merge.Choice.OURS : Merge.Choice.THEIRS);
        JsonNode merged = merge.of(live.root().descendant(top).orElseThrow(), top, file.content(), null, content);
        return old.texts(top, withPlaceholders(live, top, (ObjectNode) Objects.requireNonNull(merged), hidden), file);
    }

    private static ObjectNode withPlaceholders(LiveFiles live, Path top, ObjectNode content, Collection<Path> hidden) {
        ObjectNode all = hidden.isEmpty() ? content : content.deepCopy();
        hidden.forEach(entry -> SecretEntries.addPlaceholder(live.root(), top, all, entry));
        return all;
    }
}
