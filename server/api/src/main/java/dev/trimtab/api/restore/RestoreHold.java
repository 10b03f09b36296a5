package dev.trimtab.api.restore;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.HashSet;
import java.util.Set;

/** What the first leader does after a restore, before anything acts by itself. It may be repeated. Source: ADR 131. */
public record RestoreHold(Kernel kernel, Workflows workflows, Southbound southbound) {
    /** Whether the store comes from a backup, and has no report of that yet. */
    public boolean isDue() {
        long jump = kernel.store().jumps().newest();
        return kernel.store().lastIndex() < jump
                && LastRestore.of(kernel.store())
                        .filter(last -> last.firstTransaction() >= jump)
                        .isEmpty();
    }

    /** Notes the restore for its report. With {@code holds}, it also holds every backend and pauses all work. */
    public void begin(boolean holds) {
        ConfigStore store = kernel.store();
        Set<String> paused = new HashSet<>();
        if (holds) {
            southbound.holdAll();
            kernel.transactions().confirmedCommits().pauseAll();
            workflows.pauseAfterRestore();
            DataNode system = DataNode.root(kernel.targets().require(TargetId.SYSTEM), Content.CONFIG)
                    .at("system");
            paused.addAll(
                    BackgroundWork.configured(section -> system.at(section).exists()));
            if (southbound.hasDeletions()) {
                paused.add(Southbound.REMOVALS);
            }
        }
        LastRestore.table(store)
                .put(
                        Table.ONLY,
                        new LastRestore(
                                kernel.clock().instant(),
                                false,
                                holds,
                                store.indexes().next(store.lastIndex()),
                                paused,
                                ""));
    }
}
