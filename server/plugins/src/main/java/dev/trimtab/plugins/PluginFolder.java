package dev.trimtab.plugins;

import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.feed.ModelReport;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.southbound.adapter.Adapters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the plugin folder: jars, zips and folders of YANG, and the loose files of one model.
 *
 * <p>An event only says that there is something to look at; what is there is found by looking at all of it. A file that changes while
 * it is read is left for the event that its next change brings. Its own thread alone changes anything.
 */
public final class PluginFolder implements Controller {
    private static final Logger log = LoggerFactory.getLogger(PluginFolder.class);
    private static final long LOCK_POLL_SECONDS = 5;
    private static final WatchEvent.Kind<?>[] KINDS = {
        StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY, StandardWatchEventKinds.ENTRY_DELETE
    };

    private final Path folder;
    private final FolderModels models;
    private final ModelReport report;
    private final WatchService watch;
    private final Map<String, Stamp> seen = new HashMap<>();

    /** Whether a file could not add its model because a pending commit locks the target {@code system}. */
    private boolean waitsForLock;

    private PluginFolder(Path folder, FolderModels models, ModelReport report, WatchService watch) {
        this.folder = folder;
        this.models = models;
        this.report = report;
        this.watch = watch;
    }

    /** What it works with. */
    public record Services(
            Models models,
            ModelPlugins plugins,
            Adapters adapters,
            TransactionService transactions,
            ModelReport report) {}

    /**
     * Opens the folder, which is made where there is none.
     *
     * @param data folder for copies of the jars that run
     * @throws IOException when a folder cannot be made or watched
     */
    public static PluginFolder open(PluginConfig config, Path data, Services services) throws IOException {
        Path folder = config.folder();
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new IOException(
                    "the plugin folder " + folder.toAbsolutePath() + " cannot be made; name another one with the"
                            + " setting plugins: " + e,
                    e);
        }
        var models = new FolderModels(services, config.bounds().client(), emptied(data.resolve("plugins-running")));
        return new PluginFolder(
                folder, models, services.report(), folder.getFileSystem().newWatchService());
    }

    /** What a server that was killed left behind is of no use. */
    private static Path emptied(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        return folder;
    }

    @Override
    public String name() {
        return "plugin-folder";
    }

    @Override
    public boolean isLeaderOnly() {
        return false;
    }

    /** Plugins' code runs on it. */
    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    /** Loads what is in the folder, so that its models are served from the first request on. */
    @Override
    public void start() {
        try {
            look();
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    @Override
    public void run(Context context) throws InterruptedException {
        while (!context.isStopping()) {
            look();
            context.succeeded();
            WatchKey key = waitsForLock ? watch.poll(LOCK_POLL_SECONDS, TimeUnit.SECONDS) : watch.take();
            if (key != null) {
                key.pollEvents(); // also where events were lost: all of it is looked at
                key.reset();
            }
        }
    }

    private void look() {
        waitsForLock = false;
        Set<String> present = new HashSet<>();
        try {
            folder.register(watch, KINDS); // each time, since the folder may have been replaced
            try (var files = Files.list(folder)) {
                files.sorted().filter(PluginFolder::concerns).forEach(file -> {
                    present.add(String.valueOf(file.getFileName()));
                    look(file);
                });
            }
        } catch (IOException e) {
            throw new Failure.FailedPrecondition("the plugin folder cannot be read: " + e).asException();
        }
        for (String name : Set.copyOf(seen.keySet())) {
            if (!present.contains(name)) {
                seen.remove(name);
                report.accept(name);
                models.drop(name);
                log.atInfo().addKeyValue("file", name).log("plugin file was removed");
            }
        }
    }

    private static boolean concerns(Path file) {
        String name = String.valueOf(file.getFileName());
        // Kubernetes keeps the files of a ConfigMap in folders that begin with two dots, and links to them from here.
        return !name.startsWith("..")
                && (name.endsWith(".jar")
                        || name.endsWith(".zip")
                        || name.equals(YangBundle.MANIFEST)
                        || Files.isDirectory(file));
    }

    private void look(Path file) {
        String name = String.valueOf(file.getFileName());
        try {
            if (Files.isDirectory(file)) {
                file.register(watch, KINDS);
            }
            Stamp stamp = Stamp.of(YangBundle.contentOf(file));
            if (!stamp.equals(seen.get(name))) {
                take(file, name, stamp);
            }
        } catch (IOException e) {
            log.atDebug().addKeyValue("file", name).setCause(e).log("plugin file was removed while it was read");
        }
    }

    private void take(Path file, String name, Stamp stamp) throws IOException {
        seen.put(name, stamp);
        try {
            models.take(file);
            report.accept(name);
            log.atInfo().addKeyValue("file", name).log("models loaded from a plugin file");
        } catch (RefusedFileException e) {
            if (stamp.equals(Stamp.of(YangBundle.contentOf(file)))) {
                report.refuse(name, String.valueOf(e.getMessage()));
                log.atWarn()
                        .addKeyValue("file", name)
                        .addKeyValue("reason", e.getMessage())
                        .log("plugin file has no model that can be used");
            }
        } catch (TargetLockedException e) {
            seen.remove(name);
            report.refuse(name, e.failure().message());
            waitsForLock = true;
        } catch (FailureException e) {
            seen.remove(name); // the file is not at fault, so it is retried
            throw e;
        } catch (RuntimeException | LinkageError e) { // a plugin's fault must not keep other files from loading
            var failure = new Failure.Internal(e);
            report.refuse(name, failure.message());
            log.atError()
                    .addKeyValue("file", name)
                    .addKeyValue("reference", failure.reference())
                    .setCause(e)
                    .log("plugin file cannot be loaded");
        }
    }

    /** Ends the code of its jars. */
    @Override
    public void stop() {
        try {
            watch.close();
        } catch (IOException e) {
            log.atWarn().setCause(e).log("cannot stop watching the plugin folder");
        }
        models.close();
    }
}
