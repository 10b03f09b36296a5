package dev.trimtab.app.doctor;

import com.google.common.collect.ImmutableMap;
import com.sun.management.HotSpotDiagnosticMXBean;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.instruments.RecentLog;
import dev.trimtab.store.version.Versions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The archive for a bug report. Each part is chosen from what cannot hold a secret: names, codes and numbers. No message of a backend, and
 * no text of an error, is among them.
 */
public final class SupportBundle {
    private static final int LINES_MAX = 200_000;

    /** People also name targets and loops after IMSIs, ICCIDs and phone numbers. The decimals of a metric's value are no such name. */
    private static final Pattern SUBSCRIBER = Pattern.compile("(?<![0-9])(?<! [0-9]{1,7}\\.)[0-9]{10,}");

    private static final List<String> STATE_LEAVES = List.of(
            "connection", "sync", "cause", "intended-revision", "applied-revision", "last-contact", "unsaved-cause");

    private SupportBundle() {}

    /** Returns the bundle of a server whose services run. */
    static byte[] ofServer(ServerParts parts, List<Diagnosis.Result> findings) {
        return zip(
                parts.config(),
                parts.cluster().get(),
                parts.metrics().get(),
                ImmutableMap.of(
                        "versions.txt", Stream.concat(versions(parts.kernel().clock()), modelsAndAdapters(parts)),
                        "doctor.txt", findings.stream().map(one -> one.status() + " " + one.check()),
                        "targets.txt", targets(parts),
                        "controllers.txt", parts.supervisor().status().stream().map(SupportBundle::line)));
    }

    /** Returns the parts that a node of a cluster has without a leader. */
    public static byte[] ofNode(ServerConfig config, ClusterStatus cluster, byte[] metrics) {
        return zip(config, cluster, metrics, Map.of("versions.txt", versions(Clock.systemUTC())));
    }

    private static byte[] zip(
            ServerConfig config, ClusterStatus cluster, byte[] metrics, Map<String, Stream<String>> further) {
        var archive = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(archive)) {
            for (Map.Entry<String, Stream<String>> file : further.entrySet()) {
                add(zip, file.getKey(), file.getValue());
            }
            add(zip, "settings.txt", config.shown().stream());
            add(zip, "members.txt", cluster.nodes().stream().map(SupportBundle::line));
            add(zip, "log.txt", RecentLog.lines().stream());
            add(zip, "metrics.txt", new String(metrics, StandardCharsets.UTF_8).lines());
            addThreads(zip);
        } catch (IOException e) {
            throw new UncheckedIOException("the support bundle cannot be written", e);
        }
        return archive.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, Stream<String> lines) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        for (String line : (Iterable<String>) lines.limit(LINES_MAX)::iterator) {
            zip.write((SUBSCRIBER.matcher(line).replaceAll("(number)") + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static Stream<String> versions(InstantSource clock) {
        Versions own = Versions.with(List.of(), List.of());
        Runtime runtime = Runtime.getRuntime();
        return Stream.of(
                "trimtab " + own.server(),
                "data format " + own.dataFormat(),
                "java " + Runtime.version() + " " + System.getProperty("java.vendor"),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                runtime.availableProcessors() + " processors, " + (runtime.maxMemory() >> 20) + " MiB of heap",
                "written at " + clock.instant());
    }

    private static Stream<String> modelsAndAdapters(ServerParts parts) {
        Versions all = Versions.with(
                parts.kernel().models().all().stream().map(ServedModel::id).toList(), parts.adapters());
        return Stream.concat(
                all.models().stream().map(part -> "model " + part.name() + " " + part.version()),
                all.adapters().stream().map(part -> "adapter " + part.name() + " " + part.version()));
    }

    private static Stream<String> targets(ServerParts parts) {
        Targets targets = parts.kernel().targets();
        return targets.matching(Selector.parse("*")).stream().map(target -> {
            DataNode state = parts.targetStatus().apply(target);
            return target
                    + targets.settings(target).map(SupportBundle::kinds).orElse("")
                    + STATE_LEAVES.stream()
                            .filter(leaf -> state.at(leaf).exists())
                            .map(leaf -> " " + leaf + "=" + state.text(leaf))
                            .collect(Collectors.joining());
        });
    }

    private static String kinds(TargetSettings settings) {
        return " " + settings.model() + " "
                + settings.backends().values().stream()
                        .map(one -> one.adapter() != null
                                ? one.adapter().name()
                                : one.netconf() != null ? "netconf" : "gnmi")
                        .toList();
    }

    private static String line(ControllerStatus status) {
        return "%s count=%d failures=%d unhealthy=%d"
                .formatted(
                        status.name(),
                        status.count(),
                        status.failures(),
                        status.problems().size());
    }

    private static String line(ClusterStatus.Node node) {
        return "%s %s ready=%s term=%d transaction=%d release=%s warnings=%d"
                .formatted(
                        node.name(),
                        node.role(),
                        node.ready(),
                        node.term(),
                        node.transaction(),
                        node.release(),
                        node.warnings().size());
    }

    /** Only this dump has the virtual threads, and it can only be written to a file. */
    private static void addThreads(ZipOutputStream zip) throws IOException {
        Path folder = Files.createTempDirectory("trimtab-threads");
        Path file = folder.resolve("threads.txt");
        try {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.toAbsolutePath().toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            try (Stream<String> lines = Files.lines(file)) {
                add(zip, "threads.txt", lines);
            }
        } finally {
            Files.deleteIfExists(file);
            Files.delete(folder);
        }
    }
}
