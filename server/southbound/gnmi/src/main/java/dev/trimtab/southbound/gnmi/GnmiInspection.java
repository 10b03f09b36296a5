package dev.trimtab.southbound.gnmi;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.AdapterFeatures;
import dev.trimtab.proto.v1.InspectRequest;
import dev.trimtab.proto.v1.InspectRequest.Purpose;
import dev.trimtab.proto.v1.InspectResponse;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.Inspection.Discovery;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Difference;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Asks an adapter about its systems, in the extension of a Get. */
final class GnmiInspection implements Inspection, Systems {
    /** This timeout is long, because the adapter reads all objects of its systems. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final TargetId target;
    private final GnmiConnection connection;
    private final AdapterFeatures features;

    GnmiInspection(TargetId target, GnmiConnection connection, AdapterFeatures features) {
        this.features = features;
        this.target = target;
        this.connection = connection;
    }

    /** An inspector's answer is preferred: it is in the terms of the model, so it can be adopted. */
    @Override
    public Findings observe(String configuration) throws BackendRefusedException, BackendUnavailableException {
        boolean inspects = configuration.isEmpty() && features.getInspect();
        if (!inspects && !features.getObserve()) {
            throw new BackendRefusedException(
                    "this adapter cannot compare its systems before it has got the configuration");
        }
        InspectResponse answer = ask(inspects ? Purpose.PURPOSE_DRIFT : Purpose.PURPOSE_OBSERVE, configuration);
        return new Findings(
                differences(answer),
                answer.getLeftOutCount() == 0 ? "" : answer.getLeftOut(0).getMessage());
    }

    @Override
    public List<Difference> takeCorrections() throws BackendRefusedException, BackendUnavailableException {
        return features.getObserve() ? differences(ask(Purpose.PURPOSE_CORRECTIONS, "")) : List.of();
    }

    @Override
    public List<Difference> revocations(String configuration)
            throws BackendRefusedException, BackendUnavailableException {
        return features.getObserve() ? differences(ask(Purpose.PURPOSE_REVOCATIONS, configuration)) : List.of();
    }

    @Override
    public List<Path> suspend(String configuration, List<Path> only) throws BackendUnavailableException {
        try {
            return differences(ask(InspectRequest.newBuilder()
                            .setPurpose(Purpose.PURPOSE_SUSPEND)
                            .setConfiguration(configuration)
                            .addAllNodes(only.stream().map(Path::toString).toList())
                            .build()))
                    .stream()
                    .map(Difference::path)
                    .toList();
        } catch (BackendRefusedException _) {
            return List.of(); // an adapter need not know suspensions
        }
    }

    private static List<Difference> differences(InspectResponse answer) {
        return answer.getDifferencesList().stream()
                .map(one -> new Difference(Path.parse(one.getPath()), one.getFound(), one.getIntended()))
                .toList();
    }

    @Override
    public void prepareCorrection(boolean isAutomatic) throws BackendRefusedException, BackendUnavailableException {
        ask(InspectRequest.newBuilder()
                .setPurpose(Purpose.PURPOSE_PREPARE_CORRECTION)
                .setAutomatic(isAutomatic)
                .build());
    }

    @Override
    public void trust(String system) throws BackendRefusedException, BackendUnavailableException {
        ask(InspectRequest.newBuilder()
                .setPurpose(Purpose.PURPOSE_TRUST)
                .setSystem(system)
                .build());
    }

    @Override
    public Discovery discover(String present) throws BackendRefusedException, BackendUnavailableException {
        InspectResponse answer = ask(Purpose.PURPOSE_DISCOVER, present);
        List<Violation> leftOut = answer.getLeftOutList().stream()
                .map(one -> new Violation(Path.parse(one.getPath()), one.getRule(), null, one.getMessage(), null))
                .toList();
        Map<Path, Path> standIns = new HashMap<>();
        answer.getStandInsMap().forEach((entry, node) -> standIns.put(Path.parse(entry), Path.parse(node)));
        return new Discovery(answer.getConfiguration(), leftOut, Set.copyOf(answer.getSeparableList()), standIns);
    }

    @Override
    public String progress() throws BackendUnavailableException {
        try {
            return ask(Purpose.PURPOSE_PROGRESS, "").getProgress();
        } catch (BackendRefusedException _) {
            return ""; // an adapter need not report its progress
        }
    }

    @Override
    public void prepareImport(String imported) throws BackendRefusedException, BackendUnavailableException {
        ask(Purpose.PURPOSE_PREPARE_IMPORT, imported);
    }

    private InspectResponse ask(Purpose purpose, String configuration)
            throws BackendRefusedException, BackendUnavailableException {
        return ask(InspectRequest.newBuilder()
                .setPurpose(purpose)
                .setConfiguration(configuration)
                .build());
    }

    private InspectResponse ask(InspectRequest question) throws BackendRefusedException, BackendUnavailableException {
        Purpose purpose = question.getPurpose();
        var request = GetRequest.newBuilder().addExtension(SetExtension.of(question));
        request.getPrefixBuilder().setTarget(target.value());
        try {
            var stub = gNMIGrpc.newBlockingStub(connection.channel());
            // An import takes as long as the system is large. The connection's keep-alive finds an adapter that has
            // died.
            boolean isImport = purpose == Purpose.PURPOSE_DISCOVER || purpose == Purpose.PURPOSE_PREPARE_IMPORT;
            var answer = (isImport ? stub : stub.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                    .get(request.build());
            return SetExtension.inspectResponse(answer.getExtensionList())
                    .orElseThrow(() -> new BackendRefusedException("the adapter does not inspect its systems"));
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }
}
