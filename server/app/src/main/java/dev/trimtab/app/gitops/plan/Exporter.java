package dev.trimtab.app.gitops.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.app.gitops.files.FileText;
import dev.trimtab.app.gitops.files.LiveFiles;
import dev.trimtab.app.gitops.files.ParsedFile;
import dev.trimtab.app.gitops.files.SealingKeys;
import dev.trimtab.app.gitops.files.TargetFiles;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes configurations as files. The same state gives the same bytes. Thread-safe. */
public record Exporter(ReadService reads, SealingKeys keys) {
    /**
     * What an export gives.
     *
     * @param files by their paths, which begin with the folder of their target
     * @param gone the earlier files of entries that no longer exist
     * @param masked the targets with secrets that the reader may not reveal
     */
    public record Export(
            List<TargetId> targets, SortedMap<String, String> files, List<TargetId> masked, List<String> gone) {}

    /**
     * Exports what somebody may read.
     *
     * @param named empty for all targets
     * @param earlier files whose ciphertexts and comments are kept
     */
    public Export export(Principal principal, List<TargetId> named, Map<String, FileText> earlier) {
        List<VisibleTarget> targets = named.isEmpty()
                ? reads.every(principal).stream()
                        .filter(one -> !one.view().snapshot().target().equals(TargetId.SYSTEM)
                                || one.visibility().seesAllOf(Path.ROOT))
                        .toList()
                : named.stream()
                        .distinct()
                        .map(target -> reads.read(principal, Action.READ, target))
                        .toList();
        Map<TargetId, Map<String, FileText>> before = TargetFiles.byTarget(earlier);
        var export = new Export(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        for (VisibleTarget target : targets) {
            var live = new LiveFiles(target);
            var old = new TargetFiles(live.target(), live.root(), before.getOrDefault(live.target(), Map.of()), keys);
            export.targets().add(live.target());
            live.files().forEach((name, top) -> {
                ObjectNode content = Objects.requireNonNull(live.read(top));
                export.files()
                        .put(
                                live.target() + "/" + name,
                                old.text(top, content, old.names().contains(name) ? old.readIfValid(name) : null));
                if (live.root().hasSecrets()
                        && !export.masked().contains(live.target())
                        && content.toString().contains(Mask.JSON)) {
                    export.masked().add(live.target());
                }
            });
            for (String name : new TreeSet<>(old.names())) {
                ParsedFile file = export.files().containsKey(live.target() + "/" + name) ? null : old.readIfValid(name);
                if (file != null && target.visibility().visible(file.top())) {
                    export.gone().add(live.target() + "/" + name);
                }
            }
        }
        return export;
    }
}
