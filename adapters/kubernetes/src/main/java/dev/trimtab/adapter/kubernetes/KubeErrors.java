package dev.trimtab.adapter.kubernetes;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;

/** Turns the client library's exceptions into sentences with the API server's own words. */
final class KubeErrors {
    private KubeErrors() {}

    /** @param doing such as "listing secrets" */
    static BackendException of(KubeConnection connection, String doing, KubernetesClientException failure) {
        int code = failure.getCode();
        URI server = connection.server();
        Optional<String> ofProxy = connection.proxyProblem();
        if (code <= 0 || (code == 502 && ofProxy.isPresent())) {
            return new BackendUnavailableException(
                    server + " cannot be reached: " + ofProxy.orElseGet(() -> cause(failure)), failure);
        }
        String message =
                failure.getStatus() == null ? null : failure.getStatus().getMessage();
        String words = server + " answered " + code + " to " + doing + (message == null ? "" : ": " + message);
        return switch (code) {
            case 401 ->
                new BackendRefusedException(
                        BackendRefusedException.Cause.LOGIN,
                        words + "; the token or certificate is wrong or has expired");
            case 404 -> new BackendRefusedException(words + "; the namespace or the kind's CRD may be missing");
            case 408, 409, 429 -> new BackendUnavailableException(words);
            default -> code >= 500 ? new BackendUnavailableException(words) : new BackendRefusedException(words);
        };
    }

    private static String cause(Throwable failure) {
        String words = "no answer";
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                return "unknown host";
            }
            if (cause.getMessage() != null) {
                words = cause.getMessage();
            } else if (cause instanceof ConnectException) {
                words = "connection refused";
            }
        }
        return words;
    }
}
