package dev.trimtab.store.keys;

import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.store.keys.NodeKeys.Stage;
import dev.trimtab.store.raft.Reencryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What each node does for its own files: it follows changes of the key file, and leaves nothing under an older data key.
 *
 * <p>It stores no progress. After a restart it looks at all files again, so what it reports is what they hold.
 */
public final class KeyRewrite implements Controller {
    private static final Logger log = LoggerFactory.getLogger(KeyRewrite.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration BUSY_POLL = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Reencryption store;
    private final Keyring keyring;
    private final CheckpointFolder checkpoints;
    private final Supplier<KeyWrapper> keyFile;
    private final OtherFiles others;
    private final boolean isSingleNode;
    private volatile NodeKeys status;
    private volatile NodeKeys.KeyFile file;
    private String wrapper;

    /** The last entry of the log at the time when all other files had the active key. Snapshots until then have links to the earlier files. */
    private long mark;

    /** Files outside the store that have the data key. */
    @FunctionalInterface
    public interface OtherFiles {
        void rewrite() throws IOException;
    }

    /** @param keyFile reads it; throws {@link StartException} if it cannot */
    public KeyRewrite(
            Reencryption store,
            CheckpointFolder checkpoints,
            Supplier<KeyWrapper> keyFile,
            OtherFiles others,
            boolean isSingleNode) {
        this.store = store;
        this.keyring = store.keyring();
        this.checkpoints = checkpoints;
        this.keyFile = keyFile;
        this.others = others;
        this.isSingleNode = isSingleNode;
        this.wrapper = keyring.wrapper().id();
        this.file = describeKeyFile();
        this.status = at(
                keyring.active(),
                keyring.hasOlderKeys() ? Stage.HISTORY : Stage.DONE,
                keyring.hasOlderKeys() ? 0 : 100);
    }

    @Override
    public String name() {
        return "keys";
    }

    @Override
    public boolean isLeaderOnly() {
        return false;
    }

    @Override
    public boolean isInterruptible() {
        return false;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    @Override
    public Optional<String> health() {
        return Optional.of(status.problem()).filter(problem -> !problem.isEmpty());
    }

    @Override
    public void run(Context context) throws InterruptedException {
        Duration pause = POLL;
        while (context.sleep(pause)) {
            pause = poll();
            context.succeeded();
        }
    }

    public NodeKeys status() {
        NodeKeys last = status;
        DataKey active = keyring.active();
        return last.dataKey().equals(active.id())
                ? new NodeKeys(
                        keyring.wrapper().id(), last.dataKey(), last.stage(), last.percent(), last.problem(), file)
                : at(active, Stage.HISTORY, 0);
    }

    /** Returns the time until the next one. */
    Duration poll() {
        followKeyFile();
        try {
            store.copyKeyring(); // first too: an earlier key file must not open the snapshots while a step keeps
            // failing
            DataKey active = keyring.active();
            status = keyring.hasOlderKeys() ? advance(active) : at(active, Stage.DONE, 100);
            store.copyKeyring();
            return status.stage() == Stage.DONE ? POLL : BUSY_POLL;
        } catch (IOException | UncheckedIOException | FailureException e) {
            log.atWarn().setCause(e).log("the files cannot be rewritten with the new key; it is tried again");
            NodeKeys last = status();
            status = new NodeKeys(
                    last.keyFile(), last.dataKey(), last.stage(), last.percent(), String.valueOf(e.getMessage()), file);
            return RETRY;
        }
    }

    private void followKeyFile() {
        NodeKeys.KeyFile before = file;
        file = readKeyFile();
        if (!file.problem().isEmpty() && !file.equals(before)) {
            log.atWarn().addKeyValue("reason", file.problem()).log("the key file cannot be used");
        }
        if (!wrapper.equals(keyring.wrapper().id())) {
            wrapper = keyring.wrapper().id();
            log.atInfo().addKeyValue("key-id", wrapper).log("the new key file is in use");
        }
    }

    private NodeKeys.KeyFile readKeyFile() {
        List<String> ids = List.of();
        try {
            KeyWrapper read = keyFile.get();
            ids = read.ids();
            keyring.use(read);
            if (isSingleNode) {
                keyring.switchToOfferedKey();
            }
            return describeKeyFile();
        } catch (IOException | StartException e) {
            return new NodeKeys.KeyFile("", ids.contains(keyring.wrapper().id()), String.valueOf(e.getMessage()), ids);
        }
    }

    private NodeKeys.KeyFile describeKeyFile() {
        List<String> ids = keyring.keyFile().ids();
        return keyring.offeredKey()
                .map(id -> new NodeKeys.KeyFile(id, true, "", ids))
                .orElseGet(() -> new NodeKeys.KeyFile(
                        "",
                        true,
                        "the key file begins with key " + keyring.keyFile().id()
                                + ", which was replaced and only decrypts; key "
                                + keyring.wrapper().id()
                                + " stays in use. Put the newest key file back, or make a new one",
                        ids));
    }

    private NodeKeys advance(DataKey active) throws IOException {
        Stage stage = status.dataKey().equals(active.id()) ? status.stage() : Stage.HISTORY;
        if (stage == Stage.HISTORY) {
            int percent = store.rewriteHistory();
            return at(active, percent < 100 ? Stage.HISTORY : Stage.CHECKPOINTS, percent);
        }
        if (stage == Stage.CHECKPOINTS) {
            if (!checkpoints.deleteOlderKeys()) {
                return at(active, Stage.CHECKPOINTS, 100);
            }
            others.rewrite();
            mark = store.appliedIndex();
        }
        mark = Math.max(mark, store.lastOfOlderKey());
        if (!store.canDeleteLog(mark)) {
            return at(active, Stage.LOG, 100);
        }
        if (!store.deleteLog(mark)) {
            return at(active, Stage.SNAPSHOTS, 100);
        }
        keyring.dropRetired(active);
        return at(active, Stage.DONE, 100);
    }

    private NodeKeys at(DataKey active, Stage stage, int percent) {
        return new NodeKeys(keyring.wrapper().id(), active.id(), stage, percent, file.problem(), file);
    }
}
