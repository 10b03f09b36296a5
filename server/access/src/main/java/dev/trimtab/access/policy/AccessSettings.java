package dev.trimtab.access.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.access.policy.AccessRules.Binding;
import dev.trimtab.access.policy.AccessRules.Permission;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads roles, bindings, loops and the labels of targets out of the server's own configuration, again when that has changed. Thread-safe. */
final class AccessSettings {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(false, false, Content.CONFIG, 0);
    private static final Path ROLES = Path.parse("/system/roles");
    private static final Path BINDINGS = Path.parse("/system/bindings");
    private static final Path LOOPS = Path.parse("/system/loops");
    private static final Path LABELS = Path.parse("/system/targets/target[name=*]/label[name=*]/value");

    private final Targets targets;
    private volatile Read last = new Read(null, AccessRules.NONE);

    private record Read(@Nullable TargetSnapshot from, AccessRules rules) {}

    AccessSettings(Targets targets) {
        this.targets = targets;
    }

    /** What is configured now: the same object as before while it is the same. */
    @SuppressWarnings("ReferenceEquality") // each commit makes a snapshot of its own
    AccessRules present() {
        Read known = last;
        @Nullable TargetView system = targets.find(TargetId.SYSTEM).orElse(null);
        if (system == null || system.snapshot() == known.from()) {
            return known.rules();
        }
        return read(system);
    }

    /** One after the other: else two threads could take the older of two configurations for the newer one. */
    private synchronized AccessRules read(TargetView seen) {
        TargetView system = targets.find(TargetId.SYSTEM).orElse(seen);
        AccessRules rules = rules(new VisibleTarget(system, Visibility.ALL));
        AccessRules same = rules.equals(last.rules()) ? last.rules() : rules;
        last = new Read(system.snapshot(), same);
        return same;
    }

    private static AccessRules rules(VisibleTarget system) {
        JsonNode roles = json(system, ROLES).path("role");
        JsonNode bindings = json(system, BINDINGS).path("binding");
        Map<String, List<String>> loops = new HashMap<>();
        json(system, LOOPS)
                .path("loop")
                .forEach(loop -> loops.put(loop.path("name").asText(), texts(loop, "target")));
        if (roles.isEmpty() && bindings.isEmpty() && loops.isEmpty()) {
            return AccessRules.NONE;
        }
        boolean usesLabels = roles.findValue("label") != null || bindings.findValue("label") != null;
        Map<String, Set<String>> labelled = usesLabels ? labelled(system) : Map.of();
        Map<String, List<Permission>> permissions = new HashMap<>();
        for (JsonNode role : roles) {
            List<Permission> all = new ArrayList<>();
            role.path("permission").forEach(permission -> all.add(permission(permission, labelled)));
            permissions.put(role.path("name").asText(), all);
        }
        Map<Binding, List<String>> users = new LinkedHashMap<>();
        Map<Binding, List<String>> groups = new LinkedHashMap<>();
        for (JsonNode one : bindings) {
            var binding =
                    new Binding(one.path("name").asText(), one.path("role").asText(), targets(one, labelled));
            users.put(binding, texts(one, "user"));
            groups.put(binding, texts(one, "group"));
        }
        return new AccessRules(permissions, AccessRules.by(users), AccessRules.by(groups), loops);
    }

    private static Permission permission(JsonNode permission, Map<String, Set<String>> labelled) {
        return new Permission(
                texts(permission, "action"),
                texts(permission, "allow"),
                texts(permission, "deny"),
                targets(permission, labelled));
    }

    /** The targets that are named, and those that have one of the labels; empty for all targets. */
    private static Optional<Set<String>> targets(JsonNode selector, Map<String, Set<String>> labelled) {
        if (selector.has("all-targets")) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>(texts(selector, "target"));
        texts(selector, "label").forEach(label -> names.addAll(labelled.getOrDefault(label, Set.of())));
        return Optional.of(names);
    }

    /** The names of the targets with each label, which is written {@code name=value}. */
    private static Map<String, Set<String>> labelled(VisibleTarget system) {
        Map<String, Set<String>> labelled = new HashMap<>();
        for (Match match : system.find(LABELS, Content.CONFIG, false)) {
            List<PathElement> elements = match.instance().path().elements();
            String target = elements.get(2).keys().get("name");
            String label = elements.get(3).keys().get("name");
            labelled.computeIfAbsent(label + "=" + match.node().body(), _ -> new HashSet<>())
                    .add(target);
        }
        return labelled;
    }

    private static List<String> texts(JsonNode object, String member) {
        List<String> texts = new ArrayList<>();
        object.path(member).forEach(text -> texts.add(text.asText()));
        return texts;
    }

    private static JsonNode json(VisibleTarget system, Path path) {
        List<Match> found = system.find(path, Content.CONFIG, false);
        if (found.isEmpty()) {
            return JSON.createObjectNode();
        }
        try {
            return JSON.readTree(system.json(found.getFirst(), CONFIGURED));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
