package dev.trimtab.core.command;

import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the author of a command is told beside its difference, as far as they may read it. It is not stored.
 *
 * @param broken the violations that an undo, migration or recovery brings back; after an import, all of the target's
 */
public record Notices(
        List<String> warnings,
        List<Transfer> transfers,
        List<Ineffective> ineffective,
        Map<TargetId, BrokenRules> broken) {
    public static final Notices NONE = new Notices(List.of(), List.of(), List.of());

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

    /** A node that will not be in effect as it is written, with the members of an entry of {@code trimtab-adapter:accounting}. */
    public record Ineffective(TargetId target, Path path, String status, String reason, String enforced) {}

    public Notices {
        warnings = List.copyOf(warnings);
        transfers = List.copyOf(transfers);
        ineffective = List.copyOf(ineffective);
        broken = Map.copyOf(broken);
    }

    public Notices(List<String> warnings, List<Transfer> transfers, List<Ineffective> ineffective) {
        this(warnings, transfers, ineffective, Map.of());
    }

    public BrokenRules brokenAt(TargetId target) {
        return broken.getOrDefault(target, BrokenRules.NONE);
    }

    public Notices withBroken(Map<TargetId, BrokenRules> others) {
        return others.equals(broken) ? this : new Notices(warnings, transfers, ineffective, others);
    }

    public Notices withWarning(String warning) {
        return withWarnings(List.of(warning));
    }

    public Notices withWarnings(List<String> more) {
        return more.isEmpty()
                ? this
                : new Notices(Stream.concat(warnings.stream(), more.stream()).toList(), transfers, ineffective, broken);
    }
}
