package dev.trimtab.southbound.gnmi;

import com.google.common.net.HostAndPort;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.connections.proxy.ProxyException;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.DeviceProfile;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ProxyDetector;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Opens channels to one backend over the network, each with the credentials as they are at that moment. Thread-safe. */
final class NetworkDialer implements Dialer {
    /** After this much silence a backend is pinged. If it does not answer that either, the connection is dropped. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration HEARTBEAT = SILENCE.minusSeconds(5);

    /** The heartbeat interval for a device that closes idle connections. Such a device counts calls as activity, but not pings. */
    private static final Duration QUICK_HEARTBEAT = Duration.ofSeconds(2);

    private static final Metadata.Key<String> USERNAME = Metadata.Key.of("username", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> PASSWORD = Metadata.Key.of("password", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final ConnectionSettings settings;
    private final TlsContexts contexts;
    private final int messageBytesMax;
    private final Executor reports;
    private final CredentialSource source;
    private final Proxies proxies;

    /**
     * Creates a dialer.
     *
     * @param reports deals with what backends report
     */
    NetworkDialer(
            ConnectionSettings settings,
            TlsContexts contexts,
            CredentialSource source,
            Proxies proxies,
            int messageBytesMax,
            Executor reports) {
        this.proxies = proxies;
        this.reports = reports;
        this.settings = settings;
        this.contexts = contexts;
        this.messageBytesMax = messageBytesMax;
        this.source = source;
    }

    @Override
    public List<String> addresses() {
        return settings.addresses();
    }

    @Override
    public ManagedChannel open(String address) throws DialException {
        return open(
                address,
                settings.profile().has(DeviceProfile.Habit.CLOSES_IDLE_CONNECTIONS) ? QUICK_HEARTBEAT : HEARTBEAT,
                _ -> {});
    }

    @Override
    public ManagedChannel openForReports(String address) throws DialException {
        return open(address, HEARTBEAT, builder -> builder.executor(reports));
    }

    @Override
    public Channel reporting(Channel channel) {
        return ClientInterceptors.intercept(channel, new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return next.newCall(method, options.withExecutor(reports));
            }
        });
    }

    private ManagedChannel open(String address, Duration heartbeat, Consumer<NettyChannelBuilder> more)
            throws DialException {
        var opened = new CompletableFuture<ManagedChannel>();
        NettyChannelBuilder builder = builder(address, () -> opened.join().shutdown());
        more.accept(builder);
        opened.complete(builder.build());
        return Heartbeat.on(opened.join(), heartbeat);
    }

    /** @param giveUp ends the channel */
    private NettyChannelBuilder builder(String address, Runnable giveUp) throws DialException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address, settings.port())
                .maxInboundMessageSize(messageBytesMax)
                .intercept(AnswerBounds.OTHERS)
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(settings.connectTimeout().toMillis()))
                .keepAliveTime(SILENCE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(10, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .idleTimeout(3650, TimeUnit.DAYS);
        if (settings.proxy() != null) {
            builder.proxyDetector(through(settings.proxy(), address));
        }
        if (!settings.security().tls()) {
            return builder.usePlaintext();
        }
        if (settings.security().name() != null) {
            builder.overrideAuthority(settings.security().name());
        }
        try {
            String name = settings.security().credentials();
            Credentials credentials = name == null
                    ? Credentials.of("", Map.of())
                    : source.named(name).memoized();
            String place = CertificatePins.place(address, settings.port(), settings.proxy());
            TlsContexts.Made tls = contexts.of(credentials, place);
            if (name != null) {
                login(credentials, address, tls.trusted()); // fails now if the credential files are wrong
                builder.intercept(new Login(name, address, place, tls.trusted(), giveUp));
            }
            return builder.sslContext(tls.context());
        } catch (IllegalArgumentException | SSLException e) {
            throw new DialException(String.valueOf(e.getMessage()));
        }
    }

    private ProxyDetector through(String proxy, String address) throws DialException {
        try {
            var route = HttpConnectProxiedSocketAddress.newBuilder()
                    .setProxyAddress(proxies.bridge(proxy).address())
                    .setTargetAddress(InetSocketAddress.createUnresolved(address, settings.port()))
                    .build();
            return _ -> route;
        } catch (ProxyException e) {
            throw new DialException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * The login that each call carries. Anyone who may configure targets chooses the address, so a secret goes only to a backend whose
     * certificate the same credentials pin, or their CA has signed.
     */
    private Metadata login(Credentials credentials, String address, TlsContexts.Trusted trusted) {
        String username = credentials.line("username");
        String password = credentials.line("password");
        String token = credentials.line("token");
        if (username.isEmpty() != password.isEmpty()) {
            throw credentials.problem("username and password go together; one is missing");
        }
        var login = new Metadata();
        if (!username.isEmpty()) {
            login.put(USERNAME, username);
            login.put(PASSWORD, password);
        }
        if (!token.isEmpty()) {
            login.put(AUTHORIZATION, "Bearer " + token);
        }
        if (!login.keys().isEmpty() && trusted.isEmpty()) {
            throw credentials.problem("a password or a token needs a ca.crt beside it, or a pin for this address:"
                    + " it is sent to nobody else. " + pinCommand(credentials, address) + " pins the certificate");
        }
        return login;
    }

    private String pinCommand(Credentials credentials, String address) {
        String device = HostAndPort.fromParts(address, settings.port()).toString();
        return CertificatePins.command(credentials, device, settings.proxy());
    }

    private String pinCommand(String address) {
        String name = settings.security().credentials();
        try {
            return name == null ? "" : pinCommand(source.named(name), address);
        } catch (CredentialsException _) {
            return "'trimtab credentials set'";
        }
    }

    /** A token or a certificate has no username, so the name of its credentials stands for it. */
    @Override
    public String login() throws DialException {
        String name = settings.security().credentials();
        if (name == null || !settings.security().tls()) {
            return "";
        }
        try {
            String username = source.recent(name).line("username");
            return username.isEmpty() ? name : username;
        } catch (CredentialsException e) {
            throw new DialException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String explain(String address, Status status) {
        return Optional.ofNullable(settings.proxy())
                .flatMap(proxy -> proxies.problem(proxy, address, settings.port()))
                .orElseGet(() -> ConnectionProblem.of(address, settings, status, pinCommand(address)));
    }

    /**
     * Sends name and password, or the token, with each call. When the credentials have another CA certificate or pin than the backend was
     * checked against, it sends nothing and gives up the channel.
     */
    private final class Login extends CallCredentials implements ClientInterceptor {
        private final String name;
        private final String address;
        private final String place;
        private final TlsContexts.Trusted trusted;
        private final Runnable giveUp;

        /**
         * The credential files that were last found to give this trust. They are cached, because parsing the pins of a whole fleet costs
         * more than a call.
         */
        private volatile List<Optional<String>> checked = List.of();

        Login(String name, String address, String place, TlsContexts.Trusted trusted, Runnable giveUp) {
            this.name = name;
            this.address = address;
            this.place = place;
            this.trusted = trusted;
            this.giveUp = giveUp;
        }

        @Override
        public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withCallCredentials(this));
        }

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
            try {
                Credentials now = source.recent(name);
                boolean isTrusted = isTrustedBy(now);
                if (!isTrusted) { // the channel may be newer than those
                    now = source.named(name).memoized();
                    isTrusted = isTrustedBy(now);
                }
                if (isTrusted) {
                    applier.apply(login(now, address, trusted));
                } else {
                    applier.fail(Status.UNAVAILABLE.withDescription(Dialer.NEW_AUTHORITY));
                    giveUp.run();
                }
            } catch (CredentialsException e) {
                applier.fail(Status.UNAUTHENTICATED.withDescription(e.getMessage()));
            }
        }

        private boolean isTrustedBy(Credentials credentials) {
            List<Optional<String>> texts = Stream.of("ca.crt", CertificatePins.FILE)
                    .map(file -> credentials.files().apply(file).map(CredentialFile::text))
                    .toList();
            boolean isTrusted = texts.equals(checked)
                    || TlsContexts.Trusted.by(credentials, place).equals(trusted);
            checked = isTrusted ? texts : List.of();
            return isTrusted;
        }
    }
}
