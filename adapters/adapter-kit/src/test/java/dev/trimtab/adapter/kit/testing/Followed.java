package dev.trimtab.adapter.kit.testing;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a client of a subscription knows: the leaves that it was told of and not told to forget. Thread-safe. */
public final class Followed implements StreamObserver<SubscribeResponse> {
    private final Map<Path, String> leaves = new LinkedHashMap<>();
    private boolean isSynced;
    private Status.@Nullable Code end;

    @Override
    public synchronized void onNext(SubscribeResponse response) {
        isSynced |= response.getSyncResponse();
        Notification changes = response.getUpdate();
        changes.getDeleteList()
                .forEach(gone -> leaves.keySet().removeIf(leaf -> path(gone).contains(leaf)));
        changes.getUpdateList()
                .forEach(update -> leaves.put(
                        path(update.getPath()), update.getVal().getJsonIetfVal().toStringUtf8()));
    }

    @Override
    public synchronized void onError(Throwable failure) {
        end = Status.fromThrowable(failure).getCode();
    }

    @Override
    public synchronized void onCompleted() {
        end = Status.Code.OK;
    }

    /** The leaves with their values as JSON; all that there were at the start once {@link #isSynced}. */
    public synchronized Map<String, String> leaves() {
        Map<String, String> texts = new LinkedHashMap<>();
        leaves.forEach((path, value) -> texts.put(path.toString(), value));
        return texts;
    }

    public synchronized boolean isSynced() {
        return isSynced;
    }

    /** How the subscription ended; null while it runs. */
    public synchronized Status.@Nullable Code end() {
        return end;
    }

    private static Path path(dev.trimtab.proto.gnmi.Path path) {
        return GnmiPaths.decode(dev.trimtab.proto.gnmi.Path.getDefaultInstance(), path);
    }
}
