package dev.trimtab.store.backup;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.backup.BackupPart;
import dev.trimtab.core.log.backup.BackupWriter;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes backups while the server serves, one at a time. Thread-safe. */
public final class Backups {
    private static final Logger log = LoggerFactory.getLogger(Backups.class);
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final Authorizer authorizer;
    private final Targets targets;
    private final Keyring key;
    private final List<BackupPart> parts;
    private final Semaphore free = new Semaphore(1);

    /**
     * @param key by which the parts are encrypted
     * @param parts each relies on nothing but what the ones before it keep
     */
    public Backups(Authorizer authorizer, Targets targets, Keyring key, List<BackupPart> parts) {
        this.authorizer = authorizer;
        this.targets = targets;
        this.key = key;
        this.parts = List.copyOf(parts);
    }

    /**
     * Begins a backup, which has to be closed.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Denied} for all but administrators of everything; with {@code
     *     Throttled} while another one is being taken
     */
    public Backup begin(Principal principal) throws IOException {
        if (!targets.all().stream()
                .allMatch(view -> authorizer
                        .decide(principal, Action.ADMIN, view.snapshot().target())
                        .allows(Path.ROOT))) {
            throw new Failure.Denied(principal.subject() + " may not take a backup: it has the data of all targets")
                    .asException();
        }
        if (!free.tryAcquire()) {
            throw new Failure.Throttled("another backup is being taken", RETRY).asException();
        }
        log.atInfo().addKeyValue("principal", principal.subject()).log("a backup is being taken");
        return keepParts();
    }

    /** Begins a backup for the server itself; empty while another one is being taken. */
    Optional<Backup> beginIfFree() throws IOException {
        return free.tryAcquire() ? Optional.of(keepParts()) : Optional.empty();
    }

    public boolean isBusy() {
        return free.availablePermits() == 0;
    }

    private Backup keepParts() throws IOException {
        var backup = new Backup(key, free::release);
        try {
            for (BackupPart part : parts) {
                backup.kept.addLast(part.keep());
            }
            return backup;
        } catch (IOException | RuntimeException e) {
            backup.close();
            throw e;
        }
    }

    /** A backup in progress, whose files are kept until it is written. Not thread-safe. */
    public static final class Backup implements AutoCloseable {
        private final Deque<BackupPart.Kept> kept = new ArrayDeque<>();
        private final Keyring keyring;
        private final WrappedKeyring keys;
        private final Runnable whenClosed;
        private boolean closed;

        private Backup(Keyring keyring, Runnable whenClosed) {
            this.keyring = keyring;
            this.keys = keyring.wrapped();
            this.whenClosed = whenClosed;
        }

        /** Writes the whole file. One that was not written to its end is refused when it is restored. */
        public void writeTo(OutputStream out) throws IOException {
            var writer = new BackupWriter(out, keys.wrapper());
            writer.add(WrappedKeyring.FILE, keys.encode());
            for (BackupPart.Kept part : kept) {
                part.write(writer);
            }
            if (!keys.keys().getFirst().equals(keyring.active().id())) {
                throw new IOException("the data key has changed while the backup was written; take it again");
            }
            writer.finish();
        }

        /** A second call does nothing. */
        @Override
        public void close() {
            if (!closed) {
                closed = true;
                kept.forEach(BackupPart.Kept::close);
                whenClosed.run();
            }
        }
    }
}
