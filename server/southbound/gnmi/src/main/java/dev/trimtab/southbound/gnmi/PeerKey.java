package dev.trimtab.southbound.gnmi;

import com.google.common.hash.Hashing;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Notes the public key in the certificate of the backend that answers a call. A renewal often keeps that key. Thread-safe. */
final class PeerKey implements ClientInterceptor {
    private volatile String fingerprint = "";

    /** Returns the fingerprint of the peer's key, or an empty string without TLS. */
    String fingerprint() {
        return fingerprint;
    }

    @Override
    public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
        return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<B> listener, Metadata headers) {
                super.start(
                        new ForwardingClientCallListener.SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                note(getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private void note(@Nullable SSLSession tls) {
        try {
            fingerprint = tls == null
                    ? ""
                    : Hashing.sha256()
                            .hashBytes(
                                    tls.getPeerCertificates()[0].getPublicKey().getEncoded())
                            .toString();
        } catch (SSLPeerUnverifiedException _) {
            fingerprint = "";
        }
    }
}
