package dev.trimtab.core.catalog;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.ConnectionSettings.Drift;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Reads {@code /system/targets} out of the tree of the target {@code system}. */
public final class TargetCatalog {
    public static final Path TARGETS = Path.parse("/system/targets/target");

    private static final Set<Path> MODEL = Set.of(Path.parse("/model"), Path.parse("/version"));

    private final CatalogList list;

    public TargetCatalog(ServedModel system) {
        this.list = new CatalogList(system, TARGETS);
    }

    public static Path entry(TargetId target) {
        return TARGETS.parent().child(new PathElement("target", keys(target)));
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
        return target == null
                ? known
                : known.stream().filter(one -> one.value().equals(target)).collect(Collectors.toUnmodifiableSet());
    }

    /** One target's settings; empty where it has no entry, or, in a draft, one that does not name its model yet. */
    public Optional<TargetSettings> find(TargetId target, @Nullable NormalizedNode root) {
        return list.find(keys(target), root)
                .filter(leaves -> leaves.keySet().containsAll(MODEL))
                .map(leaves -> new TargetSettings(
                        target, new ModelId(leaf(leaves, "/model"), leaf(leaves, "/version")), connection(leaves)));
    }

    private static @Nullable ConnectionSettings connection(Map<Path, List<String>> leaves) {
        if (!leaves.containsKey(Path.parse("/connection/address"))) {
            return null;
        }
        List<String> addresses = new ArrayList<>(List.of(leaf(leaves, "/connection/address")));
        addresses.addAll(leaves.getOrDefault(Path.parse("/connection/other-address"), List.of()));
        return new ConnectionSettings(
                addresses,
                Integer.parseInt(leaf(leaves, "/connection/port")),
                new ConnectionSettings.Security(
                        Boolean.parseBoolean(leaf(leaves, "/connection/tls")),
                        optional(leaves, "/connection/tls-name"),
                        optional(leaves, "/connection/credentials")),
                Duration.ofSeconds(Long.parseLong(leaf(leaves, "/connection/connect-timeout"))),
                Duration.ofSeconds(Long.parseLong(leaf(leaves, "/connection/request-timeout"))),
                Boolean.parseBoolean(leaf(leaves, "/connection/exclusive")),
                new Drift(
                        Drift.Policy.valueOf(leaf(leaves, "/connection/drift").toUpperCase(Locale.ROOT)),
                        Duration.ofSeconds(Long.parseLong(leaf(leaves, "/connection/drift-interval")))),
                messages(leaves),
                leaf(leaves, "/connection/on-removal").equals("delete"));
    }

    private static ConnectionSettings.Messages messages(Map<Path, List<String>> leaves) {
        String bytesMax = optional(leaves, "/connection/message-bytes-max");
        return bytesMax == null
                ? ConnectionSettings.Messages.UNBOUNDED
                : new ConnectionSettings.Messages(
                        Long.parseLong(bytesMax), Boolean.parseBoolean(leaf(leaves, "/connection/send-in-parts")));
    }

    private static @Nullable String optional(Map<Path, List<String>> leaves, String path) {
        return leaves.containsKey(Path.parse(path)) ? leaf(leaves, path) : null;
    }

    private static String leaf(Map<Path, List<String>> leaves, String path) {
        return Objects.requireNonNull(leaves.get(Path.parse(path)), path).getFirst();
    }
}
