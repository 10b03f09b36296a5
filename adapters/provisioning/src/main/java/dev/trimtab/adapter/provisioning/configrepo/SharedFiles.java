package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.FileMerge;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.Optional;

/** The files whose next text depends on their present one: OnRamp's inventory and variables, and zones with their serial numbers. */
final class SharedFiles implements FileMerge {
    /** Ends our lines in a file that people edit. */
    static final String OURS = "  # set by Trimtab";

    /** Begins a line of theirs that does not count while we set something else. */
    static final String THEIRS = "# before Trimtab: ";

    /** Whether Trimtab wrote a file, or a part of it. */
    static boolean isMarked(String text) {
        return text.contains(Output.NOTICE) || text.contains(OURS);
    }

    @Override
    public String merge(String path, Optional<String> present, JsonNode part) throws BackendRefusedException {
        String text = present.orElse("");
        if (path.endsWith(ZoneFile.SUFFIX)) {
            if (!text.isBlank() && !isMarked(text)) {
                throw FileMerge.ofOthers(path);
            }
            return ZoneFile.text(part, text);
        }
        return path.endsWith(InventoryMerge.NAME)
                ? new InventoryMerge(path).merge(text, part)
                : new YamlMerge(path).merge(text, part);
    }

    @Override
    public Optional<String> remove(String path, String present) {
        if (!isMarked(present)) {
            return Optional.of(present);
        }
        if (path.endsWith(ZoneFile.SUFFIX)) {
            return Optional.empty();
        }
        String rest = path.endsWith(InventoryMerge.NAME)
                ? InventoryMerge.withoutOurs(present)
                : YamlMerge.withoutOurs(present);
        return Optional.of(rest).filter(text -> !text.isBlank());
    }
}
