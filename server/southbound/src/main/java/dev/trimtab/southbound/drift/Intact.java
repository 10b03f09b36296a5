package dev.trimtab.southbound.drift;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Additions;
import dev.trimtab.southbound.diff.DeviceMemory;
import dev.trimtab.southbound.diff.PresentTree;
import dev.trimtab.southbound.reconcile.BackendContext;
import java.util.List;

/** Decides whether a device need not get its configuration again. What it does not show is no evidence. */
public final class Intact {
    private Intact() {}

    /** Whether a device shows all of a configuration, and an exclusive one nothing else. */
    public static boolean isOn(Backend device, TargetSnapshot given, BackendContext context)
            throws BackendRefusedException, BackendUnavailableException {
        DeviceMemory memory = context.memory();
        if (hidesPassword(memory)) {
            return false;
        }
        DriftCheck.Found found = DriftCheck.of(context, given, List.of(), device, false);
        return found.isUnderstood()
                && found.unknown().isEmpty()
                && found.unfit().isEmpty()
                && found.edits().stream().allMatch(context::isEnvironment)
                && !(context.connection().exclusive() && hasMore(device, given, memory));
    }

    static boolean hidesPassword(DeviceMemory memory) {
        return memory.paths(DeviceMemory.Kind.HASHED).stream()
                .anyMatch(password -> memory.knows(DeviceMemory.Kind.HASHED, password, null));
    }

    private static boolean hasMore(Backend device, TargetSnapshot given, DeviceMemory memory)
            throws BackendRefusedException, BackendUnavailableException {
        PresentTree present = PresentTree.of(given.model(), device.read(Path.ROOT), given.root());
        return !present.foreign().isEmpty()
                || !new Additions(given.model(), List.of(given), present, device.readsExactly())
                        .ofOthersAnywhere(memory)
                        .isEmpty();
    }
}
