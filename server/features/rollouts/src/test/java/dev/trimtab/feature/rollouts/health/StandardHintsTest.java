package dev.trimtab.feature.rollouts.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.model.StandardHints;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The standard hints name lists, leaves and values that the published modules have. */
@Tag("corpora")
@Tag("thorough")
final class StandardHintsTest {
    private static final Path CORPORA = Path.of(System.getProperty("trimtab.corpora", "corpora"));
    private static final Pattern NEEDED = Pattern.compile("(?m)^\\s*(?:import|include)\\s+\"?([\\w-]+)\"?\\s*[{;]");

    @ParameterizedTest
    @CsvSource({
        "openconfig, openconfig-network-instance openconfig-ospf-types openconfig-interfaces openconfig-lacp openconfig-bfd openconfig-aft-summary, 15",
        "ietf, ietf-interfaces ietf-routing ietf-ospf ietf-isis ietf-bfd ietf-bfd-ip-sh ietf-bfd-ip-mh ietf-bfd-lag ietf-rib-extension, 10"
    })
    void hintsFitThePublishedModules(String corpus, String modules, int lists) throws IOException {
        assumeTrue(Files.isDirectory(CORPORA.resolve(corpus)), "the public modules are not there");
        LoadedModel model = load(CORPORA.resolve(corpus), List.of(modules.split(" ", -1)));

        Map<String, JsonNode> hints = StandardHints.of(model);

        assertThat(hints.keySet()).hasSize(lists);
        assertThat(StandardHints.subjects(model).keySet())
                .contains("ports", "routes", "OSPF neighbours", "IS-IS adjacencies", "BFD sessions");
        hints.forEach((list, hint) -> {
            Stream.concat(Stream.of(hint.path("count")), hint.path("health").valueStream())
                    .filter(rule -> rule.has("value")
                            && !(list.contains("interfaces-state")
                                    && rule.path("leaf").asText().equals("enabled")))
                    .forEach(rule -> {
                        var type = leaf(model, list, rule.path("leaf").asText()).type();
                        assertThat(type.canonical(type.parse(rule.path("value").asText())))
                                .isEqualTo(rule.path("value").asText());
                    });
            Stream.concat(
                            hint.path("transitions").propertyStream().map(Map.Entry::getKey),
                            Stream.of(
                                    hint.path("since").asText(),
                                    hint.at("/count/leaf").asText()))
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> assertThat(leaf(model, list, name).config())
                            .as(name)
                            .isFalse());
        });
    }

    private static SchemaNode leaf(LoadedModel model, String list, String name) {
        return model.root()
                .descendant(dev.trimtab.model.Path.parse(list + "/" + name))
                .orElseThrow(() -> new AssertionError(list + " has no " + name));
    }

    /** Loads the newest revisions of some modules, with those that they need. */
    private static LoadedModel load(Path corpus, List<String> modules) throws IOException {
        Map<String, Path> files = new HashMap<>();
        try (Stream<Path> all = Files.walk(corpus)) {
            all.sorted()
                    .forEach(file -> files.put(file.getFileName().toString().replaceFirst("(@.*)?\\.yang$", ""), file));
        }
        Map<String, YangSource> sources = new HashMap<>();
        for (var open = new ArrayDeque<>(modules); !open.isEmpty(); ) {
            String name = open.remove();
            Path file = files.get(name);
            if (file != null && !sources.containsKey(name)) {
                String text = Files.readString(file);
                sources.put(name, new YangSource(file.getFileName().toString(), text, true));
                NEEDED.matcher(text).results().forEach(needed -> open.add(needed.group(1)));
            }
        }
        return LoadedModel.load(
                new ModelDescription(new ModelId("public", "1.0.0"), "Public modules", List.copyOf(sources.values())));
    }
}
