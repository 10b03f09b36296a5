package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.workflow.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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

    /** Whether both write the same node of a target, or one a node above that of the other. */
    boolean overlaps(Order other) {
        Map<String, Collection<String>> theirs = other.targetsByPath();
        return targetsByPath().entrySet().stream()
                .anyMatch(own -> theirs.entrySet().stream()
                        .anyMatch(their -> !Collections.disjoint(own.getValue(), their.getValue())
                                && overlap(Path.parse(own.getKey()), Path.parse(their.getKey()))));
    }

    private Map<String, Collection<String>> targetsByPath() {
        SetMultimap<String, String> targets = HashMultimap.create();
        writes(places.keySet()).forEach(write -> targets.put(write.path(), write.target()));
        return targets.asMap();
    }

    /** A key that one path leaves out or has as a wildcard matches any value. */
    private static boolean overlap(Path one, Path other) {
        return Streams.zip(
                        one.elements().stream(),
                        other.elements().stream(),
                        (a, b) -> withoutModule(a).equals(withoutModule(b))
                                && Maps.difference(a.keys(), b.keys()).entriesDiffering().values().stream()
                                        .allMatch(key -> PathElement.ANY.equals(key.leftValue())
                                                || PathElement.ANY.equals(key.rightValue())))
                .allMatch(matches -> matches);
    }

    private static String withoutModule(PathElement element) {
        return element.name().substring(element.name().indexOf(':') + 1);
    }

    /** What is kept when the rollout has ended. */
    Order withoutValues() {
        return new Order(title, author, comment, policyName, policy, places, List.of(), template, null);
    }
}
