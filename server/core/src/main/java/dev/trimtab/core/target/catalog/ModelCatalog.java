package dev.trimtab.core.target.catalog;

import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.PluginSettings;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.XPathExtension;
import dev.trimtab.model.YangSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Reads {@code /system/models} out of the tree of the target {@code system}. */
public final class ModelCatalog {
    public static final Path MODELS = Path.parse("/system/models/model");

    private final CatalogList list;

    public ModelCatalog(ServedModel system) {
        this.list = new CatalogList(system, MODELS);
    }

    public static Path entry(ModelId model) {
        return MODELS.parent().child(new PathElement("model", keys(model)));
    }

    private static Map<String, String> keys(ModelId model) {
        return Map.of("name", model.name(), "version", model.version());
    }

    private static ModelId model(Map<String, String> keys) {
        return new ModelId(Objects.requireNonNull(keys.get("name")), Objects.requireNonNull(keys.get("version")));
    }

    /**
     * The models whose entry a change of {@code /system} touched; all of them where it touched the list as a whole.
     *
     * @param known the models that had entries before the change
     * @param after the tree after it
     */
    public Set<ModelId> touched(List<Edit> edits, Set<ModelId> known, @Nullable NormalizedNode after) {
        Set<Map<String, String>> before =
                known.stream().map(ModelCatalog::keys).collect(Collectors.toUnmodifiableSet());
        Set<ModelId> models = new HashSet<>();
        list.touched(edits, before, after).forEach(keys -> models.add(model(keys)));
        return models;
    }

    /** How many models have an entry. */
    public int size(@Nullable NormalizedNode root) {
        return list.keys(root).size();
    }

    /** One model's entry, which satisfies the constraints of the system model; empty where it has none. */
    public Optional<ModelSettings> find(ModelId id, @Nullable NormalizedNode root) {
        return list.find(keys(id), root)
                .map(leaves -> new ModelSettings(
                        description(id, leaves),
                        plugin(leaves),
                        secrets(leaves),
                        waivers(leaves),
                        moves(leaves),
                        fills(leaves)));
    }

    private static Map<String, String> waivers(Map<Path, List<String>> leaves) {
        Map<String, String> reasons = new HashMap<>();
        leaves.forEach((path, values) -> {
            PathElement entry = path.elements().getFirst();
            if (entry.name().equals("waiver")
                    && path.elements().getLast().name().equals("reason")) {
                reasons.put(Objects.requireNonNull(entry.keys().get("rule")), values.getFirst());
            }
        });
        return Map.copyOf(reasons);
    }

    private static SecretPaths secrets(Map<Path, List<String>> leaves) {
        return new SecretPaths(
                leaf(leaves, Path.parse("/default-secrets"))
                                .map(Boolean::parseBoolean)
                                .orElse(true)
                        ? SecretPaths.Defaults.NAMES_AND_VALUES
                        : SecretPaths.Defaults.NOTHING,
                Vendors.secrets(vendor(leaves)),
                Set.copyOf(leaves.getOrDefault(Path.parse("/secret-path"), List.of())),
                Set.copyOf(leaves.getOrDefault(Path.parse("/public-path"), List.of())));
    }

    private static List<ModelSettings.Move> moves(Map<Path, List<String>> leaves) {
        List<ModelSettings.Move> moves = new ArrayList<>();
        leaves.forEach((path, values) -> {
            PathElement entry = path.elements().getFirst();
            if (entry.name().equals("move") && path.elements().getLast().name().equals("to")) {
                moves.add(new ModelSettings.Move(
                        Objects.requireNonNull(entry.keys().get("from-version")),
                        Objects.requireNonNull(entry.keys().get("from")),
                        values.getFirst()));
            }
        });
        moves.sort(Comparator.comparing(ModelSettings.Move::fromVersion).thenComparing(ModelSettings.Move::from));
        return List.copyOf(moves);
    }

    private static List<ModelSettings.Fill> fills(Map<Path, List<String>> leaves) {
        List<ModelSettings.Fill> fills = new ArrayList<>();
        leaves.forEach((path, values) -> {
            PathElement entry = path.elements().getFirst();
            if (entry.name().equals("fill") && path.elements().getLast().name().equals("value")) {
                fills.add(new ModelSettings.Fill(
                        Objects.requireNonNull(entry.keys().get("from-version")),
                        Objects.requireNonNull(entry.keys().get("path")),
                        values.getFirst()));
            }
        });
        fills.sort(Comparator.comparing(ModelSettings.Fill::fromVersion).thenComparing(ModelSettings.Fill::path));
        return List.copyOf(fills);
    }

    private static ModelDescription description(ModelId id, Map<Path, List<String>> leaves) {
        List<YangSource> sources = new ArrayList<>();
        Map<String, Set<String>> features = new HashMap<>();
        leaves.forEach((path, values) -> {
            Path above = path.parent();
            switch (path.elements().getFirst().name() + "/"
                    + path.elements().getLast().name()) {
                case "source/file-name" -> sources.add(source(above, values.getFirst(), leaves));
                case "features/module" ->
                    features.put(values.getFirst(), Set.copyOf(leaves.getOrDefault(above.child("enabled"), List.of())));
                default -> {
                    // the others are read where they are needed
                }
            }
        });
        sources.sort(Comparator.comparing(YangSource::fileName));
        Set<XPathExtension> extensions = leaves.getOrDefault(Path.parse("/xpath-extension"), List.of()).stream()
                .map(XPathExtension::parse)
                .collect(Collectors.toUnmodifiableSet());
        return new ModelDescription(
                id,
                leaf(leaves, Path.parse("/title")).orElse(""),
                sources,
                features,
                extensions,
                Set.copyOf(leaves.getOrDefault(Path.parse("/preferred-module"), List.of())),
                leaves.getOrDefault(Path.parse("/quirk"), List.of()).stream()
                        .map(Quirk::parse)
                        .collect(Collectors.toUnmodifiableSet()),
                vendor(leaves));
    }

    private static String vendor(Map<Path, List<String>> leaves) {
        String reference = leaf(leaves, Path.parse("/vendor")).orElse("");
        try {
            var _ = Vendors.referredTo(reference);
            return reference;
        } catch (IllegalArgumentException e) {
            throw new Failure.Malformed(MODELS, "the model's vendor is wrong: " + e.getMessage()).asException();
        }
    }

    private static YangSource source(Path entry, String fileName, Map<Path, List<String>> leaves) {
        return new YangSource(
                fileName,
                leaf(leaves, entry.child("text")).orElseThrow(),
                leaf(leaves, entry.child("implemented"))
                        .map(Boolean::parseBoolean)
                        .orElse(false));
    }

    private static PluginSettings plugin(Map<Path, List<String>> leaves) {
        Optional<String> jar = leaf(leaves, Path.parse("/jar"));
        if (jar.isPresent()) {
            return new PluginSettings.Jar(jar.get());
        }
        Path process = Path.parse("/process");
        return leaf(leaves, process.child("address"))
                .<PluginSettings>map(address -> new PluginSettings.Host(
                        address,
                        Integer.parseInt(leaf(leaves, process.child("port")).orElseThrow()),
                        leaf(leaves, process.child("tls-name")).orElse(null)))
                .orElseGet(PluginSettings.None::new);
    }

    private static Optional<String> leaf(Map<Path, List<String>> leaves, Path path) {
        return Optional.ofNullable(leaves.get(path)).map(List::getFirst);
    }
}
