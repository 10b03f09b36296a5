package dev.trimtab.southbound.gnmi;

import dev.trimtab.adapter.kit.entries.RemoteSystem;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.proto.adapter.v1.Description;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.Backend;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tests a connection: asks a backend once for its Capabilities, with the same settings as the server's own connection. */
public final class GnmiProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int ANSWER_BYTES_MAX = 1 << 22;

    private GnmiProbe() {}

    /**
     * What the backend has shown, with a message for the operator.
     *
     * @param capabilities null unless an address has answered in gNMI
     * @param certificate that of the last address that was tried, trusted or not; null if it has shown none
     */
    public record Result(
            String message,
            @Nullable Capabilities capabilities,
            @Nullable Shown certificate) {
        Result(String failure) {
            this(failure, null, null);
        }
    }

    /** The encodings have gNMI's names, such as {@code JSON_IETF}. */
    public record Capabilities(List<AnnouncedModule> modules, List<String> encodings) {}

    /**
     * A module as the backend names it.
     *
     * @param features the enabled ones; null if the backend does not tell
     */
    public record AnnouncedModule(
            String name, String version, @Nullable List<String> features) {}

    /** A certificate, and the pin that would trust it. */
    public record Shown(X509Certificate certificate, CertificatePins.Pin pin) {}

    /** Tries the addresses in turn. If none answers, it tells what is wrong with the last. */
    public static Result of(
            ConnectionSettings settings, CredentialSource credentials, Proxies proxies, List<Vendor> own) {
        var result = new Result("there is no address");
        var shown = new AtomicReference<@Nullable X509Certificate>();
        var contexts = new TlsContexts(shown::set);
        try (var dialer =
                new NetworkDialer(settings, contexts, credentials, proxies, ANSWER_BYTES_MAX, Runnable::run)) {
            for (String address : dialer.addresses()) {
                result = ask(dialer, address, settings.port(), own);
                X509Certificate certificate = shown.getAndSet(null);
                if (certificate != null) {
                    var pin = new CertificatePins.Pin(
                            CertificatePins.place(address, settings.port(), settings.proxy()),
                            CertificatePins.fingerprint(certificate));
                    result = new Result(result.message(), result.capabilities(), new Shown(certificate, pin));
                }
                if (result.capabilities() != null) {
                    break;
                }
            }
            return result;
        } catch (DialException e) {
            return new Result(String.valueOf(e.getMessage()));
        }
    }

    private static Result ask(Dialer dialer, String address, int port, List<Vendor> own) throws DialException {
        String place = address + ", port " + port;
        ManagedChannel channel = dialer.open(address);
        try {
            var answer = gNMIGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT)
                    .capabilities(CapabilityRequest.getDefaultInstance());
            var capabilities = new Capabilities(
                    withFeatures(
                            answer.getSupportedModelsList().stream()
                                    .map(one -> new Backend.Module(one.getName(), one.getVersion()))
                                    .toList(),
                            channel,
                            own),
                    answer.getSupportedEncodingsList().stream().map(Enum::name).toList());
            return new Result(place + " answers in gNMI", capabilities, null);
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            if (status.getCode() == Status.Code.UNIMPLEMENTED) {
                try {
                    return adapter(new RemoteSystem.Connection(channel, TIMEOUT).describe(), place);
                } catch (StatusRuntimeException other) {
                    status = other.getStatus();
                }
            }
            return new Result(
                    switch (status.getCode()) {
                        case UNAUTHENTICATED, PERMISSION_DENIED -> place + " refuses the login, or wants one";
                        case UNIMPLEMENTED -> place + " answers, but does not tell its gNMI capabilities";
                        case DEADLINE_EXCEEDED -> place + " does not answer within " + TIMEOUT.toSeconds() + " s";
                        default -> dialer.explain(address, status);
                    });
        } finally {
            channel.shutdownNow();
        }
    }

    /** An adapter for entries has the modules of its lists. */
    private static Result adapter(Description description, String place) {
        List<AnnouncedModule> modules = Stream.concat(
                        Stream.of("trimtab-adapter"),
                        description.getListsList().stream()
                                .map(list -> list.getPath().replaceAll("^/|:.*", "")))
                .distinct()
                .map(name -> new AnnouncedModule(name, "", null))
                .toList();
        return new Result(place + " answers as an adapter", new Capabilities(modules, List.of("JSON_IETF")), null);
    }

    /** Capabilities have no features, but the devices of some vendors list them in their state. */
    private static List<AnnouncedModule> withFeatures(
            List<Backend.Module> modules, ManagedChannel channel, List<Vendor> own) {
        Optional<Vendor.Features> place = Vendors.shownBy(
                        modules.stream().map(Backend.Module::name).toList(), own)
                .map(Vendor::features);
        List<String> enabled = place.flatMap(one -> DeviceFeatures.read(channel, one.path(), TIMEOUT))
                .orElse(null);
        List<AnnouncedModule> all = new ArrayList<>();
        modules.forEach(one -> all.add(new AnnouncedModule(one.name(), one.version(), null)));
        if (enabled != null) {
            String name = place.orElseThrow().module();
            String version = modules.stream()
                    .filter(one -> one.name().equals(name))
                    .map(Backend.Module::version)
                    .findFirst()
                    .orElse("");
            all.removeIf(one -> one.name().equals(name));
            all.add(new AnnouncedModule(name, version, enabled));
        }
        return all;
    }
}
