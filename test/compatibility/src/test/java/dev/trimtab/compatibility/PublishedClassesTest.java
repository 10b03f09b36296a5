package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.client.Trimtab;
import dev.trimtab.model.TargetId;
import dev.trimtab.pluginhost.PluginHost;
import dev.trimtab.testing.LastRelease;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What was written against the published classes of the last release still compiles and links, as japicmp judges it, unless the
 * changelog lists the class.
 */
@Tag("integration")
class PublishedClassesTest {
    @TempDir
    private Path folder;

    static Stream<Arguments> modules() {
        return Stream.of(
                Arguments.of("model-api", TargetId.class),
                Arguments.of("plugin-host", PluginHost.class),
                Arguments.of("adapter-kit", AdapterServer.class),
                Arguments.of("client", Trimtab.class));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("modules")
    void nothingIsBrokenUnlessTheChangelogListsIt(String module, Class<?> member) throws Exception {
        File released = releasedJar(module);
        LastRelease release = LastRelease.ofCheckout();
        var options = new JarArchiveComparatorOptions();
        options.getClassPathEntries().addAll(List.of(classPath().split(File.pathSeparator)));

        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released"), new JApiCmpArchive(jarOf(member), "present"));

        assertThat(classes).hasSizeGreaterThan(5);
        List<JApiClass> broken = classes.stream()
                .filter(one -> !one.isBinaryCompatible() || !one.isSourceCompatible())
                .filter(one -> !release.mayBreak(simpleName(one)))
                .toList();
        assertThat(broken).withFailMessage(() -> report(broken)).isEmpty();
    }

    /** Such as {@code Outer.Inner}. */
    private static String simpleName(JApiClass type) {
        String name = type.getFullyQualifiedName();
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }

    private File releasedJar(String module) throws IOException {
        try (var jars = Files.newDirectoryStream(Release.unpackLastApi(folder), "trimtab-" + module + "-*.jar")) {
            return jars.iterator().next().toFile();
        }
    }

    private static String classPath() {
        return System.getProperty("java.class.path");
    }

    /** Maven gives a module as a jar, or as a folder when it does not package. */
    private File jarOf(Class<?> member) throws Exception {
        Path location = Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (!Files.isDirectory(location)) {
            return location.toFile();
        }
        Path jar = folder.resolve("present.jar");
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "-cf", jar.toString(), "-C", location.toString(), ".");
        return jar.toFile();
    }

    private static String report(List<JApiClass> broken) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(broken)).generate();
    }
}
