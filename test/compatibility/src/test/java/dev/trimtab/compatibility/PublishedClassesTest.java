package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.client.Trimtab;
import dev.trimtab.model.TargetId;
import dev.trimtab.pluginhost.PluginHost;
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

/** What was written against the published classes of a release still compiles and links, as japicmp judges it. */
@Tag("integration")
class PublishedClassesTest {
    @TempDir
    private Path folder;

    static Stream<Arguments> modules() {
        return Stream.of(
                        since(Release.FORMAT_2, "model-api", TargetId.class),
                        since(Release.FORMAT_2, "plugin-host", PluginHost.class),
                        since(Release.FORMAT_2, "adapter-kit", AdapterServer.class),
                        since(Release.FORMAT_3, "client", Trimtab.class))
                .flatMap(List::stream);
    }

    private static List<Arguments> since(Release first, String module, Class<?> member) {
        return Stream.of(Release.values())
                .filter(release -> release.compareTo(first) >= 0)
                .map(release -> Arguments.of(module, release, member))
                .toList();
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("modules")
    void nothingIsRemovedOrChanged(String module, Release release, Class<?> member) throws Exception {
        File released = releasedJar(module, release);
        var options = new JarArchiveComparatorOptions();
        options.getClassPathEntries().addAll(List.of(classPath().split(File.pathSeparator)));

        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released"), new JApiCmpArchive(jarOf(member), "present"));

        assertThat(classes).hasSizeGreaterThan(5);
        List<JApiClass> broken = classes.stream()
                .filter(one -> !one.isBinaryCompatible() || !one.isSourceCompatible())
                .toList();
        assertThat(broken).withFailMessage(() -> report(broken)).isEmpty();
    }

    private File releasedJar(String module, Release release) throws IOException {
        try (var jars = Files.newDirectoryStream(release.unpackApi(folder), "trimtab-" + module + "-*.jar")) {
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
