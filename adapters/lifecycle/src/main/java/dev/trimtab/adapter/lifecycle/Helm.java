package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kubernetes.KubeConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Helm 3 or 4 for all clusters of a target. A chart is fetched once, so that a wave does not overload its registry. Thread-safe. */
final class Helm {
    /** How long the hooks of a chart may run. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration PULL_TIMEOUT = Duration.ofMinutes(2);
    /** How long all clusters are given the error of one pull. */
    private static final Duration PULL_PAUSE = Duration.ofSeconds(5);

    private final Shared shared;
    private final Semaphore processes;
    private final Map<String, Pull> pulls = new ConcurrentHashMap<>();
    private volatile @Nullable String version;

    /** The fetching of one version of a chart. */
    private static final class Pull {
        private @Nullable BackendException failure;
        private Instant retryAt = Instant.MIN;
    }

    Helm(Shared shared) {
        this.shared = shared;
        this.processes = new Semaphore(shared.settings().helmProcesses(), true);
        HelmProcess.deleteLeftovers(shared.cacheFolder().resolve("helm"));
    }

    /** Installs or upgrades a release; does not wait for its workloads. */
    void upgrade(KubeConnection cluster, ReleaseSpec release, Map<String, String> labels) throws BackendException {
        List<String> arguments = new ArrayList<>(List.of(
                "upgrade",
                release.name(),
                chart(release).toString(),
                "--install",
                "--create-namespace",
                "--reset-values",
                "--values=-",
                "--history-max=10"));
        labels.forEach((key, value) -> arguments.add("--labels=" + key + "=" + value));
        if (!version().startsWith("v3")) {
            arguments.add(
                    "--force-conflicts"); // Helm 4 applies on the server, where others may have taken over a field
        }
        run(cluster, release.namespace(), arguments, release.values().all().toString(), shared.fence());
    }

    /** @param fence is asked when it is Helm's turn, which can be minutes later */
    void uninstall(KubeConnection cluster, String id, Fence fence) throws BackendException {
        run(
                cluster,
                ReleaseSpec.namespace(id),
                List.of("uninstall", ReleaseSpec.name(id), "--ignore-not-found"),
                "",
                fence);
    }

    private void run(KubeConnection cluster, String namespace, List<String> command, String input, Fence fence)
            throws BackendException {
        processes.acquireUninterruptibly();
        try (HelmProcess helm = process()) {
            List<String> arguments = new ArrayList<>(command);
            arguments.add("--namespace=" + namespace);
            arguments.add("--timeout=" + TIMEOUT.toSeconds() + "s");
            arguments.add("--kubeconfig=" + helm.write("kubeconfig", cluster.toKubeconfig()));
            fence.check();
            helm.run(arguments, input, TIMEOUT.multipliedBy(2));
        } finally {
            processes.release();
        }
    }

    private String version() throws BackendException {
        String known = version;
        if (known == null) {
            try (HelmProcess helm = process()) {
                known = helm.run(List.of("version", "--short"), "", PULL_TIMEOUT)
                        .strip();
            }
            version = known;
        }
        return known;
    }

    private Path chart(ReleaseSpec release) throws BackendException {
        ChartRef chart = release.chart();
        chart.requireAllowed(shared.access());
        String key = Owner.digest(chart + " " + release.version());
        Path file = shared.cacheFolder().resolve("charts").resolve(key + ".tgz").toAbsolutePath();
        Pull pull = pulls.computeIfAbsent(key, _ -> new Pull());
        synchronized (pull) {
            if (pull.failure != null && Instant.now().isBefore(pull.retryAt)) {
                throw pull.failure;
            }
            try {
                if (!Files.exists(file)) {
                    pull(chart, release.version(), file);
                }
                return file;
            } catch (BackendException e) {
                pull.failure = e;
                pull.retryAt = Instant.now().plus(PULL_PAUSE);
                throw e;
            }
        }
    }

    private void pull(ChartRef chart, String chartVersion, Path file) throws BackendException {
        try (HelmProcess helm = process()) {
            var login = ChartLogin.of(chart, shared.access());
            String caFile = login.authorities().isEmpty()
                    ? ""
                    : helm.write("ca.crt", login.authorities()).toString();
            Path folder = Files.createDirectories(helm.folder().resolve("pulled"));
            List<String> arguments =
                    new ArrayList<>(List.of("pull", "--version=" + chartVersion, "--destination=" + folder));
            if (chart.isOci()) {
                helm.write(HelmProcess.REGISTRY_CONFIG, login.registryConfig());
                arguments.addAll(List.of(chart.ociUrl(), "--plain-http=" + chart.isPlainHttp(), "--ca-file=" + caFile));
            } else {
                helm.write(HelmProcess.REPOSITORY_CONFIG, login.repositoryConfig(caFile));
                helm.run(List.of("repo", "update"), "", PULL_TIMEOUT);
                arguments.add(ChartLogin.REPOSITORY + "/" + chart.name());
            }
            helm.run(arguments, "", PULL_TIMEOUT);
            Files.createDirectories(file.getParent());
            try (Stream<Path> pulled = Files.list(folder)) {
                Files.move(
                        pulled.findFirst().orElseThrow(() -> new IOException("Helm wrote no file")),
                        file,
                        StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new BackendUnavailableException(
                    "the chart '" + chart.name() + "' cannot be cached: " + e.getMessage());
        }
    }

    private HelmProcess process() throws BackendUnavailableException {
        return new HelmProcess(shared.settings().helm(), shared.cacheFolder().resolve("helm"));
    }
}
