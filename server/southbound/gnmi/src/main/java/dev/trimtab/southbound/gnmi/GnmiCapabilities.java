package dev.trimtab.southbound.gnmi;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.AdapterFeatures;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Features;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks a backend for its Capabilities once in each session, and keeps the answer. Thread-safe. */
final class GnmiCapabilities {
    private final GnmiConnection connection;
    private final Duration timeout;
    private final Consumer<List<Backend.Module>> onModules;
    private final PeerKey peer = new PeerKey();
    private volatile Features features = Features.NONE;
    private volatile AdapterFeatures announced = AdapterFeatures.getDefaultInstance();
    private volatile Set<Path> actions = Set.of();
    private volatile @Nullable Capabilities capabilities;

    /** The backend's modules in one session, or why it does not list them. */
    private record Capabilities(
            long session,
            List<Backend.Module> modules,
            @Nullable String refusal) {}

    GnmiCapabilities(GnmiConnection connection, Duration timeout, Consumer<List<Backend.Module>> onModules) {
        this.onModules = onModules;
        this.connection = connection;
        this.timeout = timeout;
    }

    /** Returns the fingerprint of the key that the backend has shown in its TLS handshake. */
    String identity() throws BackendUnavailableException {
        tryModules();
        return peer.fingerprint();
    }

    boolean wasRefused() {
        Capabilities known = capabilities;
        return known != null && known.refusal() != null;
    }

    AdapterFeatures announced() {
        return announced;
    }

    void tryModules() throws BackendUnavailableException {
        try {
            modules();
        } catch (BackendRefusedException _) {
            // A device without Capabilities is asked for everything.
        }
    }

    /** Returns true also while the device has not listed its modules. */
    boolean hasModuleOf(SchemaNode node) {
        Capabilities known = capabilities;
        return known == null
                || known.modules().isEmpty()
                || known.modules().stream().anyMatch(module -> module.name().equals(node.module()));
    }

    synchronized List<Backend.Module> modules() throws BackendRefusedException, BackendUnavailableException {
        long session = connection.session();
        Capabilities known = capabilities;
        if (known == null || session == 0 || known.session() != session) {
            try {
                known = new Capabilities(session, askForModules(), null);
                onModules.accept(known.modules());
            } catch (BackendRefusedException e) {
                known = new Capabilities(session, List.of(), String.valueOf(e.getMessage()));
            }
            capabilities = known;
        }
        String refusal = known.refusal();
        if (refusal != null) {
            throw new BackendRefusedException(refusal);
        }
        return known.modules();
    }

    private List<Backend.Module> askForModules() throws BackendRefusedException, BackendUnavailableException {
        try {
            CapabilityResponse answer = askBackendOrEngine();
            features = SetExtension.features(answer.getExtensionList())
                    .map(told -> new Features(
                            told.getEachTransaction(),
                            told.getPreview(),
                            told.getEffects(),
                            told.getDefersEffects(),
                            told.getDeliveries(),
                            told.getDecidesTakeOvers()))
                    .orElse(Features.NONE);
            announced = SetExtension.features(answer.getExtensionList()).orElse(AdapterFeatures.getDefaultInstance());
            actions = GnmiActions.offered(answer);
            return answer.getSupportedModelsList().stream()
                    .map(model -> new Backend.Module(model.getName(), model.getVersion()))
                    .toList();
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }

    private CapabilityResponse askBackendOrEngine() throws BackendUnavailableException {
        if (connection.hasEngine()) {
            var _ = connection.findEngine();
        }
        try {
            return ask();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED && connection.findEngine()) {
                return ask();
            }
            throw e;
        }
    }

    private CapabilityResponse ask() {
        return gNMIGrpc.newBlockingStub(connection.channel())
                .withInterceptors(peer)
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .capabilities(CapabilityRequest.getDefaultInstance());
    }

    Features features() {
        return features;
    }

    Optional<Set<Path>> actions() {
        return capabilities == null ? Optional.empty() : Optional.of(actions);
    }
}
