package dev.trimtab.api.gnmi;

import dev.trimtab.changes.Verdicts;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;

/** gNMI's four RPCs, each handed to the class that answers it; the caller was authenticated before. */
final class GnmiService extends gNMIGrpc.gNMIImplBase {
    private final CapabilitiesCall capabilities;
    private final GetCall get;
    private final OwnersCall owners;
    private final SetCall set;
    private final Verdicts verdicts;
    private final SubscribeCall.Services streams;

    GnmiService(GnmiServices services, GnmiSettings settings, InstantSource clock) {
        var requests = new Requests(settings.target(), services.models());
        this.capabilities = new CapabilitiesCall(services.models());
        this.get = new GetCall(requests, services.reads(), settings.messageBytesMax(), clock);
        this.owners = new OwnersCall(requests, services.ownership(), clock);
        this.set = new SetCall(requests, services, settings.applyTimeout(), clock);
        this.verdicts = services.changes().verdicts();
        this.streams = new SubscribeCall.Services(
                requests,
                services.reads(),
                services.past(),
                services.transactions(),
                clock,
                settings.stallMax(),
                new Deltas(),
                new Shares("subscriptions", settings.subscriptionsMax()),
                services.memory());
    }

    /** Subscriptions that are being answered. */
    int subscriptions() {
        return Math.toIntExact(streams.running().used());
    }

    @Override
    public void capabilities(CapabilityRequest request, StreamObserver<CapabilityResponse> response) {
        UnaryCalls.answer(response, () -> capabilities.answer(request));
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> response) {
        UnaryCalls.answer(
                response,
                () -> OwnersCall.isFor(request)
                        ? owners.answer(Caller.principal(), request)
                        : get.answer(Caller.principal(), request));
    }

    @Override
    public void set(SetRequest request, StreamObserver<SetResponse> response) {
        UnaryCalls.answer(response, () -> set.answer(Caller.principal(), request), GnmiFailures::ofSet);
    }

    @Override
    public StreamObserver<SubscribeRequest> subscribe(StreamObserver<SubscribeResponse> responses) {
        var observer = (ServerCallStreamObserver<SubscribeResponse>) responses;
        return new VerdictCall(verdicts, streams, observer, new SubscribeCall(streams, Caller.present(), observer));
    }
}
