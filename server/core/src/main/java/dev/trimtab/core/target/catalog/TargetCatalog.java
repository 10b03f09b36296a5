package dev.trimtab.core.target.catalog;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.ConnectionSettings.Drift;
import dev.trimtab.core.target.NetconfSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Reads {@code /system/targets} out of the tree of the target {@code system}. */
public final class TargetCatalog {
    public static final Path TARGETS = Path.parse("/system/targets/target");

    public static final String HIDDEN_EFFECTS = "allow-hidden-effects";

    private static final Set<Path> MODEL = Set.of(Path.parse("/model"), Path.parse("/version"));

    /** The settings of each entry, by its identity. Each check of a transaction asks for the same ones. */
    private static final Cache<NormalizedNode, Optional<TargetSettings>> PARSED =
            CacheBuilder.newBuilder().weakKeys().build();

    private final CatalogList list;
    private final Instance entries;
    private final QName nameLeaf;
    private final NodeIdentifier quotaLeaf;

    public TargetCatalog(ServedModel system) {
        this.list = new CatalogList(system, TARGETS);
        this.entries = PathResolver.resolve(system.model(), TARGETS);
        this.nameLeaf = QName.create(entries.schema().qname(), "name");
        this.quotaLeaf = new NodeIdentifier(QName.create(entries.schema().qname(), "quota"));
    }

    public static Path entry(TargetId target) {
        return TARGETS.parent().child(new PathElement("target", keys(target)));
    }

    /** A target's quota in a configuration of {@code system}; empty where it has none. */
    public OptionalLong quotaBytes(TargetId target, @Nullable NormalizedNode root) {
        return entryNode(target, root)
                .flatMap(entry -> NormalizedNodes.getDirectChild(entry, quotaLeaf))
                .map(leaf -> OptionalLong.of(((Number) leaf.body()).longValue() << 20))
                .orElse(OptionalLong.empty());
    }

    /** The kinds of effects at hidden places that every change of a target may have. */
    public List<String> hiddenEffects(TargetId target, @Nullable NormalizedNode root) {
        return list.find(keys(target), root)
                .map(leaves -> all(leaves, "/" + HIDDEN_EFFECTS))
                .orElse(List.of());
    }

    private static Map<String, String> keys(TargetId target) {
        return Map.of("name", target.value());
    }

    /**
     * The targets whose entry a change of {@code /system} touched; all of them where it touched the list as a whole.
     *
     * @param known the targets before the change
     * @param after the tree after it
     */
    public Set<TargetId> touched(List<Edit> edits, Set<TargetId> known, @Nullable NormalizedNode after) {
        Set<Map<String, String>> before =
                known.stream().map(TargetCatalog::keys).collect(Collectors.toUnmodifiableSet());
        Set<TargetId> targets = new TreeSet<>();
        list.touched(edits, before, after)
                .forEach(keys -> targets.add(new TargetId(Objects.requireNonNull(keys.get("name")))));
        return targets;
    }

    /**
     * The targets whose entry an operation at {@code path} of {@code /system} can add, change or remove.
     *
     * @param known all targets; they are the answer where the path does not name one
     */
    public static Set<TargetId> named(Path path, Set<TargetId> known) {
        List<PathElement> elements = path.elements();
        List<PathElement> list = TARGETS.elements();
        for (int i = 0; i < Math.min(elements.size(), list.size()); i++) {
            String name = elements.get(i).name();
            if (elements.get(i).hasWildcard()) {
                return known;
            }
            if (!name.substring(name.indexOf(':') + 1).equals(list.get(i).name())) {
                return Set.of();
            }
        }
        String target = elements.size() < list.size()
                ? null
                : elements.get(list.size() - 1).keys().get("name");
        try {
            return target == null ? known : Sets.intersection(Set.of(new TargetId(target)), known);
        } catch (IllegalArgumentException _) {
            return Set.of(); // no target can have this name
        }
    }

    /** One target's settings; empty where it has no entry, or, in a draft, one that does not name its model yet. */
    public Optional<TargetSettings> find(TargetId target, @Nullable NormalizedNode root) {
        return entryNode(target, root)
                .flatMap(entry -> PARSED.asMap()
                        .computeIfAbsent(
                                entry,
                                _ -> list.find(keys(target), root)
                                        .filter(leaves -> leaves.keySet().containsAll(MODEL))
                                        .map(leaves -> settings(target, leaves))));
    }

    private Optional<NormalizedNode> entryNode(TargetId target, @Nullable NormalizedNode root) {
        return NormalizedNodes.findNode(
                root,
                entries.id()
                        .node(NodeIdentifierWithPredicates.of(entries.schema().qname(), nameLeaf, target.value()))
                        .getPathArguments());
    }

    private static TargetSettings settings(TargetId target, Map<Path, List<String>> leaves) {
        var model = new ModelId(leaf(leaves, "/model"), leaf(leaves, "/version"));
        var access = new AdapterAccess(
                all(leaves, "/adapter-access/host"),
                all(leaves, "/adapter-access/repository"),
                all(leaves, "/adapter-access/credentials"));
        Map<String, Map<Path, List<String>>> ofBackends = new HashMap<>();
        leaves.forEach((path, values) -> {
            PathElement first = path.elements().getFirst();
            if (first.name().equals("connection") || first.name().equals("backend")) {
                ofBackends
                        .computeIfAbsent(first.keys().getOrDefault("name", BackendId.DEFAULT), _ -> new HashMap<>())
                        .put(new Path(path.elements().subList(1, path.elements().size())), values);
            }
        });
        Map<String, ConnectionSettings> backends = new HashMap<>();
        ofBackends.forEach((name, own) -> backends.compute(name, (_, _) -> connection(own, model, access)));
        return new TargetSettings(target, model, backends);
    }

    /** Null for one that, in a draft, names neither an address nor an adapter yet. */
    private static @Nullable ConnectionSettings connection(
            Map<Path, List<String>> leaves, ModelId model, AdapterAccess access) {
        String adapter = optional(leaves, "/adapter");
        List<String> addresses = new ArrayList<>(all(leaves, "/address"));
        addresses.addAll(all(leaves, "/call-home"));
        if (adapter == null && addresses.isEmpty()) {
            return null;
        }
        Duration requestTimeout = seconds(leaves, "/request-timeout");
        var drift = new Drift(
                policy(leaves),
                seconds(leaves, "/drift-interval"),
                !"false".equals(optional(leaves, "/read-back")),
                patterns(leaves, "/strict-path"),
                patterns(leaves, "/hashed-path"),
                Drift.Events.valueOf(Objects.requireNonNullElse(optional(leaves, "/drift-events"), "report")
                        .replace('-', '_')
                        .toUpperCase(Locale.ROOT)),
                !"false".equals(optional(leaves, "/archive")),
                patterns(leaves, "/not-compared"));
        boolean deletes = leaf(leaves, "/on-removal").equals("delete");
        if (adapter != null) {
            return ConnectionSettings.of(
                    new ConnectionSettings.Embedded(adapter, model, options(leaves), access),
                    requestTimeout,
                    drift,
                    deletes);
        }
        addresses.addAll(all(leaves, "/other-address"));
        DeviceProfile profile = DeviceProfile.named(leaf(leaves, "/profile"))
                .with(name -> Optional.ofNullable(optional(leaves, "/" + name)));
        return new ConnectionSettings(
                addresses,
                Integer.parseInt(leaf(leaves, "/port")),
                new ConnectionSettings.Security(
                        Boolean.parseBoolean(leaf(leaves, "/tls")),
                        optional(leaves, "/tls-name"),
                        optional(leaves, "/credentials")),
                seconds(leaves, "/connect-timeout"),
                requestTimeout,
                Boolean.parseBoolean(leaf(leaves, "/exclusive")),
                drift,
                new ConnectionSettings.Messages(
                        profile.messageBytesMax(), Boolean.parseBoolean(leaf(leaves, "/send-in-parts"))),
                deletes,
                null,
                profile,
                "netconf".equals(optional(leaves, "/protocol"))
                        ? NetconfSettings.of(leaf(leaves, "/profile"), name -> netconfSetting(leaves, name))
                        : null,
                new ConnectionSettings.Telemetry(
                        !"false".equals(optional(leaves, "/telemetry")),
                        patterns(leaves, "/telemetry-path"),
                        optional(leaves, "/telemetry-interval") == null
                                ? Duration.ZERO
                                : seconds(leaves, "/telemetry-interval")),
                optional(leaves, "/proxy"));
    }

    /** The setting {@code confirmed-commit} is for both protocols. Its namesake in the container can only turn the timer off. */
    private static Optional<String> netconfSetting(Map<Path, List<String>> leaves, String name) {
        Optional<String> own = Optional.ofNullable(optional(leaves, "/netconf/" + name));
        return name.equals("confirmed-commit")
                ? Optional.ofNullable(optional(leaves, "/" + name)).or(() -> own.filter("false"::equals))
                : own;
    }

    /** Unless the settings say otherwise, drift is overwritten only where nobody else is expected to edit. */
    private static Drift.Policy policy(Map<Path, List<String>> leaves) {
        if ("true".equals(optional(leaves, "/observe-only"))) {
            return Drift.Policy.OBSERVE;
        }
        String chosen = optional(leaves, "/drift");
        if (chosen != null) {
            return Drift.Policy.valueOf(chosen.toUpperCase(Locale.ROOT));
        }
        boolean isShared = optional(leaves, "/adapter") == null && !"true".equals(optional(leaves, "/exclusive"));
        return isShared ? Drift.Policy.REPORT : Drift.Policy.CORRECT;
    }

    /** A text that is no path fails the transaction that writes it. */
    private static List<RulePattern> patterns(Map<Path, List<String>> leaves, String list) {
        return all(leaves, list).stream()
                .map(text -> {
                    try {
                        return RulePattern.parse(text);
                    } catch (IllegalArgumentException e) {
                        throw new Failure.Malformed(
                                        TARGETS, list.substring(1) + " '" + text + "' is no path: " + e.getMessage())
                                .asException();
                    }
                })
                .toList();
    }

    private static Map<String, String> options(Map<Path, List<String>> leaves) {
        Map<String, String> options = new HashMap<>();
        leaves.forEach((path, values) -> {
            PathElement first = path.elements().getFirst();
            if (first.name().equals("option")
                    && path.elements().getLast().name().equals("value")) {
                options.put(Objects.requireNonNull(first.keys().get("name")), values.getFirst());
            }
        });
        return options;
    }

    private static Duration seconds(Map<Path, List<String>> leaves, String path) {
        return Duration.ofSeconds(Long.parseLong(leaf(leaves, path)));
    }

    private static List<String> all(Map<Path, List<String>> leaves, String path) {
        return leaves.getOrDefault(Path.parse(path), List.of());
    }

    private static @Nullable String optional(Map<Path, List<String>> leaves, String path) {
        return leaves.containsKey(Path.parse(path)) ? leaf(leaves, path) : null;
    }

    private static String leaf(Map<Path, List<String>> leaves, String path) {
        return Objects.requireNonNull(leaves.get(Path.parse(path)), path).getFirst();
    }
}
