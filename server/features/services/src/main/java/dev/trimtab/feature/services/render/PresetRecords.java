package dev.trimtab.feature.services.render;

import com.google.common.hash.Hashing;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.store.Codec;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.Table;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stores which claimed nodes a person has set too. That is all of ownership that does not follow from the configurations. Thread-safe. */
final class PresetRecords {
    private final Table<String> table;

    PresetRecords(RecordStore store) {
        table = new Table<>(store, "services/preset/", Codec.TEXT);
    }

    List<NodeKey> of(TargetId target) {
        return table.rows(target + "/").stream()
                .map(row -> NodeKey.of(Path.parse(row.value())))
                .toList();
    }

    /** A record may still be on its way to the log. The store then refuses its change, and the command is built again. */
    List<RecordChange> changes(Command command, TargetId target, Set<NodeKey> touched, Claims before, Claims after) {
        List<RecordChange> changes = new ArrayList<>();
        for (NodeKey node : command.dryRun() ? Set.<NodeKey>of() : touched) {
            boolean isPreset = after.preset().contains(node);
            if (isPreset != before.preset().contains(node)) {
                String id = target + "/" + Hashing.sha256().hashString(node.toString(), StandardCharsets.UTF_8);
                changes.add(
                        table.change(id, table.find(id), isPreset ? Optional.of(node.toString()) : Optional.empty()));
            }
        }
        return changes;
    }
}
