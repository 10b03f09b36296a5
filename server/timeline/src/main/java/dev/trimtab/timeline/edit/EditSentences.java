package dev.trimtab.timeline.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.secret.SecretForms;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words groups of edits, with the names that the hints of their models give. For one answer, by one thread. */
public final class EditSentences {
    private static final int VALUE_MAX = 40;
    /** The portal's {@code names.ts} has these and those of mobile networks. */
    private static final Pattern ABBREVIATION = Pattern.compile(
            "(acl|arp|bfd|bgp|dhcp|dns|dscp|evpn|id|ip|lacp|lldp|mac|mbr|mpls|mtu|nat|ntp|ospf|qci|sim|snmp|ssh|tcp|ttl|udp|url|vlan|vpn|vrf)(s?)");

    private final Targets targets;
    private final Function<LoadedModel, Map<String, ObjectNode>> source;
    private final Map<LoadedModel, Map<String, ObjectNode>> hints = new HashMap<>();

    /** The {@code source} gives the hints of a model by the paths of their nodes. */
    public EditSentences(Targets targets, Function<LoadedModel, Map<String, ObjectNode>> source) {
        this.targets = targets;
        this.source = source;
    }

    /** Such as "MTU 9000 → 9100 on 48 ports of 12 switches". */
    String of(EditGroup group) {
        return sentence(group, true, group.count(), group.targets(), group.before(), true);
    }

    /** Becomes a comment, which the readers of each target see. So it names no target, and only a change that all of them get. */
    String title(List<EditGroup> groups) {
        return title(groups, true);
    }

    /** Says in one line what some changes do, without their targets: "MTU 9000 → 9100 on 48 ports". Each change has edits, and is no migration. */
    public String line(List<ApiTargetChangeDto> changes) {
        return title(EditGroups.sorted(changes, this), false);
    }

    private String title(List<EditGroup> groups, boolean countsTargets) {
        EditGroup first = groups.getFirst();
        List<EditGroup> alike = groups.stream()
                .filter(one -> one.equals(first) || setsTheSame(one, first))
                .toList();
        Set<String> all = targetsOf(groups);
        int count = alike.stream().mapToInt(EditGroup::count).sum();
        int others = groups.stream().mapToInt(EditGroup::count).sum() - count;
        if (countsTargets && !targetsOf(alike).equals(all)) {
            return (count + others) + " changes on " + targets(all);
        }
        boolean isOnePlace = alike.stream().allMatch(one -> one.pattern().equals(first.pattern()));
        return sentence(
                        first,
                        isOnePlace,
                        count,
                        targetsOf(alike),
                        alike.size() == 1 ? first.before() : null,
                        countsTargets)
                + (others == 0 ? "" : ", and " + others + " more change" + (others == 1 ? "" : "s"));
    }

    private static boolean setsTheSame(EditGroup one, EditGroup other) {
        JsonNode value = one.node().equals(other.node()) ? one.after() : null;
        return value != null && value.isValueNode() && value.equals(other.after());
    }

    private static Set<String> targetsOf(List<EditGroup> groups) {
        return groups.stream()
                .flatMap(group -> group.targets().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private String sentence(
            EditGroup group,
            boolean isOnePlace,
            int count,
            Set<String> where,
            @Nullable JsonNode before,
            boolean countsTargets) {
        LoadedModel model = model(where.iterator().next());
        Path path = group.pattern();
        JsonNode after = group.after();
        boolean isOpen = Optional.ofNullable(model)
                .flatMap(one -> one.root().descendant(path))
                .filter(node -> !node.isInSecretList() && (!node.hasSecrets() || (!countsTargets && hasOpenKeys(node))))
                .filter(node -> Stream.of(before, after)
                        .noneMatch(value -> value != null && SecretForms.areIn(value.toString())))
                .filter(node -> !(node.hasContent() && node.children().isEmpty()))
                .isPresent();
        int depth = path.elements().size();
        int entry = depth;
        while (entry > 0 && path.elements().get(entry - 1).keys().isEmpty()) {
            entry--;
        }
        String on = countsTargets ? " on " + targets(where) : "";
        if (entry > 0) {
            var list = new Path(path.elements().subList(0, entry));
            String entries = isOpen && isOnePlace && !list.hasWildcard()
                    ? entry(model, list)
                    : count + " " + name(model, list, count != 1);
            String of = " on " + entries + (countsTargets ? " of " + targets(where) : "");
            Map<Path, JsonNode> leaves = new HashMap<>();
            if (entry == depth && isOpen && before == null && after != null && isPortOfDevice(list, where)) {
                addLeaves(list, after, list.elements().getLast().keys().keySet(), leaves);
            }
            if (leaves.size() == 1) {
                Path leaf = leaves.keySet().iterator().next();
                return difference(model, leaf, null, null, leaves.get(leaf)) + of;
            }
            if (entry == depth && (before == null) != (after == null) && isReference(model, list)) {
                var owner = new Path(path.elements().subList(0, depth - 1));
                String whose =
                        isOpen && isOnePlace && !list.hasWildcard() ? entry(model, owner) : name(model, owner, true);
                return (after == null ? "Remove " + entries + " from " : "Add " + entries + " to ") + whose + on;
            }
            if (entry == depth) {
                String verb = after != null
                        ? (before == null ? "Add " : "Change ")
                        : group.position().isEmpty() ? "Delete " : "Move ";
                return verb + entries + (isOpen ? Ascii.truncate(group.position(), VALUE_MAX, "...") : "") + on;
            }
            on = of;
        }
        if (!isOpen) {
            return (after == null ? "Delete " : "Change ") + name(model, path, false) + on;
        }
        JsonNode only = before == null ? after : after == null ? before : null;
        if (!countsTargets && only != null && only.isArray() && only.path(0).isObject()) {
            return (before == null ? "Add " : "Delete ") + entries(model, path, only) + on;
        }
        return difference(model, path, group.delta(), before, after) + on;
    }

    private String entry(@Nullable LoadedModel model, Path entry) {
        String keys = String.join(", ", entry.elements().getLast().keys().values());
        return name(model, entry, false) + " " + Ascii.truncate(keys, VALUE_MAX, "...");
    }

    /** Whether an entry inside another entry only refers to an object, which stays when the entry is deleted. */
    private static boolean isReference(@Nullable LoadedModel model, Path entry) {
        int depth = entry.elements().size();
        return depth > 1
                && !entry.elements().get(depth - 2).keys().isEmpty()
                && Optional.ofNullable(model)
                        .flatMap(one -> one.root().descendant(entry))
                        .filter(list -> list.child("config") == null) // OpenConfig's keys refer to that container
                        .map(SchemaNode::keyNodes)
                        .filter(keys ->
                                keys.size() == 1 && keys.getFirst().type().base() == LeafType.Base.LEAFREF)
                        .isPresent();
    }

    /** A device has its ports before Trimtab manages them, so the first value of a port does not add that port. */
    private boolean isPortOfDevice(Path list, Set<String> where) {
        return list.elements().getLast().name().matches("(.*:)?(interface|port)")
                && !targets.backends(new TargetId(where.iterator().next())).isEmpty();
    }

    private static void addLeaves(Path path, JsonNode value, Set<String> keys, Map<Path, JsonNode> leaves) {
        if (value.isObject()) {
            value.forEachEntry((name, member) ->
                    addLeaves(path.child(name.substring(name.indexOf(':') + 1)), member, keys, leaves));
        } else if (!keys.contains(path.elements().getLast().name())) {
            leaves.put(path, value);
        }
    }

    /** A line of the history names an entry with secret members too, because its edits are masked for its one reader. */
    private static boolean hasOpenKeys(SchemaNode list) {
        return !list.keys().isEmpty() && !list.hasSecretLists();
    }

    /** Words the entries of a list that comes or goes as a whole, such as "VLAN 30" or "3 VLANs". */
    private String entries(@Nullable LoadedModel model, Path list, JsonNode entries) {
        if (entries.size() > 1) {
            return entries.size() + " " + name(model, list, true);
        }
        List<String> keys = Optional.ofNullable(model)
                .flatMap(one -> one.root().descendant(list))
                .map(SchemaNode::keys)
                .orElse(List.of());
        return name(model, list, false) + " "
                + text(entries.path(0).properties().stream()
                        .filter(member -> keys.contains(
                                member.getKey().substring(member.getKey().indexOf(':') + 1)))
                        .map(Map.Entry::getValue)
                        .toList());
    }

    private String difference(
            @Nullable LoadedModel model,
            Path path,
            EditGroup.@Nullable Delta delta,
            @Nullable JsonNode before,
            @Nullable JsonNode after) {

        String name = name(model, path, false);
        if (delta != null) {
            String added = "Add " + text(delta.added()) + " to " + name;
            if (delta.removed().isEmpty()) {
                return added;
            }
            return delta.added().isEmpty()
                    ? "Remove " + text(delta.removed()) + " from " + name
                    : added + " and remove " + text(delta.removed());
        }
        if (after == null) {
            return "Delete " + name + (before != null && before.isValueNode() ? " " + text(List.of(before)) : "");
        }
        if (!after.isValueNode()) {
            return (before == null ? "Set " : "Change ") + name;
        }
        return before == null
                ? "Set " + name + " to " + text(List.of(after))
                : name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + " " + text(List.of(before))
                        + " → " + text(List.of(after));
    }

    private static String text(Collection<JsonNode> values) {
        return values.stream()
                .map(value -> value.asText().matches("\\S+") ? value.asText() : value.toString())
                .map(value -> Ascii.truncate(value, VALUE_MAX, "..."))
                .collect(Collectors.joining(", "));
    }

    private String targets(Set<String> names) {
        List<Optional<LoadedModel>> models = names.stream()
                .map(name -> Optional.ofNullable(model(name)))
                .distinct()
                .toList();
        return names.size() + " "
                + name(models.size() == 1 ? models.getFirst().orElse(null) : null, Path.ROOT, names.size() != 1);
    }

    /** Whether the order of a list matters; true if that is not known. */
    boolean isOrdered(String target, Path list) {
        return Optional.ofNullable(model(target))
                .flatMap(one -> one.root().descendant(list))
                .map(SchemaNode::orderedByUser)
                .orElse(true);
    }

    /** Returns a target's model, or null for a target that the change adds. */
    private @Nullable LoadedModel model(String target) {
        return targets.findLoaded(new TargetId(target)).map(TargetView::model).orElse(null);
    }

    /** Returns a node's name as it is written inside a sentence. */
    private String name(@Nullable LoadedModel model, Path path, boolean isPlural) {
        JsonNode hint = Optional.ofNullable(model)
                .flatMap(one -> one.root()
                        .descendant(path)
                        .<JsonNode>map(node -> hints.computeIfAbsent(one, source)
                                .get(node.path().toString())))
                .orElse(MissingNode.getInstance());
        String name = hint.path("title")
                .asText(
                        path.isRoot()
                                ? "target"
                                : words(path.elements().getLast().name()));
        String shown = isPlural ? hint.path("plural").asText(plural(name)) : name;
        return shown.matches("[A-Z][a-z].*")
                ? shown.substring(0, 1).toLowerCase(Locale.ROOT) + shown.substring(1)
                : shown;
    }

    private static String words(String name) {
        return Splitter.on('-')
                .splitToStream(name.substring(name.indexOf(':') + 1))
                .map(word -> {
                    Matcher known = ABBREVIATION.matcher(word);
                    return known.matches() ? known.group(1).toUpperCase(Locale.ROOT) + known.group(2) : word;
                })
                .collect(Collectors.joining(" "));
    }

    private static String plural(String name) {
        if (name.matches(".*[^aeiou]y")) {
            return name.substring(0, name.length() - 1) + "ies";
        }
        return name.matches(".*[^s]s") ? name : name + (name.matches(".*(s|x|ch|sh)") ? "es" : "s");
    }
}
