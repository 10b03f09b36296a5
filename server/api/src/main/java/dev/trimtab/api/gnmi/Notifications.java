package dev.trimtab.api.gnmi;

import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.ext.Extension;
import java.util.List;

/**
 * Sends deletes and updates of one target and time in notifications of bounded size; the deletes come first.
 *
 * <p>Clients take messages of 4 MiB unless they are told otherwise; a single leaf may still be larger than the bound.
 */
final class Notifications {
    private static final int BYTES_MAX = 256 * 1024;

    private final Outbox outbox;
    private final Path prefix;
    private final long time;
    private Notification.Builder next;
    private int bytes;

    /**
     * Nothing yet.
     *
     * @param prefix of the request; where it names targets, the answers name the one that the nodes are of
     */
    Notifications(Outbox outbox, Path prefix, TargetId target, long time) {
        this.outbox = outbox;
        this.prefix = Path.newBuilder()
                .setTarget(prefix.getTarget().isEmpty() ? "" : target.value())
                .setOrigin(prefix.getOrigin())
                .build();
        this.time = time;
        this.next = fresh();
    }

    private Notification.Builder fresh() {
        return Notification.newBuilder().setTimestamp(time).setPrefix(prefix);
    }

    void delete(Path path) throws InterruptedException {
        makeRoom(path.getSerializedSize());
        next.addDelete(path);
    }

    void update(Update update) throws InterruptedException {
        makeRoom(update.getSerializedSize());
        next.addUpdate(update);
    }

    private void makeRoom(int more) throws InterruptedException {
        if (bytes > BYTES_MAX) {
            flush();
        }
        bytes += more;
    }

    /** Sends what has not been sent; nothing when there is nothing. */
    void flush() throws InterruptedException {
        flush(List.of());
    }

    /** The same, with extensions in the last response. */
    void flush(List<Extension> extensions) throws InterruptedException {
        if (next.getUpdateCount() > 0 || next.getDeleteCount() > 0) {
            outbox.send(next.build(), extensions);
            next = fresh();
            bytes = 0;
            outbox.awaitRoom();
        }
    }
}
