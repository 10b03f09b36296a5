package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.core.target.ConnectionSettings;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Opens channels to one backend over the network, each with the credentials as they are at that moment. Thread-safe. */
final class NetworkDialer implements Dialer {
    /** After which a backend is pinged, and given up if it does not answer that either. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration HEARTBEAT = SILENCE.minusSeconds(5);

    private final ConnectionSettings settings;
    private final TlsContexts contexts;
    private final int messageBytesMax;
    private final Executor reports;
    private final CredentialSource source;

    /**
     * A dialer.
     *
     * @param folder has the folders of credentials
     * @param reports deals with what backends report
     */
    NetworkDialer(
            ConnectionSettings settings, TlsContexts contexts, Path folder, int messageBytesMax, Executor reports) {
        this.reports = reports;
        this.settings = settings;
        this.contexts = contexts;
        this.messageBytesMax = messageBytesMax;
        this.source = CredentialSource.below(folder);
    }

    @Override
    public List<String> addresses() {
        return settings.addresses();
    }

    @Override
    public ManagedChannel open(String address) throws DialException {
        return Heartbeat.on(builder(address).build(), HEARTBEAT);
    }

    @Override
    public ManagedChannel openForReports(String address) throws DialException {
        return Heartbeat.on(builder(address).executor(reports).build(), HEARTBEAT);
    }

    private NettyChannelBuilder builder(String address) throws DialException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address, settings.port())
                .maxInboundMessageSize(messageBytesMax)
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(settings.connectTimeout().toMillis()))
                .keepAliveTime(SILENCE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(10, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .idleTimeout(3650, TimeUnit.DAYS);
        if (!settings.security().tls()) {
            return builder.usePlaintext();
        }
        if (settings.security().name() != null) {
            builder.overrideAuthority(settings.security().name());
        }
        try {
            String name = settings.security().credentials();
            Credentials credentials = name == null ? null : source.named(name);
            TlsContexts.Made tls = contexts.of(credentials);
            if (credentials != null) {
                login(credentials); // says now what is wrong with the files
                if (tls.hasAuthority()) { // also without a password: there may be one later
                    builder.intercept(new Login(credentials));
                }
            }
            return builder.sslContext(tls.context());
        } catch (IllegalArgumentException | SSLException e) {
            throw new DialException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * What each call says about who asks. Whoever may configure targets chooses the address, so a secret goes only to a backend whose
     * certificate the same credentials' CA has signed.
     */
    private static Metadata login(Credentials credentials) {
        String username = credentials.line("username");
        String password = credentials.line("password");
        String token = credentials.line("token");
        if (username.isEmpty() != password.isEmpty()) {
            throw credentials.problem("username and password go together; one is missing");
        }
        var login = new Metadata();
        if (!username.isEmpty()) {
            login.put(Metadata.Key.of("username", Metadata.ASCII_STRING_MARSHALLER), username);
            login.put(Metadata.Key.of("password", Metadata.ASCII_STRING_MARSHALLER), password);
        }
        if (!token.isEmpty()) {
            login.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        }
        if (!login.keys().isEmpty() && !credentials.has("ca.crt")) {
            throw credentials.problem("a password or a token needs a ca.crt beside it: it is sent to nobody else");
        }
        return login;
    }

    @Override
    public String explain(String address, Status status) {
        return ConnectionProblem.of(address, settings, status);
    }

    /** Sends name and password, or the token, with each call. */
    private static final class Login extends CallCredentials implements ClientInterceptor {
        private final Credentials credentials;

        Login(Credentials credentials) {
            this.credentials = credentials;
        }

        @Override
        public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withCallCredentials(this));
        }

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
            try {
                applier.apply(login(credentials));
            } catch (CredentialsException e) {
                applier.fail(Status.UNAUTHENTICATED.withDescription(e.getMessage()));
            }
        }
    }
}
