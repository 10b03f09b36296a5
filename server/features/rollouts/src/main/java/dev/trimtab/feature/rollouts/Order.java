package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.workflow.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What somebody wants on many targets. It may have secrets, so it is stored beside the instance and never shown.
 *
 * @param author null if the workflow acts with its own groups
 * @param policyName of an entry of {@code /system/rollouts/policy}; empty for none
 * @param policy as it was at the start; null for the defaults
 * @param places the members, by their names
 * @param operations of a change
 * @param template null for a change
 * @param condition in jq, that must hold at each place's {@code health}; null for none
 */
record Order(
        String title,
        @Nullable Author author,
        String comment,
        String policyName,
        @Nullable JsonNode policy,
        Map<String, Place> places,
        List<Operation> operations,
        @Nullable Template template,
        @Nullable String condition) {
    /** Who has asked for it, with the groups that they had then. */
    record Author(String subject, Set<String> groups, String method) {
        static Author of(Principal principal) {
            return new Author(principal.subject(), principal.groups(), principal.method());
        }

        Principal principal() {
            return new Principal(subject, groups, method).as(Source.WORKFLOW);
        }
    }

    /** @param path empty for a whole target */
    record Place(String target, String path, String health) {}

    /**
     * @param path below each place
     * @param value as JSON; null for a delete
     * @param targets empty for all
     */
    record Operation(String kind, String path, @Nullable String value, Set<String> targets) {}

    record Template(String service, String text) {}

    Rollout.Kind kind() {
        return template == null ? Rollout.Kind.CHANGE : Rollout.Kind.TEMPLATE;
    }

    /** Whether it is of {@code rolling-change}, which gives absent devices the change too. */
    boolean isOfPlaces() {
        return author == null;
    }

    /** The operations for some members, in their order. */
    List<Effect.Write> writes(Collection<String> members) {
        ListMultimap<String, Place> byTarget = LinkedListMultimap.create();
        members.stream()
                .map(name -> Objects.requireNonNull(places.get(name)))
                .forEach(place -> byTarget.put(place.target(), place));
        List<Effect.Write> writes = new ArrayList<>();
        for (Operation operation : operations) {
            JsonNode value = operation.value() == null
                    ? null
                    : JsonNodeFactory.instance.rawValueNode(new RawValue(operation.value()));
            (operation.targets().isEmpty()
                            ? byTarget.values().stream()
                            : operation.targets().stream().sorted().flatMap(target -> byTarget.get(target).stream()))
                    .forEach(place -> writes.add(new Effect.Write(
                            operation.kind(), place.target(), place.path() + operation.path(), value)));
        }
        return writes;
    }

    /** What is kept when the rollout has ended. */
    Order withoutValues() {
        return new Order(title, author, comment, policyName, policy, places, List.of(), template, null);
    }
}
