package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.Configurations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * @param waves null if the policy divides the members
 * @param undo null unless it takes another rollout back
 * @param watch null if its policy alone says what is compared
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
        @Nullable String condition,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Rollout.Wave> waves,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Undo undo,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Watch watch) {
    /** Who has asked for it, with the groups that they had then. With {@code mayOverwrite}, members get the change in spite of their drift. */
    record Author(
            String subject,
            Set<String> groups,
            String method,
            @Nullable ProviderAccount account,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mayOverwrite) {
        static Author of(Principal principal, Consent consent) {
            return new Author(
                    principal.subject(),
                    principal.groups(),
                    principal.method(),
                    principal.providerAccount(),
                    consent.allows(DestructiveEffect.Kind.OVERWRITE));
        }

        Principal principal() {
            return new Principal(subject, groups, method).with(account).as(Source.WORKFLOW);
        }
    }

    /**
     * @param path empty for a whole target
     * @param start null for a template, and when the rollout has ended
     * @param changed the nodes that the rollout changes there; null if only its operations tell
     */
    record Place(
            String target,
            String path,
            String health,
            @Nullable Start start,
            @Nullable List<String> changed) {
        private static final int CHANGED_MAX = 100;

        /** A whole target. Of many edits it keeps the nodes above them. */
        static Place of(TargetId target, TargetChange change) {
            List<Path> paths = change.edits().stream().map(Edit::path).toList();
            while (paths.size() > CHANGED_MAX) {
                paths = paths.stream()
                        .map(path -> path.isRoot() ? path : path.parent())
                        .distinct()
                        .toList();
            }
            return new Place(target.value(), "", "", null, Lists.transform(paths, Path::toString));
        }

        Place startingAt(@Nullable Start other) {
            return new Place(target, path, health, other, other == null ? null : changed);
        }
    }

    /** What a place had when the change was ordered: its target's revision, and a hash of the nodes that are written, without secrets. */
    record Start(long revision, int hash) {}

    /**
     * @param path below each place
     * @param value as JSON; null for a delete
     * @param targets empty for all
     */
    record Operation(
            String kind,
            String path,
            @Nullable String value,
            Set<String> targets,
            @Nullable String selector) {}

    record Template(String service, String text) {}

    /**
     * @param transactions one for each wave, the newest first
     * @param keepsNewer whether values that have changed since stay; if not, they refuse the wave
     */
    record Undo(String rollout, List<Long> transactions, boolean keepsNewer) {}

    /**
     * What a health check has to know of the request.
     *
     * @param verify its options, without {@code watch}; null if it has not asked for the check
     * @param isOneWave whether it was a request for a single transaction
     * @param mayLock whether its waves may have a rollback timer, which locks their targets
     * @param rendered the targets that only services write in it
     * @param others those that its selector {@code watch} has matched
     */
    record Watch(
            @Nullable ObjectNode verify,
            boolean isOneWave,
            boolean mayLock,
            Set<String> rendered,
            Set<String> others) {}

    Watch watchOrNone() {
        return watch == null ? new Watch(null, false, false, Set.of(), Set.of()) : watch;
    }

    Order watching(Watch other) {
        return new Order(
                title,
                author,
                comment,
                policyName,
                policy,
                places,
                operations,
                template,
                condition,
                waves,
                undo,
                other);
    }

    Order in(List<Rollout.Wave> fixed) {
        return new Order(
                title,
                author,
                comment,
                policyName,
                policy,
                places,
                operations,
                template,
                condition,
                fixed,
                undo,
                watch);
    }

    boolean mayOverwrite() {
        return author != null && author.mayOverwrite();
    }

    Rollout.Kind kind() {
        if (undo != null) {
            return Rollout.Kind.UNDO;
        }
        return template == null ? Rollout.Kind.CHANGE : Rollout.Kind.TEMPLATE;
    }

    /** Whether the order is of {@code rolling-change}, which gives absent devices the change too. */
    boolean isOfPlaces() {
        return author == null;
    }

    /** The operations for some members, in their order. */
    List<Effect.Write> writes(Collection<String> members) {
        List<Place> due = members.stream()
                .map(name -> Objects.requireNonNull(places.get(name)))
                .toList();
        List<Effect.Write> writes = new ArrayList<>();
        for (Operation operation : operations) {
            JsonNode value = operation.value() == null
                    ? null
                    : JsonNodeFactory.instance.rawValueNode(new RawValue(operation.value()));
            due.stream()
                    .filter(place ->
                            operation.targets().isEmpty() || operation.targets().contains(place.target()))
                    .forEach(place -> writes.add(new Effect.Write(
                            operation.kind(), place.target(), place.path() + operation.path(), value)));
        }
        return writes;
    }

    /** Returns this order with the {@link Start} of each place. */
    Order startingNow(Targets targets) {
        Map<String, Place> started = new LinkedHashMap<>();
        places.forEach((name, place) -> {
            TargetView target = targets.require(new TargetId(place.target()));
            started.put(
                    name,
                    place.startingAt(new Start(target.snapshot().revision().value(), hash(name, target))));
        });
        return new Order(
                title,
                author,
                comment,
                policyName,
                policy,
                started,
                operations,
                template,
                condition,
                waves,
                undo,
                watch);
    }

    /** Whether the nodes that are written at a member are no longer as they were at the start. */
    boolean hasOtherValues(String member, TargetView target) {
        Start start = Objects.requireNonNull(places.get(member)).start();
        return start != null
                && start.revision() != target.snapshot().revision().value()
                && start.hash() != hash(member, target);
    }

    private int hash(String member, TargetView target) {
        var masked = new VisibleTarget(target, Visibility.MASKED);
        return writes(List.of(member)).stream()
                .map(write -> Configurations.value(masked, Path.parse(write.path()), Content.CONFIG))
                .toList()
                .hashCode();
    }

    Stream<Path> changed(String member) {
        List<String> known = Objects.requireNonNull(places.get(member)).changed();
        return (known == null ? writes(List.of(member)).stream().map(Effect.Write::path) : known.stream())
                .map(Path::parse);
    }

    /** Whether a device's drift at a node stays although the list around it changes, as it does for added values and placed entries. */
    boolean keeps(String member, Path node) {
        List<Effect.Write> all = writes(List.of(member));
        return all.stream().map(Effect.Write::operation).anyMatch(Set.of("add", "remove", "move")::contains)
                && all.stream()
                        .filter(write -> overlap(Path.parse(write.path()), node))
                        .allMatch(write -> Set.of("add", "remove").contains(write.operation())
                                && Path.parse(write.path()).elements().size()
                                        == node.elements().size());
    }

    /** The members that the selector of one of their operations no longer matches. */
    Set<String> deselected(Targets targets) {
        Map<String, Set<String>> matching = new HashMap<>();
        Set<String> left = new HashSet<>();
        for (Operation operation : operations) {
            if (operation.selector() != null) {
                left.addAll(Sets.difference(
                        operation.targets().isEmpty() ? places.keySet() : operation.targets(),
                        matching.computeIfAbsent(
                                operation.selector(),
                                text -> targets.matching(Selector.parse(text)).stream()
                                        .map(TargetId::value)
                                        .collect(Collectors.toSet()))));
            }
        }
        return left;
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
    static boolean overlap(Path one, Path other) {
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
        return new Order(
                title,
                author,
                comment,
                policyName,
                policy,
                Maps.transformValues(places, place -> place.startingAt(null)),
                List.of(),
                template,
                null,
                null,
                undo,
                watch);
    }
}
