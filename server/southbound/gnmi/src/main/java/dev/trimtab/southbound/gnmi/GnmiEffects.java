package dev.trimtab.southbound.gnmi;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.DestructiveEffect;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.southbound.backend.Backend.Forecast;
import dev.trimtab.southbound.backend.Backend.SystemEffect;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.state.Accounting;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Asks an adapter for the destructive effects and the accounting of a change. */
record GnmiEffects(GnmiConnection connection) {
    /** A commit waits for this answer. The adapter reads its systems for five seconds at most, but may have to translate a whole configuration. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Empty if the adapter does not remember the request's base. */
    Optional<List<SystemEffect>> effects(EffectsRequest request)
            throws BackendRefusedException, BackendUnavailableException {
        return ask(
                GetRequest.newBuilder(),
                request,
                answer -> SetExtension.effectsResponse(answer.getExtensionList())
                        .filter(response -> !response.getBaseUnknown())
                        .map(response -> response.getEffectsList().stream()
                                .map(GnmiEffects::effect)
                                .toList()));
    }

    /** Returns empty if the adapter does not remember the request's base. */
    Optional<Forecast> forecast(EffectsRequest request) throws BackendRefusedException, BackendUnavailableException {
        return ask(
                GetRequest.newBuilder().addPath(GnmiPaths.encode(Accounting.ACCOUNTING)),
                request,
                answer -> answer.getNotificationCount() == 0
                        ? Optional.empty()
                        : Optional.of(Accounting.forecast(answer.getNotification(0)
                                .getUpdate(0)
                                .getVal()
                                .getJsonVal()
                                .toByteArray())));
    }

    private interface Reader<T> {
        T read(GetResponse answer) throws IOException;
    }

    private <T> T ask(GetRequest.Builder get, EffectsRequest request, Reader<T> reader)
            throws BackendRefusedException, BackendUnavailableException {
        // The audit log needs the answer, also if the client of the commit has left.
        Context caller = Context.current().fork();
        Context before = caller.attach();
        try {
            GetResponse answer = gNMIGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .get(get.setPrefix(request.getChange().getPrefix())
                            .addExtension(SetExtension.of(request))
                            .build());
            return reader.read(answer);
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        } catch (IOException | RuntimeException e) {
            throw new BackendUnavailableException("the adapter's answer cannot be read: " + e.getMessage());
        } finally {
            caller.detach(before);
        }
    }

    private static SystemEffect effect(DestructiveEffect told) {
        Kind kind = Arrays.stream(Kind.values())
                .filter(known -> known.toString().equals(told.getKind()))
                .findFirst()
                .orElse(Kind.UNKNOWN);
        return new SystemEffect(told.getSystem(), kind, Path.parse(told.getPath()), told.getText(), told.getObjectsList());
    }
}
