package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.ModelData;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;

/** Asks a backend on the network once for its capabilities, over a channel as the server's own connection has it. */
public final class GnmiProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int ANSWER_BYTES_MAX = 1 << 22;

    private GnmiProbe() {}

    /** Whether an address has answered in gNMI, with a message for the operator and the announced modules. */
    public record Result(boolean answers, String message, List<String> modules) {
        Result(boolean answers, String message) {
            this(answers, message, List.of());
        }
    }

    /** Tries the addresses in turn. If none answers, it tells what is wrong with the last. */
    public static Result of(ConnectionSettings settings, CredentialSource credentials, Proxies proxies) {
        var result = new Result(false, "there is no address");
        try (var dialer =
                new NetworkDialer(settings, new TlsContexts(), credentials, proxies, ANSWER_BYTES_MAX, Runnable::run)) {
            for (String address : dialer.addresses()) {
                result = ask(dialer, address, settings.port());
                if (result.answers()) {
                    break;
                }
            }
            return result;
        } catch (DialException e) {
            return new Result(false, String.valueOf(e.getMessage()));
        }
    }

    private static Result ask(Dialer dialer, String address, int port) throws DialException {
        String place = address + ", port " + port;
        ManagedChannel channel = dialer.open(address);
        try {
            var answer = gNMIGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT)
                    .capabilities(CapabilityRequest.getDefaultInstance());
            return new Result(
                    true,
                    place + " answers in gNMI",
                    answer.getSupportedModelsList().stream()
                            .map(ModelData::getName)
                            .toList());
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            return new Result(
                    false,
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
}
