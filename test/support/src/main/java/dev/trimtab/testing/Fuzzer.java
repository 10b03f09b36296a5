package dev.trimtab.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs Jazzer in a JVM with a heap of 256 MB, for a counted number of inputs. {@code -Dtrimtab.seed} chooses other inputs. The module needs
 * Jazzer as a test dependency.
 *
 * @param target has {@code public static void fuzzerTestOneInput(byte[])}, which catches the refusals that it expects
 * @param guides globs of the classes whose coverage guides the search, with colons between them
 */
public record Fuzzer(Class<?> target, String guides, int runs) {
    /** They look for injections, which a reader cannot have, and take seconds to install. */
    private static final String SANITIZERS = """
            BigDecimal ClojureLangHooks Deserialization ExpressionLanguageInjection FilePathTraversal LdapInjection
            NamingContextLookup OsCommandInjection ReflectiveCall RegexInjection RegexRoadblocks ScriptEngineInjection
            ServerSideRequestForgery SqlInjection TemplateInjection UnsafeSanitizer XPathInjection XmlParserSsrfGuidance""";

    public void run(String... samples) throws IOException, InterruptedException {
        run(Stream.of(samples).map(sample -> sample.getBytes(UTF_8)).toList());
    }

    /** Fails if an input makes the target throw, hang or run out of memory. That input stays in {@code target/fuzz}. */
    public void run(List<byte[]> samples) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(
                Files.createDirectories(Path.of("target/fuzz").toAbsolutePath()), target.getSimpleName());
        var names = new StringBuilder();
        for (int i = 0; i < samples.size(); i++) {
            Files.write(folder.resolve("sample-" + i), samples.get(i));
            names.append(i == 0 ? "" : ",").append("sample-").append(i);
        }
        Path log = folder.resolve("log");
        Process jazzer = new ProcessBuilder(command(names.toString()))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int status = jazzer.waitFor();
            String said = Files.readString(log, ISO_8859_1);
            if (status != 0 || !said.contains("Done " + runs + " runs")) {
                int finding = said.indexOf("== Java Exception");
                throw new AssertionError("Jazzer ended with " + status + "; the input and the log are in " + folder
                        + "\n" + said.substring(finding < 0 ? Math.max(0, said.length() - 3000) : finding));
            }
        } finally {
            jazzer.destroyForcibly();
        }
    }

    private List<String> command(String samples) {
        String classPath = System.getProperty("java.class.path");
        String own = Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> entry.contains("jazzer") || entry.matches(".*test.support.*"))
                .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=" + (Scale.isThorough() ? 4 : 1),
                "-XX:+EnableDynamicAgentLoading",
                "--enable-native-access=ALL-UNNAMED",
                "-Djdk.attach.allowAttachSelf=true",
                "--limit-modules=java.instrument,java.sql,jdk.attach,jdk.management,jdk.unsupported",
                "--class-path=" + own,
                "-Dtrimtab.fuzz.path=" + classPath,
                "-Dtrimtab.fuzz.target=" + target.getName(),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + FuzzTarget.class.getName(),
                "--disabled_hooks="
                        + SANITIZERS
                                .replaceAll("\\w+", "com.code_intelligence.jazzer.sanitizers.$0")
                                .replaceAll("\\s+", ":"),
                "--instrumentation_includes=" + guides,
                "--custom_hook_includes=" + guides,
                "-seed=" + Integer.getInteger("trimtab.seed", 1),
                "-seed_inputs=" + samples,
                "-runs=" + runs,
                "-max_len=8192",
                "-len_control=0",
                "-timeout=120");
    }
}
