package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads an adapter's systems in the terms of the model, for {@code trimtab drift} and {@code trimtab import}. It writes nothing there but
 * the marks of {@link #prepareImport}. Thread-safe; may be called during a change. Source: ADR 56.
 */
public interface Inspector {
    /** Where the systems differ from the configuration that they accepted last. No difference is inside a node that is missing. */
    List<Difference> drift(TargetId target, Configuration accepted) throws BackendException;

    /**
     * What an import would make of a configuration.
     *
     * @param present the target's configuration as RFC 7951 JSON, without defaults
     */
    Discovery discover(TargetId target, JsonNode present) throws BackendException;

    /**
     * An import is about to be committed. When a change asks for the objects of others that it describes, they may be taken over. This
     * must outlast a restart, and replaces the last call. If the commit fails, an empty configuration follows.
     *
     * <p>The import may change no configuration. So objects that are the target's already may get a lost mark back in this call.
     */
    void prepareImport(TargetId target, Configuration imported) throws BackendException;

    /** How far the import is that is under way, as a line for people; empty if there is nothing to tell. Does not wait. */
    default String progress(TargetId target) {
        return "";
    }

    /** Compares one system. */
    @FunctionalInterface
    interface SystemComparison<S> {
        List<Difference> of(S system) throws BackendException;
    }

    /**
     * Compares several systems, so that one that cannot be read hides no drift at the others.
     *
     * @throws BackendException of the first such system, with what was {@linkplain BackendException#foundElsewhere found elsewhere}
     */
    static <S> List<Difference> compareEach(Collection<S> systems, SystemComparison<S> comparison)
            throws BackendException {
        List<Difference> differences = new ArrayList<>();
        BackendException failure = null;
        for (S system : systems) {
            try {
                differences.addAll(comparison.of(system));
            } catch (BackendException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure.with(differences);
        }
        return differences;
    }

    /**
     * A node that the systems have otherwise.
     *
     * @param found its value there; null if they lack it
     * @param intended null unless the model has no node for what differs. Both values are then texts for people, and {@code path} is
     *     the nearest node. Such a difference cannot be adopted
     */
    record Difference(
            Path path, @Nullable JsonNode found, @Nullable JsonNode intended) {}

    /**
     * What the systems have.
     *
     * @param configuration the present one with what was found. The server leaves out each new list entry that breaks a rule of the model
     * @param leftOut objects that the configuration cannot describe
     * @param separable names of nodes that the server may leave out without the list entry around them
     * @param standIns new entries that the server keeps only if it leaves out another node, each with that node
     */
    record Discovery(JsonNode configuration, List<Violation> leftOut, Set<String> separable, Map<Path, Path> standIns) {
        /** A discovery without stand-ins. */
        public Discovery(JsonNode configuration, List<Violation> leftOut, Set<String> separable) {
            this(configuration, leftOut, separable, Map.of());
        }
    }
}
