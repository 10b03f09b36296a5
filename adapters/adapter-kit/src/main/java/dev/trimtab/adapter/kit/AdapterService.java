package dev.trimtab.adapter.kit;

import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModuleInfo;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.GnmiProto;
import dev.trimtab.proto.gnmi.ModelData;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.UpdateResult;
import dev.trimtab.proto.gnmi.UpdateResult.Operation;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.Uint128;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.AdapterFeatures;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.proto.v1.InspectRequest;
import dev.trimtab.proto.v1.PreviewRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** gNMI in front of a backend. */
final class AdapterService extends gNMIGrpc.gNMIImplBase {
    private static final Logger log = LoggerFactory.getLogger(AdapterService.class);

    private final LoadedModel model;
    private final AdapterTargets targets;
    private final int operationsMax;
    private final Clock clock;

    AdapterService(LoadedModel model, AdapterTargets targets, int operationsMax, Clock clock) {
        this.model = model;
        this.targets = targets;
        this.operationsMax = operationsMax;
        this.clock = clock;
    }

    /** What a call does; its failures are translated in one place. */
    @FunctionalInterface
    private interface Call<T> {
        T answer() throws BackendException;
    }

    @Override
    public void capabilities(CapabilityRequest request, StreamObserver<CapabilityResponse> observer) {
        answer(observer, this::capabilities);
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> observer) {
        answer(observer, () -> {
            bound(request.getPathCount());
            Optional<PreviewRequest> preview = SetExtension.previewRequest(request.getExtensionList());
            if (preview.isPresent()) {
                bound(preview.get().getSet());
                return PreviewAnswer.of(targets.require(request.getPrefix().getTarget())
                        .preview(preview.get().getSet()));
            }
            Optional<EffectsRequest> effects = SetExtension.effectsRequest(request.getExtensionList());
            if (effects.isPresent()) {
                bound(effects.get().getToBefore());
                bound(effects.get().getChange());
                AdapterTarget target = targets.begin(request.getPrefix().getTarget());
                return Accounting.contains(onlyPath(request))
                        ? target.accounting(effects.get())
                        : target.effects(effects.get());
            }
            Optional<InspectRequest> inspection = SetExtension.inspectRequest(request.getExtensionList());
            if (inspection.isPresent()) {
                return InspectAnswer.of(targets.begin(request.getPrefix().getTarget()), inspection.get());
            }
            return GetAnswer.of(view(request), request, now());
        });
    }

    @Override
    public void set(SetRequest request, StreamObserver<SetResponse> observer) {
        answer(observer, () -> set(request));
    }

    @Override
    public StreamObserver<SubscribeRequest> subscribe(StreamObserver<SubscribeResponse> observer) {
        return new SubscribeCall(
                (ServerCallStreamObserver<SubscribeResponse>) observer, targets, operationsMax, this::now);
    }

    /** The accounting is given only to a Get that asks for it alone: it can be long. */
    private TargetView view(GetRequest request) {
        AdapterTarget target = targets.require(request.getPrefix().getTarget());
        var path = onlyPath(request);
        if (Accounting.contains(path)) {
            return target.accounting(path);
        }
        return Deliveries.contains(path) ? target.deliveries() : target.view();
    }

    /** The root, unless the request has exactly one path. */
    private static dev.trimtab.model.Path onlyPath(GetRequest request) {
        return request.getPathCount() == 1
                ? GnmiPrefix.decode(request.getPrefix()).resolve(request.getPath(0))
                : dev.trimtab.model.Path.ROOT;
    }

    private CapabilityResponse capabilities() {
        var response = CapabilityResponse.newBuilder()
                .addSupportedEncodings(Encoding.JSON_IETF)
                .addSupportedEncodings(Encoding.JSON)
                .setGNMIVersion(GnmiProto.getDescriptor().getOptions().getExtension(GnmiProto.gnmiService));
        for (ModuleInfo module : model.modules()) {
            response.addSupportedModels(ModelData.newBuilder()
                    .setName(module.name())
                    .setOrganization(module.organization())
                    .setVersion(module.version()));
        }
        var features = AdapterFeatures.newBuilder()
                .setEachTransaction(targets.wantsEachTransaction())
                .setInspect(targets.hasInspector())
                .setObserve(targets.hasObserver())
                .setEffects(targets.effectAnalyzer().isPresent())
                .setDefersEffects(targets.effectAnalyzer()
                        .filter(EffectAnalyzer::defersEffects)
                        .isPresent())
                .setDecidesTakeOvers(targets.effectAnalyzer()
                        .filter(EffectAnalyzer::decidesTakeOvers)
                        .isPresent())
                .addAllActionPaths(targets.actionPaths())
                .setDeliveries(targets.reportsDeliveries())
                .setPreview(true);
        return response.addExtension(SetExtension.of(features.build())).build();
    }

    private SetResponse set(SetRequest request) throws BackendException {
        bound(request);
        if (request.getUnionReplaceCount() > 0) {
            throw new Failure.Unsupported("union_replace is not supported").asException();
        }
        AdapterTarget target = targets.begin(request.getPrefix().getTarget());
        Term claimed = claimed(request.getExtensionList());
        if (SetExtension.release(request.getExtensionList()).isPresent()) {
            target.release(request, claimed, last -> targets.remove(target.id(), last));
        } else {
            target.set(request, claimed);
        }
        targets.changed(target.id());
        var response = SetResponse.newBuilder().setPrefix(request.getPrefix()).setTimestamp(now());
        request.getDeleteList().forEach(path -> response.addResponse(result(path, Operation.DELETE)));
        request.getReplaceList().forEach(update -> response.addResponse(result(update.getPath(), Operation.REPLACE)));
        request.getUpdateList().forEach(update -> response.addResponse(result(update.getPath(), Operation.UPDATE)));
        return response.build();
    }

    private static UpdateResult.Builder result(Path path, Operation operation) {
        return UpdateResult.newBuilder().setPath(path).setOp(operation);
    }

    /** The term that a Set claims; null if it claims none. There is one role only, so a role changes nothing. */
    private static @Nullable Term claimed(List<Extension> extensions) {
        Term claimed = null;
        for (Extension extension : extensions) {
            if (extension.hasCommit()) {
                throw new Failure.Unsupported("extension commit is not supported").asException();
            }
            if (extension.hasMasterArbitration()) {
                Uint128 id = extension.getMasterArbitration().getElectionId();
                claimed = new Term(id.getHigh(), id.getLow());
            }
        }
        return claimed;
    }

    private void bound(SetRequest request) {
        bound(request.getDeleteCount() + request.getReplaceCount() + request.getUpdateCount());
    }

    private void bound(int operations) {
        if (operations > operationsMax) {
            throw new Failure.Throttled(
                            operations + " operations in one request; " + operationsMax + " are the most",
                            Duration.ZERO)
                    .asException();
        }
    }

    private static <T> void answer(StreamObserver<T> observer, Call<T> call) {
        try {
            T answer = call.answer();
            observer.onNext(answer);
            observer.onCompleted();
        } catch (BackendException e) {
            if (!(e instanceof BackendUnavailableException unavailable && unavailable.isUnfinished())) {
                log.atWarn().addKeyValue("reason", e.reason()).log("backend did not accept");
            }
            observer.onError(Statuses.of(e));
        } catch (RuntimeException e) {
            observer.onError(Statuses.of(e));
        }
    }

    private long now() {
        Instant now = clock.instant();
        return Math.addExact(Math.multiplyExact(now.getEpochSecond(), 1_000_000_000L), now.getNano());
    }
}
