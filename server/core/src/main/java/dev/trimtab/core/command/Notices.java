package dev.trimtab.core.command;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the renderer tells the author of a command, as far as they may read it. It is not stored. */
public record Notices(List<String> warnings, List<Transfer> transfers) {
    public static final Notices NONE = new Notices(List.of(), List.of());

    /**
     * A node that a service adopts, or detaches.
     *
     * @param value null for an entry, a container and a secret
     */
    public record Transfer(
            boolean isAdopted,
            TargetId target,
            Path path,
            @Nullable String value) {}

    public Notices {
        warnings = List.copyOf(warnings);
        transfers = List.copyOf(transfers);
    }
}
