package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says which objects the systems must hold for a configuration. Touches nothing: no socket, no clock, no memory of its own. */
public interface Translation {
    /**
     * The parts of a configuration that can be translated one by one, such as its sites. A part is translated again only when it changed,
     * or something that its translation read.
     */
    default List<ConfigNode> parts(ConfigNode configuration) {
        return List.of(configuration);
    }

    /**
     * Whether a system must take a change as a whole or not at all, as when the objects of one part refer to those of another. By default
     * a refused write stops only its own part: that part is rolled back, the deletions of the change wait, and the other parts go on.
     * Source: ADR 216.
     */
    default boolean isAllOrNothing() {
        return false;
    }

    /**
     * Translates one part.
     *
     * @param configuration the whole, for what the part refers to
     * @throws UntranslatableException when it cannot be said which system the part is for; what the systems hold of it stays
     */
    void translate(ConfigNode configuration, ConfigNode part, Wanted wanted) throws UntranslatableException;

    /**
     * The translation for one target, if that depends on more than its configuration. Asked again when the target's adapters change.
     *
     * @param adapters the names of those that the target has inside the server, so that one can leave a node to another
     */
    default Translation forTarget(TargetId target, Set<String> adapters) {
        return this;
    }

    /** See {@link dev.trimtab.adapter.kit.Backend#isConfidential}. Not for systems that converge in the background. */
    default boolean isConfidential(JsonNode configuration) {
        return false;
    }

    /** The nodes that it leaves out because the model's settings mark them as secret. When they change, all parts are translated again. */
    default Set<?> markedSecrets() {
        return Set.of();
    }

    /**
     * Names destructive effects in the terms of two configurations, in place of {@linkplain SystemClient#effects the client's effects}. The
     * kit adds the deletions that these do not stand for.
     */
    default Optional<EffectAnalyzer> effectAnalyzer() {
        return Optional.empty();
    }

    /** Settles what concerns the objects of several parts. Called for every configuration, after its parts are translated. */
    default void combine(Combination all) {}

    /**
     * The nodes that ask nothing of a system. A configured leaf that the translation does not read, and that is neither here nor {@linkplain
     * ConfigNode#notSent(String) explained}, is reported as not sent without a reason. {@link Translations#unaccounted} finds those.
     */
    default Omissions omissions() {
        return new Omissions();
    }

    /**
     * What the systems of a configuration report, as RFC 7951 JSON: nodes of state, in lists with their keys.
     *
     * @param reports what {@link SystemClient#report} answered last, by system
     */
    default ObjectNode state(ConfigNode configuration, Map<URI, JsonNode> reports) {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The same for one target. A translation whose state depends on the target overrides this one. */
    default ObjectNode state(TargetId target, ConfigNode configuration, Map<URI, JsonNode> reports) {
        return state(configuration, reports);
    }
}
