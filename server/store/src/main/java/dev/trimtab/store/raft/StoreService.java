package dev.trimtab.store.raft;

import io.atomix.primitive.PrimitiveType;
import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.Commit;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.primitive.service.ServiceContext;
import io.atomix.primitive.session.Session;
import io.atomix.primitive.session.SessionId;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOError;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Replica} as a service of Atomix.
 *
 * <p>Atomix calls it from one thread, in the order of the log. An entry that cannot be applied (of a newer version, damaged,
 * not forced to the disk) stops this replica for good: it must not go on without it and come to another state than the others.
 */
final class StoreService implements PrimitiveService {
    private static final Logger LOG = LoggerFactory.getLogger(StoreService.class);

    private static final String SNAPSHOT = "snapshot";

    private final Serializer serializer;
    private final Replica replica;
    private final StoreView view;
    private final Origin origin;
    private final JournalFlush flush;

    StoreService(PrimitiveType<?, ?, ?> type, Replica replica, Origin origin, JournalFlush flush) {
        this.serializer = Serializer.using(type.namespace());
        this.replica = replica;
        this.view = replica.view();
        this.origin = origin;
        this.flush = flush;
    }

    @Override
    public byte[] apply(Commit<byte[]> commit) {
        if (view.failed()) {
            throw new IllegalStateException("this replica has stopped");
        }
        try {
            replica.begin(origin);
            return applied(commit).encode();
        } catch (IOException | RuntimeException | Error e) {
            view.fail(e);
            LOG.atError()
                    .addKeyValue("index", commit.index())
                    .setCause(e)
                    .log("the store has stopped: an entry could not be applied");
            throw new IllegalStateException("the entry could not be applied", e);
        }
    }

    private StoreAnswer applied(Commit<byte[]> commit) throws IOException {
        long index = commit.index();
        long session = commit.session().sessionId().id();
        var operation = replica.decode(index, commit.value());
        // Parts are forced one by one, although nothing is promised for them: whoever commits next would wait for all.
        flush.upTo(index);
        view.countApplied(commit.value().length);
        return replica.apply(index, session, operation);
    }

    /**
     * Writes the snapshot, and before it what it relies on.
     *
     * <p>Every failure is an {@link Error}: Atomix logs an exception, takes the incomplete snapshot for a whole one and deletes the log
     * before it.
     */
    @Override
    public void backup(BackupOutput output) {
        if (view.failed()) {
            throw new IOError(new IOException("a stopped replica gives no snapshot"));
        }
        try {
            replica.begin(origin);
            write(output);
        } catch (IOException | RuntimeException e) {
            view.fail(e);
            LOG.atError().setCause(e).log("the store has stopped: no snapshot could be written");
            throw new IOError(e);
        }
    }

    private void write(BackupOutput output) throws IOException {
        try (var out =
                new DataOutputStream(replica.keyring().active().encrypting(SNAPSHOT, SnapshotFrames.output(output)))) {
            replica.writeTo(view.appliedIndex(), out);
        }
    }

    @Override
    public void restore(BackupInput input) {
        try (var in = new DataInputStream(replica.keyring().decrypting(SNAPSHOT, SnapshotFrames.input(input)))) {
            replica.readFrom(in);

        } catch (IOException | RuntimeException e) {
            var damaged = new IllegalStateException("the snapshot is damaged: " + e.getMessage(), e);
            view.fail(damaged);
            throw damaged;
        }
    }

    @Override
    public void expire(SessionId session) {
        replica.dropStaged(session.id());
    }

    @Override
    public void close(SessionId session) {
        replica.dropStaged(session.id());
    }

    @Override
    public Serializer serializer() {
        return serializer;
    }

    @Override
    public void init(ServiceContext context) {
        // Nothing of the context is used: an entry brings all that it needs.
    }

    @Override
    public void tick(WallClockTimestamp timestamp) {
        // No clock: nothing here happens by itself.
    }

    @Override
    @SuppressWarnings("rawtypes") // as the library declares it
    public void register(Session session) {
        // A session matters when it stages a part.
    }
}
