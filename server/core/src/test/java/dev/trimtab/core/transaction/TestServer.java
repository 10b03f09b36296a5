package dev.trimtab.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.testing.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The transaction service on a store in memory; it can be started again on the same log, as after a restart. */
public final class TestServer implements AutoCloseable {
    /** May do everything where the authorizer is not another one. */
    public static final Principal ADMIN = new Principal("admin", Set.of("administrator"), "password");

    private static final int CHANGES_HELD = 4096;

    private final java.nio.file.Path folder = newFolder();
    /** Every restart makes a checkpoint. */
    private final CheckpointFolder checkpoints = new CheckpointFolder(folder, TestKey.RING, 10);

    private Supplier<Collection<TargetSnapshot>> held = List::of;
    private final ConfigStore store;
    private final Plugins plugins;
    private final Authorizer authorizer;
    private Models models;
    private Targets targets;
    private TransactionService service;

    /** Everybody may do everything, and no model has code. */
    public TestServer(Models models) {
        this(models, Plugins.NONE, (_, _, _) -> PolicyDecision.EVERYTHING);
    }

    /** The same, with another feed. */
    public TestServer(Models models, ChangeFeed feed) {
        this(models, Plugins.NONE, (_, _, _) -> PolicyDecision.EVERYTHING, feed);
    }

    public TestServer(Models models, Plugins plugins, Authorizer authorizer) {
        this(models, plugins, authorizer, new ChangeFeed(CHANGES_HELD));
    }

    /** On a store that may hold what another server committed. */
    public TestServer(Models models, ConfigStore store, TransactionSettings settings) {
        this(
                models,
                Plugins.NONE,
                (_, _, _) -> PolicyDecision.EVERYTHING,
                new ChangeFeed(CHANGES_HELD),
                store,
                settings);
    }

    private TestServer(Models models, Plugins plugins, Authorizer authorizer, ChangeFeed feed) {
        this(models, plugins, authorizer, feed, ConfigStore.inMemory(), TransactionSettings.DEFAULT);
    }

    private TestServer(
            Models models,
            Plugins plugins,
            Authorizer authorizer,
            ChangeFeed feed,
            ConfigStore store,
            TransactionSettings settings) {
        this.store = store;
        this.plugins = plugins;
        this.authorizer = authorizer;
        this.models = models;
        this.targets = new Targets(feed);
        this.service = start(settings);
    }

    private TransactionService start(TransactionSettings given) {
        boolean hasOwnTimeout = !given.commitTimeout().equals(TransactionSettings.DEFAULT.commitTimeout());
        TransactionSettings settings = hasOwnTimeout ? given : given.withCommitTimeout(Timeouts.COMMIT);
        var started = new TransactionService(store, models, plugins, targets, authorizer, Clock.systemUTC(), settings);
        try {
            started.start(checkpoints, () -> held.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return started;
    }

    private static java.nio.file.Path newFolder() {
        try {
            return Files.createTempDirectory("checkpoints");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(java.nio.file.Path folder) {
        try (var files = Files.list(folder)) {
            for (java.nio.file.Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Another service on the same log, which has only log and checkpoint to know the configuration from: both must say the same. */
    public void restart() {
        restart(models, TransactionSettings.DEFAULT);
    }

    void restart(Models builtIn, TransactionSettings settings) {
        restart(builtIn, settings, _ -> {});
    }

    /** The same for a test that follows the replay of the log. */
    public void restart(Consumer<Targets> follower) {
        restart(models, TransactionSettings.DEFAULT, follower);
    }

    private void restart(Models builtIn, TransactionSettings settings, Consumer<Targets> follower) {
        service.close();
        models = builtIn;
        String replayed = replay(settings);
        targets = new Targets(new ChangeFeed(CHANGES_HELD));
        follower.accept(targets);
        service = start(settings);
        assertThat(describe(targets)).as("from the checkpoint").isEqualTo(replayed);
    }

    /** What the whole log leads to. */
    private String replay(TransactionSettings settings) {
        var replayed = new Targets(new ChangeFeed(CHANGES_HELD));
        try (var whole =
                new TransactionService(store, models, plugins, replayed, authorizer, Clock.systemUTC(), settings)) {
            whole.start();
            return describe(replayed);
        }
    }

    private static String describe(Targets targets) {
        return targets.all().stream()
                .map(TargetView::snapshot)
                .map(snapshot -> "%s %s %s %s %s %s%n%s"
                        .formatted(
                                snapshot.target(),
                                snapshot.model().id(),
                                snapshot.revision(),
                                snapshot.transaction(),
                                snapshot.time(),
                                targets.settings(snapshot.target()),
                                text(snapshot)))
                .collect(Collectors.joining("\n"));
    }

    private static String text(TargetSnapshot snapshot) {
        NormalizedNode root = snapshot.read(YangInstanceIdentifier.of()).orElseThrow();
        return new String(
                JsonWriter.write(
                        snapshot.model().root(), root, JsonWriter.Options.STRICT.withAnnotations(), Visibility.ALL),
                StandardCharsets.UTF_8);
    }

    /** Says what backends may hold, for the checkpoints. */
    public void held(Supplier<Collection<TargetSnapshot>> snapshots) {
        held = snapshots;
    }

    /** What stands at a path, as JSON; empty where nothing is. */
    public String json(TargetId target, String path, Content content) {
        TargetView view = targets.require(target);
        Instance at = PathResolver.resolve(view.model(), Path.parse(path));
        var options = new JsonWriter.Options(false, false, content, 0);
        return view.read(at.id(), content)
                .map(node -> new String(
                        JsonWriter.write(at.schema(), node, options, Visibility.ALL), StandardCharsets.UTF_8))
                .orElse("");
    }

    /** A change by {@link #ADMIN}. */
    public CommitResult commit(Operation... operations) {
        return service.commit(new Command(ADMIN, List.of(operations)));
    }

    /** Commits with the consent to one kind of effect. */
    public CommitResult commitAllowing(DestructiveEffect.Kind kind, Operation... operations) {
        return service.commit(new Command(ADMIN, List.of(operations)).allowing(Consent.of(kind)));
    }

    /** Merges JSON, whose names need no module. */
    public static Operation update(TargetId target, String path, String json) {
        return new Operation.Update(
                target, Path.parse(path), new Value.Json(json.getBytes(StandardCharsets.UTF_8), false));
    }

    public ConfigStore store() {
        return store;
    }

    public Models models() {
        return models;
    }

    public Targets targets() {
        return targets;
    }

    public TransactionService service() {
        return service;
    }

    @Override
    public void close() {
        service.close();
        store.close();
        delete(folder);
    }
}
