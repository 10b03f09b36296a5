package dev.trimtab.store.raft;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.StoreFormat;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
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
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the snapshot and the entries of a format 1 log to today's state. Format 1 is not encrypted, its appends have no id, and its
 * snapshot holds every transaction. Terms are dropped: a store that begins with an {@link Origin} gives higher ones.
 */
final class Format1Service implements PrimitiveService {
    private static final int VERSION = 1;

    private final Serializer serializer;
    private final StoreView view;
    private StagedBatches staged = new StagedBatches();

    Format1Service(PrimitiveType<?, ?, ?> type, StoreView view) {
        this.serializer = Serializer.using(type.namespace());
        this.view = view;
    }

    @Override
    public byte[] apply(Commit<byte[]> commit) {
        try {
            apply(stream(commit.value()), commit.session().sessionId().id(), view.read(state -> state));
        } catch (IOException | RuntimeException e) {
            view.fail(new IOException("entry " + commit.index() + ": " + e.getMessage(), e));
        }
        return new byte[0];
    }

    private void apply(DataInputStream in, long session, StoreState state) throws IOException {
        requireVersion(in.readByte());
        int kind = in.readByte();
        switch (kind) {
            case 1 -> readBatch(in).forEach(state::commit);
            case 2 -> staged.stage(session, in.readInt(), in.readAllBytes());
            case 3 -> {
                byte[] batch = staged.finish(session, in.readInt(), in.readAllBytes());
                if (batch.length > 0) {
                    readBatch(stream(batch)).forEach(state::commit);
                }
            }
            case 4 -> StoreFormat.readList(in, StoreFormat::readResult).forEach(state::record);
            case 5 -> {} // a term
            default -> throw new IOException("operation of unknown kind " + kind);
        }
    }

    @Override
    public void restore(BackupInput input) {
        try (var in = new DataInputStream(SnapshotFrames.input(input))) {
            in.readLong(); // its place in the log
            staged = StagedBatches.readFrom(in);
            restore(in, view.read(state -> state));
            in.skip(Long.MAX_VALUE); // to the end, where the checksum is
        } catch (IOException | RuntimeException e) {
            view.fail(new IOException("the snapshot is damaged: " + e.getMessage(), e));
        }
    }

    private static void restore(DataInput in, StoreState state) throws IOException {
        requireVersion(in.readInt());
        for (int left = in.readInt(); left > 0; left--) {
            long index = in.readLong();
            if (!state.commit(readAppend(in, -1)).equals(new CommitOutcome.Committed(index))) {
                throw new IOException("transaction " + index + " does not follow the one before it");
            }
        }
        readBases(in, 0); // the revisions that the transactions have led to
        StoreFormat.readList(in, StoreFormat::readResult).forEach(state::record); // all results
        StoreFormat.readList(in, StoreFormat::readResult).forEach(state::record); // the newest confirmations
    }

    private static List<Append> readBatch(DataInput in) throws IOException {
        return StoreFormat.readList(in, from -> readAppend(from, 0));
    }

    /** @param offset from the stored revisions to the bases: an append stores its bases, a transaction its results */
    private static Append readAppend(DataInput in, int offset) throws IOException {
        Map<TargetId, Base> bases = readBases(in, offset);
        byte[] payload = new byte[in.readInt()];
        in.readFully(payload);
        return new Append(Base.UNKNOWN, bases, Map.of(), payload);
    }

    private static Map<TargetId, Base> readBases(DataInput in, int offset) throws IOException {
        Map<TargetId, Base> bases = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            bases.put(new TargetId(in.readUTF()), new Base(new Revision(in.readLong() + offset), Base.UNKNOWN));
        }
        return bases;
    }

    private static void requireVersion(int version) throws IOException {
        if (version != VERSION) {
            throw new IOException("it has version " + version + ", not " + VERSION);
        }
    }

    private static DataInputStream stream(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    /** An {@link Error}, because Atomix would complete the snapshot after an exception. */
    @Override
    public void backup(BackupOutput output) {
        throw new IOError(new IOException("a log that is being migrated takes no snapshot"));
    }

    @Override
    public void expire(SessionId session) {
        staged.drop(session.id());
    }

    @Override
    public void close(SessionId session) {
        staged.drop(session.id());
    }

    @Override
    public Serializer serializer() {
        return serializer;
    }

    @Override
    public void init(ServiceContext context) {}

    @Override
    public void tick(WallClockTimestamp timestamp) {}

    @Override
    @SuppressWarnings("rawtypes") // as the library declares it
    public void register(Session session) {}
}
