package dev.trimtab.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.trimtab.engine.tree.OptionalRestriction;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.yang.Corpus;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("corpora")
class CorporaTest {
    private static final Path CORPORA = Path.of(System.getProperty("trimtab.corpora", "corpora"));

    /** Modules of the corpus of which no model can be made, by what the load says of them; docs/reference/models.md says it to people. */
    private static final Map<String, List<String>> REFUSED = Map.ofEntries(
            Map.entry(
                    "'import ieee802-dot1q-types' is not there",
                    List.of(
                            "ietf-ac-glue",
                            "ietf-ac-ntw",
                            "ietf-detnet",
                            "ietf-l2-topology",
                            "ietf-l2-topology-state",
                            "ietf-l2vpn-ntw")),
            Map.entry("'import iana-icmpv4-types' is not there", List.of("ietf-acl-enh")),
            Map.entry("'import ieee802-dot1q-bridge' is not there", List.of("ietf-igmp-mld-snooping")),
            Map.entry(
                    "'import iana-tls-cipher-suite-algs' is not there",
                    List.of(
                            "ietf-pcep",
                            "ietf-pcep-stats",
                            "ietf-syslog",
                            "ietf-system-tacacs-plus",
                            "ietf-tls-client",
                            "ietf-tls-common",
                            "ietf-tls-server")),
            Map.entry(
                    "'import iana-ssh-encryption-algs' is not there",
                    List.of("ietf-ssh-client", "ietf-ssh-common", "ietf-ssh-server")),
            Map.entry("'revision date-revision' is not a date", List.of("ietf-template")));

    @Test
    void everyModuleOfAnRfcIsAModelOfItsOwnButForThoseThatAreKnown() {
        assumeThereAre("ietf");
        Corpus ietf = Corpus.of(CORPORA.resolve("ietf"));
        Map<String, String> expected = new TreeMap<>();
        REFUSED.forEach((reason, modules) -> modules.forEach(module -> expected.put(module, reason)));

        Map<String, String> refused = new TreeMap<>();
        for (String module : ietf.modules()) {
            refusal(module, ietf.model(module)).ifPresent(reason -> refused.put(module, reason));
        }

        assertThat(ietf.modules()).hasSizeGreaterThan(200);
        assertThat(refused)
                .containsOnlyKeys(expected.keySet())
                .allSatisfy((module, reason) -> assertThat(reason).contains(String.valueOf(expected.get(module))));
    }

    @Test
    void everyActionOfAnRfcHasRulesThatCompile() {
        assumeThereAre("ietf");
        Corpus ietf = Corpus.of(CORPORA.resolve("ietf"));
        Pattern statement = Pattern.compile("(?m)^\\s*(action|rpc) \\S+ \\{");
        List<String> faults = new ArrayList<>();
        int count = 0;

        for (String module : ietf.modules()) {
            List<YangSource> sources = ietf.model(module);
            if (REFUSED.values().stream().noneMatch(modules -> modules.contains(module))
                    && sources.stream()
                            .anyMatch(source -> source.fileName().startsWith(module + "@")
                                    && statement.matcher(source.text()).find())) {
                ServedModel served = ServedModel.of(
                        LoadedModel.load(new ModelDescription(new ModelId(module, "1.0.0"), module, sources)));
                served.warnings().stream()
                        .filter(warning -> warning.contains("cannot be called"))
                        .forEach(faults::add);
                count += compileActions(served, served.model().root(), faults);
            }
        }

        assertThat(faults).isEmpty();
        assertThat(count).isGreaterThan(50);
    }

    private static int compileActions(ServedModel served, SchemaNode node, List<String> faults) {
        for (SchemaAction action : node.actions()) {
            try {
                served.validator().parameters(action.input());
                served.validator().parameters(action.output());
            } catch (ModelLoadException e) {
                faults.add(String.valueOf(e.getMessage()));
            }
        }
        return node.actions().size()
                + node.children().stream()
                        .mapToInt(child -> compileActions(served, child, faults))
                        .sum();
    }

    private static Optional<String> refusal(String module, List<YangSource> sources) {
        try {
            ServedModel.of(LoadedModel.load(new ModelDescription(new ModelId(module, "1.0.0"), module, sources)));
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e.toString());
        }
    }

    @Test
    void allOfOpenConfigLoadsWithItsRulesAndEveryNodeIsFoundUnderItsPath() {
        assumeThereAre("openconfig");
        List<YangSource> sources = new ArrayList<>(sources(CORPORA.resolve("openconfig/release"), true));
        // Leafrefs of OpenConfig lead into ietf-interfaces; the others are there for their types.
        sources(CORPORA.resolve("openconfig/third_party"), false).stream()
                .map(source -> new YangSource(
                        source.fileName(), source.text(), source.fileName().equals("ietf-interfaces.yang")))
                .forEach(sources::add);

        LoadedModel model =
                LoadedModel.load(new ModelDescription(new ModelId("openconfig", "1.0.0"), "OpenConfig", sources));

        assertThatCode(() -> ServedModel.of(model)).doesNotThrowAnyException();
        assertThat(countFound(model, model.root())).isGreaterThan(10_000);
        assertSameMeaning(
                model,
                "/openconfig-interfaces:interfaces/interface/ethernet/config/mac-address",
                "00:00:5E:00:53:0A",
                "00:00:5e:00:53:0a");
        String neighbor = "/network-instances/network-instance/protocols/protocol/bgp/neighbors/neighbor";
        assertSameMeaning(model, neighbor + "/neighbor-address", "2001:DB8:0::2", "2001:db8::2");
        String sets = "/routing-policy/defined-sets";
        assertSameMeaning(
                model, sets + "/prefix-sets/prefix-set/prefixes/prefix/ip-prefix", "2001:DB8::1/32", "2001:db8::1/32");
        String members = sets + "/bgp-defined-sets/community-sets/community-set/config/community-member";
        assertSameMeaning(model, members, "openconfig-bgp-types:NO_EXPORT", "NO_EXPORT");
        assertSameMeaning(model, members, "4259840100", "65000:100");
        var trunk = dev.trimtab.model.Path.parse(
                "/openconfig-interfaces:interfaces/interface[name=a]/ethernet/switched-vlan/config/trunk-vlans");
        assertThat(OptionalRestriction.at(model, PathResolver.resolve(model, trunk)))
                .isPresent();
        var metadata = dev.trimtab.model.Path.parse("/@/openconfig-metadata:protobuf-metadata");
        assertThat(PathResolver.resolve(model, metadata).schema().type().base()).isEqualTo(LeafType.Base.BINARY);
    }

    private static void assertSameMeaning(LoadedModel model, String leaf, String one, String other) {
        LeafType type = PathResolver.schemaNode(model, dev.trimtab.model.Path.parse(leaf))
                .type();

        assertThat(type.meaning(type.parse(one))).isEqualTo(type.meaning(type.parse(other)));
        assertThat(type.normalize(type.parse(one))).isEqualTo(type.parse(one));
    }

    private static void assumeThereAre(String models) {
        Path folder = CORPORA.resolve(models);
        Assumptions.assumeTrue(Files.isDirectory(folder), () -> "there are no public models at " + folder);
    }

    private static int countFound(LoadedModel model, SchemaNode node) {
        int count = 1;
        for (SchemaNode child : node.children()) {
            assertThat(node.child(PathResolver.pathName(child))).isSameAs(child);
            count += countFound(model, child);
        }
        return count;
    }

    private static List<YangSource> sources(Path folder, boolean implemented) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".yang"))
                    .map(file -> source(file, implemented))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static YangSource source(Path file, boolean implemented) {
        try {
            return new YangSource(file.getFileName().toString(), Files.readString(file), implemented);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
