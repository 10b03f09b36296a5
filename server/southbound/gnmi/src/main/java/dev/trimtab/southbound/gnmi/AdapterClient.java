package dev.trimtab.southbound.gnmi;

import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.proto.v1.PreviewRequest;
import dev.trimtab.proto.v1.Release;
import dev.trimtab.southbound.backend.Backend.Forecast;
import dev.trimtab.southbound.backend.Backend.SystemEffect;
import dev.trimtab.southbound.backend.Backend.SystemPreview;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.Systems;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Makes the calls that only adapters answer. They are Trimtab's extensions of gNMI, which an adapter announces in its Capabilities. */
record AdapterClient(TargetId target, GnmiConnection connection, SetSender sets, GnmiCapabilities capabilities) {
    /** A user waits for the dry run, which is useful even without a preview. So this timeout is short. */
    private static final Duration PREVIEW_TIMEOUT = Duration.ofSeconds(5);

    void release(long term, boolean deletes, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        var change = new BackendChange(term, deletes ? List.of(Path.ROOT) : List.of(), List.of(), List.of());
        if (isUndo) {
            change = change.with(new BackendChange.Marks("", true, false, 0, List.of(), false, false));
        }
        try {
            sets.call(sets.request(change, true).toBuilder()
                    .addExtension(SetExtension.of(Release.getDefaultInstance()))
                    .build());
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }

    Optional<Inspection> inspection() {
        return capabilities.announced().getInspect()
                ? Optional.of(new GnmiInspection(target, connection, capabilities.announced()))
                : Optional.empty();
    }

    Optional<Systems> systems() {
        return capabilities.announced().getInspect() || capabilities.announced().getObserve()
                ? Optional.of(new GnmiInspection(target, connection, capabilities.announced()))
                : Optional.empty();
    }

    List<SystemPreview> preview(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        SetRequest set = sets.request(change, false);
        try {
            var answer = gNMIGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(PREVIEW_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .get(GetRequest.newBuilder()
                            .setPrefix(set.getPrefix())
                            .addExtension(SetExtension.of(
                                    PreviewRequest.newBuilder().setSet(set).build()))
                            .build());
            return SetExtension.previewResponse(answer.getExtensionList()).stream()
                    .flatMap(preview -> preview.getSystemsList().stream())
                    .map(system -> new SystemPreview(system.getName(), system.getText(), system.getRefused()))
                    .toList();
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }

    Optional<List<SystemEffect>> effects(String base, BackendChange toBefore, BackendChange change, boolean isUndo, Backend.Scope scope)
            throws BackendRefusedException, BackendUnavailableException {
        return new GnmiEffects(connection).effects(question(base, toBefore, change, isUndo).toBuilder()
                .setScope(switch (scope) {
                    case CHANGE -> EffectsRequest.Scope.SCOPE_UNSPECIFIED;
                    case CORRECTION -> EffectsRequest.Scope.SCOPE_CORRECTION;
                    case MIGRATION -> EffectsRequest.Scope.SCOPE_MIGRATION;
                })
                .build());
    }

    Optional<Forecast> forecast(String base, BackendChange toBefore, BackendChange change, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return new GnmiEffects(connection).forecast(question(base, toBefore, change, isUndo));
    }

    private EffectsRequest question(String base, BackendChange toBefore, BackendChange change, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return EffectsRequest.newBuilder()
                .setBase(base)
                .setToBefore(sets.request(toBefore, false))
                .setChange(sets.request(change, false))
                .setUndo(isUndo)
                .build();
    }
}
