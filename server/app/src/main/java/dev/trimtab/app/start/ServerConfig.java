package dev.trimtab.app.start;

import static dev.trimtab.connections.Tls.trusting;

import dev.trimtab.access.audit.AuditSettings;
import dev.trimtab.access.identity.ClientCertificates;
import dev.trimtab.access.oidc.OidcSettings;
import dev.trimtab.access.oidc.PersonClaim;
import dev.trimtab.access.policy.OpaSettings;
import dev.trimtab.api.gnmi.GnmiSettings;
import dev.trimtab.api.rest.http.HttpSettings;
import dev.trimtab.api.rest.http.Proxies;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.TlsSettings;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.instruments.TelemetrySettings;
import dev.trimtab.instruments.trace.OtlpSettings;
import dev.trimtab.model.TargetId;
import dev.trimtab.onboarding.yang.YangRepositories;
import dev.trimtab.pluginhost.HookClient;
import dev.trimtab.pluginhost.PluginClient;
import dev.trimtab.plugins.PluginBounds;
import dev.trimtab.plugins.PluginConfig;
import dev.trimtab.plugins.PluginTls;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.adapter.AdapterConfig;
import dev.trimtab.store.backup.BackupSchedule;
import dev.trimtab.store.node.ClusterSettings;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one server process, read once at start; a wrong or unknown setting stops the start.
 *
 * <p>The file has one {@code key = value} a line. Relative paths are relative to the folder the server is started in.
 *
 * @param data folder of the log, the users and the keys; {@code data}, default {@code data}
 * @param dataKey the file with the key by which the data is encrypted; {@code data-key}, default beside the data folder, with its name and {@code
 *     .key}
 * @param credentials folder with what the server shows to backends; {@code credentials}, default {@code credentials}
 * @param plugins the code of models beyond the program's own
 * @param adapters those that run inside the server
 * @param gnmi where gNMI is served; {@code gnmi-address}, {@code gnmi-port}, default 127.0.0.1 and 9339
 * @param gnmiTarget the target of gNMI requests that name none; {@code gnmi-target}, without it they are refused
 * @param rest where REST is served; {@code rest-address}, {@code rest-port}, default 127.0.0.1 and 8080
 * @param callHome where the leader takes the calls of NETCONF devices; {@code call-home-port}, without it nowhere
 * @param http how REST is served
 * @param tls certificate and key; {@code tls-certificate} and {@code tls-key}, both or neither; without them the server binds to
 *     loopback addresses only
 * @param clients the certificates of gNMI clients that say who they are; {@code client-authorities}, without it they say nothing
 * @param oidc the identity provider; {@code oidc-issuer}, without it only the server's own users sign in
 * @param outboundProxy the company's proxy; {@code outbound-proxy}, without it the JVM's options apply
 * @param yangRepositories where the server may fetch the YANG of gNMI devices; {@code yang-repositories}
 * @param audit how much of the audit record is kept
 * @param opa the Open Policy Agent server that decides who may do what; {@code opa-url}, {@code opa-timeout-ms}, {@code opa-cache-seconds};
 *     without the first the server decides by itself
 * @param cluster of a node of a cluster; {@code cluster-address}, without it the server is a single node
 * @param backups those that the server takes by itself; {@code backup-folder}, without it there are none
 * @param telemetry metrics, the format of the log, and traces
 * @param certificates the files that the settings {@code *-certificate} and {@code *-authorities} name
 * @param limits the bounds
 * @param shown the settings that were given, for a bug report. Only numbers and listening addresses have their values
 */
public record ServerConfig(
        Path data,
        DataKeyFile dataKey,
        Path credentials,
        PluginConfig plugins,
        AdapterConfig adapters,
        Address gnmi,
        Optional<TargetId> gnmiTarget,
        Address rest,
        Optional<Address> callHome,
        HttpSettings http,
        Optional<TlsSettings> tls,
        Optional<ClientCertificates> clients,
        Optional<OidcSettings> oidc,
        Optional<OutboundProxy.Settings> outboundProxy,
        YangRepositories yangRepositories,
        AuditSettings audit,
        Optional<OpaSettings> opa,
        Optional<ClusterSettings> cluster,
        Optional<BackupSchedule> backups,
        TelemetrySettings telemetry,
        CertificateFiles certificates,
        Limits limits,
        List<String> shown) {

    /** Matches an origin as a browser sends it: without a default port, path or capital letters. */
    private static final Pattern ORIGIN = Pattern.compile("https?://[a-z0-9.\\-\\[\\]:]+");

    /** An address and a port to listen at; port 0 is any that is free. */
    public record Address(String host, int port) {
        /** Returns the address as it stands in a URL, where an IPv6 address has brackets. */
        public String inUrl(int usedPort) {
            return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + usedPort;
        }
    }

    /**
     * The bounds.
     *
     * @param messageBytesMax largest request; {@code message-bytes-max}, 4 KiB to 1 GiB, default 64 MiB
     * @param setOperationsMax most operations in one Set; {@code set-operations-max}, default 100,000
     * @param commitTimeout longest wait for a commit; {@code commit-timeout-ms}, default 5 s
     * @param tokenLifetime how long a token of the server is good; {@code token-lifetime-minutes}, default 12 h
     * @param changesHeld newest changes held for followers; {@code changes-held}, default 16,384
     * @param eventStreamsMax most streams of events at a time; {@code event-streams-max}, default 200
     * @param reportedLeavesMax most leaves of state that one backend reports; {@code reported-leaves-max}, default 100,000
     * @param models bounds of the models that are added; {@code models-max}, {@code model-characters-max}, {@code
     *     model-sources-max} and {@code model-nodes-max}, default 100, 32 Mi, 10,000 and what the heap allows
     */
    public record Limits(
            int messageBytesMax,
            int setOperationsMax,
            Duration commitTimeout,
            Duration tokenLifetime,
            int changesHeld,
            int eventStreamsMax,
            int reportedLeavesMax,
            ModelBounds models) {}

    /** What the gNMI edge needs of them. */
    public GnmiSettings ofGnmi() {
        GnmiSettings settings = GnmiSettings.at(gnmi.host(), gnmi.port())
                .withMessageBytesMax(limits.messageBytesMax())
                .withTarget(gnmiTarget.orElse(null));
        return tls.map(files -> settings.with(new GnmiSettings.Tls(
                        files.certificate(),
                        files.key(),
                        clients.map(ClientCertificates::authorities).orElse(null))))
                .orElse(settings);
    }

    /** What the REST edge needs of them. */
    public RestSettings ofRest() {
        return new RestSettings(rest.host(), rest.port(), tls, http, limits.messageBytesMax());
    }

    /** The embedded defaults. */
    public static ServerConfig defaults() {
        return parse(Map.of());
    }

    /**
     * Reads the settings of a file and of the {@code TRIMTAB_*} variables, which override the file's.
     *
     * @throws StartException in one sentence, for a file that cannot be read, an unknown setting in it, or a wrong value
     */
    public static ServerConfig read(Optional<Path> file, Map<String, String> environment, Consumer<String> warn) {
        Map<String, String> variables = SettingsVariables.read(environment, keys(), warn);
        Map<String, String> values = merged(file, variables, warn);
        Path current = Path.of("").toAbsolutePath();
        if (!Files.isWritable(current)) {
            values.putAll(UserFolders.insteadOf(current, values.keySet(), environment, warn));
        }
        try {
            return parse(values);
        } catch (StartException e) {
            String message = String.valueOf(e.getMessage());
            String origins = variables.keySet().stream()
                    .filter(key -> message.contains("setting " + key + " "))
                    .map(key -> " (" + key + " comes from " + SettingsVariables.name(key) + ")")
                    .collect(Collectors.joining());
            throw new StartException(message + origins, e);
        }
    }

    private static Map<String, String> merged(
            Optional<Path> file, Map<String, String> variables, Consumer<String> warn) {
        Map<String, String> values = new TreeMap<>();
        file.ifPresent(path -> values.putAll(SettingsFile.read(path, warn)));
        variables.forEach((key, value) -> {
            @Nullable String ofFile = values.put(key, value);
            if (ofFile != null && !ofFile.equals(value)) {
                warn.accept("variable " + SettingsVariables.name(key) + " overrides setting " + key + " of "
                        + file.orElseThrow());
            }
        });
        return values;
    }

    /** As {@link #read}, but only the settings that {@code trimtab cluster} needs. */
    public static ClusterSettings.Client readClusterClient(
            Optional<Path> file, Map<String, String> environment, Consumer<String> warn) {
        return ClusterOptions.client(
                new Settings(merged(file, SettingsVariables.read(environment, keys(), warn), warn)));
    }

    /** The keys of all settings. */
    private static Set<String> keys() {
        return definitions().keySet();
    }

    /** What the parser knows of a setting; each part is empty where it has none. */
    record Definition(String fallback, String range) {}

    /** All settings by their keys, but those of adapters. */
    static Map<String, Definition> definitions() {
        var settings = new Settings(Map.of());
        var _ = parse(settings);
        Map<String, Definition> all = new TreeMap<>();
        settings.known.forEach(key -> all.put(
                key, new Definition(settings.defaults.getOrDefault(key, ""), settings.ranges.getOrDefault(key, ""))));
        return all;
    }

    /**
     * Settings from their texts.
     *
     * @throws StartException in one sentence, for a wrong or unknown setting
     */
    public static ServerConfig parse(Map<String, String> values) {
        try {
            return parse(new Settings(values));
        } catch (CredentialsException e) {
            throw new StartException(e.getMessage(), e);
        }
    }

    private static ServerConfig parse(Settings settings) {
        Optional<TlsSettings> tls = settings.tls();
        var config = new ServerConfig(
                Path.of(settings.text("data", "data")),
                settings.dataKey(Path.of(settings.text("data", "data"))),
                Path.of(settings.text("credentials", "credentials")),
                settings.plugins(),
                settings.adapters(Path.of(settings.text("data", "data"))),
                new Address(settings.text("gnmi-address", "127.0.0.1"), settings.number("gnmi-port", 0, 65535, 9339)),
                settings.target("gnmi-target"),
                new Address(settings.text("rest-address", "127.0.0.1"), settings.number("rest-port", 0, 65535, 8080)),
                settings.callHome(),
                new HttpSettings(
                        settings.origins("rest-origins"),
                        settings.url("rest-url"),
                        settings.proxies("rest-proxies"),
                        settings.number("rest-compression-level", 0, 9, 6),
                        settings.number("rest-requests-per-second", 0, 1_000_000, 0)),
                tls,
                settings.clients(),
                settings.oidc(),
                ProxyOptions.read(settings),
                settings.yangRepositories(),
                new AuditSettings(
                        settings.number("audit-days", 1, 36_500, 365),
                        (long) settings.number("audit-mebibytes", 32, 1 << 20, 1024) << 20),
                settings.opa(),
                ClusterOptions.read(settings),
                settings.backups(Path.of(settings.text("data", "data"))),
                settings.telemetry(),
                CertificateFiles.among(settings.values),
                new Limits(
                        settings.number("message-bytes-max", 4096, 1 << 30, 64 << 20),
                        settings.number("set-operations-max", 1, 1_000_000, 100_000),
                        Duration.ofMillis(settings.number("commit-timeout-ms", 100, 600_000, 5000)),
                        Duration.ofMinutes(settings.number("token-lifetime-minutes", 1, 525_600, 720)),
                        settings.number("changes-held", 16, 10_000_000, 16_384),
                        settings.number("event-streams-max", 1, 10_000, 200),
                        settings.number("reported-leaves-max", 1, 10_000_000, Southbound.REPORTED_LEAVES_DEFAULT),
                        new ModelBounds(
                                settings.number("models-max", 0, 10_000, ModelBounds.DEFAULT.modelsMax()),
                                settings.number(
                                        "model-characters-max", 1, 1 << 30, ModelBounds.DEFAULT.charactersMax()),
                                settings.number("model-sources-max", 1, 1_000_000, ModelBounds.DEFAULT.sourcesMax()),
                                settings.number("model-nodes-max", 1, 100_000_000, ModelBounds.DEFAULT.nodesMax()))),
                settings.shown());
        settings.refuseUnknown();
        config.requireLoopbackWithoutTls();
        return config;
    }

    private void requireLoopbackWithoutTls() {
        for (Address address : List.of(gnmi, rest)) {
            if (tls.isEmpty() && !isLoopback(address.host())) {
                throw new StartException("the server would listen at " + address.host()
                        + " without TLS; set tls-certificate and tls-key, or use a loopback address");
            }
        }
    }

    /** Returns whether a host is this machine by its text alone. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost") || host.matches("\\[?::1]?") || host.matches("127(\\.\\d{1,3}){3}");
    }

    /** Takes settings out one by one, so that what is left over is unknown. */
    static final class Settings {
        private final Map<String, String> values;
        private final Set<String> known = new TreeSet<>();
        private final Map<String, String> defaults = new TreeMap<>();
        private final Map<String, String> ranges = new TreeMap<>();

        Settings(Map<String, String> values) {
            this.values = values;
        }

        /** Called when all settings have been read, since only then it is known which ones are numbers. */
        List<String> shown() {
            return values.keySet().stream()
                    .sorted()
                    .map(key -> key + " = "
                            + (ranges.containsKey(key) || key.matches("[a-z-]+-address|log-format")
                                    ? values.get(key)
                                    : "(set)"))
                    .toList();
        }

        String text(String key, String fallback) {
            known.add(key);
            defaults.put(key, fallback);
            String value = values.getOrDefault(key, fallback);
            if (value.isEmpty()) {
                throw new StartException("setting " + key + " is empty");
            }
            return value;
        }

        /** Who copies the data folder must not copy the key with it. */
        DataKeyFile dataKey(Path data) {
            Path folder = data.toAbsolutePath().normalize();
            @Nullable String given = ClusterOptions.dataKey(this);
            Path file = given == null
                    ? folder.resolveSibling(folder.getFileName() + ".key")
                    : Path.of(given).toAbsolutePath().normalize();
            if (file.startsWith(folder)) {
                throw new StartException("setting data-key names " + file
                        + ", which is in the data folder; the key has to lie elsewhere");
            }
            return new DataKeyFile(file);
        }

        YangRepositories yangRepositories() {
            Tls tls = file("yang-repository-authorities").map(Tls::trusting).orElse(Tls.DEFAULT);
            long bytesMax = (long) number("yang-download-mebibytes", 1, 16_384, 256) << 20;
            try {
                return new YangRepositories(
                        YangRepositories.parse(text("yang-repositories", YangRepositories.KNOWN)), tls, bytesMax);
            } catch (IllegalArgumentException e) {
                throw new StartException("setting yang-repositories is wrong: " + e.getMessage(), e);
            }
        }

        Optional<Address> callHome() {
            var address = new Address(text("call-home-address", "0.0.0.0"), number("call-home-port", 0, 65535, 0));
            if (values.containsKey("call-home-address") && !values.containsKey("call-home-port")) {
                throw new StartException("setting call-home-address needs call-home-port, which is usually 4334");
            }
            return Optional.of(address).filter(_ -> address.port() != 0);
        }

        Optional<BackupSchedule> backups(Path data) {
            @Nullable String folder = optional("backup-folder");
            var interval = Duration.ofMinutes(number("backup-interval-minutes", 1, 525_600, 1440));
            int keep = number("backup-keep", 1, 10_000, 7);
            if (folder == null) {
                if (values.containsKey("backup-interval-minutes") || values.containsKey("backup-keep")) {
                    throw new StartException(
                            "setting backup-folder is missing, and the other settings of backups need it");
                }
                return Optional.empty();
            }
            Path path = Path.of(folder).toAbsolutePath().normalize();
            if (path.startsWith(data.toAbsolutePath().normalize())) {
                throw new StartException("setting backup-folder names " + path
                        + ", which is in the data folder; backups have to lie elsewhere");
            }
            return Optional.of(new BackupSchedule(path, interval, keep));
        }

        int number(String key, int min, int max, int fallback) {
            ranges.put(key, min + " to " + max);
            String text = text(key, Integer.toString(fallback));
            try {
                int number = Integer.parseInt(text);
                if (number >= min && number <= max) {
                    return number;
                }
            } catch (NumberFormatException e) {
                throw new StartException("setting " + key + " is not a number: '" + text + "'", e);
            }
            throw new StartException("setting " + key + " is " + text + "; it must be " + min + " to " + max);
        }

        Optional<TargetId> target(String key) {
            @Nullable String name = optional(key);
            try {
                return Optional.ofNullable(name).map(TargetId::new);
            } catch (IllegalArgumentException e) {
                throw new StartException("setting " + key + " names no target: " + e.getMessage(), e);
            }
        }

        /** Origins with commas between them. */
        Set<String> origins(String key) {
            @Nullable String text = optional(key);
            Set<String> origins = new TreeSet<>();
            for (String origin : text == null ? new String[0] : text.split("\\s*,\\s*", -1)) {
                if (!ORIGIN.matcher(origin).matches() || !origins.add(origin)) {
                    throw new StartException("setting " + key + " has '" + origin
                            + "', which is no origin such as https://portal.example.org, or is there twice");
                }
            }
            return origins;
        }

        Proxies proxies(String key) {
            @Nullable String text = optional(key);
            try {
                return new Proxies(text == null ? List.of() : List.of(text.split("\\s*,\\s*", -1)));
            } catch (IllegalArgumentException e) {
                throw new StartException("setting " + key + " has " + e.getMessage(), e);
            }
        }

        /** The address of a server, without a path. */
        Optional<URI> url(String key) {
            @Nullable String url = optional(key);
            if (url != null && !ORIGIN.matcher(url).matches()) {
                throw new StartException("setting " + key + " is '" + url
                        + "', which is no address such as https://trimtab.example.org");
            }
            return Optional.ofNullable(url).map(URI::create);
        }

        TelemetrySettings telemetry() {
            String format = text("log-format", "text");
            if (!format.matches("text|json")) {
                throw new StartException("setting log-format is '" + format + "'; it must be text or json");
            }
            return new TelemetrySettings(
                    text("metrics-address", "127.0.0.1"),
                    number("metrics-port", 0, 65535, 0),
                    format.equals("json"),
                    otlp());
        }

        private Optional<OtlpSettings> otlp() {
            @Nullable String endpoint = optional("otlp-endpoint");
            Optional<Path> headers = file("otlp-headers");
            Optional<Path> authorities = file("otlp-authorities");
            Optional<OtlpSettings.ClientCertificate> client = otlpClient();
            int percent = number("otlp-sample-percent", 0, 100, 100);
            if (endpoint == null) {
                if (headers.isPresent() || authorities.isPresent() || client.isPresent()) {
                    throw new StartException(
                            "setting otlp-endpoint is missing, and its headers and certificates need it");
                }
                return Optional.empty();
            }
            if (!endpoint.matches(ORIGIN + "(/[\\w.~-]+)*") || endpoint.endsWith("/v1/traces")) {
                throw new StartException("setting otlp-endpoint is '" + endpoint
                        + "', which is no address such as https://collector.example.org:4318, without /v1/traces");
            }
            if (authorities.isPresent() && !endpoint.startsWith("https:")) {
                throw new StartException("setting otlp-authorities needs an otlp-endpoint with https");
            }
            if (client.isPresent() && !endpoint.startsWith("https:")) {
                throw new StartException("setting otlp-certificate needs an otlp-endpoint with https");
            }
            return Optional.of(new OtlpSettings(
                    URI.create(endpoint),
                    headers,
                    authorities,
                    client,
                    percent,
                    ClusterOptions.name(values.get("cluster-name"))));
        }

        private Optional<OtlpSettings.ClientCertificate> otlpClient() {
            Optional<Path> certificate = file("otlp-certificate");
            Optional<Path> key = file("otlp-key");
            if (certificate.isPresent() != key.isPresent()) {
                throw new StartException("settings otlp-certificate and otlp-key need each other");
            }
            return certificate.map(file -> new OtlpSettings.ClientCertificate(file, key.orElseThrow()));
        }

        Optional<TlsSettings> tls() {
            @Nullable String certificate = optional("tls-certificate");
            @Nullable String key = optional("tls-key");
            if (certificate == null && key == null) {
                return Optional.empty();
            }
            if (certificate == null || key == null) {
                throw new StartException("settings tls-certificate and tls-key go together; one is missing");
            }
            var tls = new TlsSettings(readable("tls-certificate", certificate), readable("tls-key", key));
            CertifiedKey.readValid(tls.certificate(), tls.key()); // finds out now what is wrong with them
            return Optional.of(tls);
        }

        Optional<ClientCertificates> clients() {
            Optional<Path> authorities = file("client-authorities");
            String name = text("client-name", "CN");
            String groups = text("client-groups", "O");
            if (authorities.isPresent() && values.get("tls-certificate") == null) {
                throw new StartException("setting client-authorities needs tls-certificate and tls-key: without TLS no"
                        + " client shows a certificate");
            }
            return authorities.map(file -> new ClientCertificates(file, name, groups));
        }

        Optional<OidcSettings> oidc() {
            @Nullable String issuer = optional("oidc-issuer");
            var oidc = new OidcSettings(
                    issuer == null
                            ? URI.create("")
                            : trusted("oidc-issuer", issuer, "https://keycloak.example.org/realms/trimtab"),
                    text("oidc-audience", "trimtab"),
                    text("oidc-client", "trimtab"),
                    file("oidc-client-secret"),
                    List.of(text("oidc-groups-claim", "groups").split("\\s*,\\s*", -1)),
                    text("oidc-name-claim", "preferred_username"),
                    file("oidc-authorities").map(file -> trusting(file).context()),
                    scopes("oidc-scopes"),
                    personClaim("oidc-person-claim"),
                    Optional.ofNullable(optional("oidc-roc-client")));
            if (issuer == null && values.keySet().stream().anyMatch(key -> key.startsWith("oidc-"))) {
                throw new StartException("setting oidc-issuer is missing, and the other settings of oidc need it");
            }
            return Optional.of(oidc).filter(_ -> issuer != null);
        }

        private Optional<PersonClaim> personClaim(String key) {
            @Nullable String text = optional(key);
            try {
                return Optional.ofNullable(text).map(PersonClaim::parse);
            } catch (IllegalArgumentException e) {
                throw new StartException("setting " + key + " is '" + text + "'; " + e.getMessage(), e);
            }
        }

        /** Scopes of OAuth with spaces or commas between them. */
        private List<String> scopes(String key) {
            String text = text(key, "openid profile");
            List<String> scopes = List.of(text.split("[\\s,]+", -1));
            if (!scopes.contains("openid")
                    || !scopes.stream().allMatch(scope -> scope.matches("[!#-\\[\\]-~]{1,200}"))) {
                throw new StartException("setting " + key + " is '" + text
                        + "'; it must be scopes with openid among them, such as: openid profile groups");
            }
            return scopes;
        }

        /** The address of a server that decides who may do what: whoever can change its answers may do everything. */
        private static URI trusted(String key, String text, String example) {
            try {
                URI address = URI.create(text);
                @Nullable String host = address.getHost();
                boolean isSafe = "https".equals(address.getScheme())
                        || ("http".equals(address.getScheme()) && host != null && isLoopback(host));
                if (isSafe && host != null && address.getRawUserInfo() == null && address.getRawQuery() == null) {
                    return address;
                }
            } catch (IllegalArgumentException _) {
                // Told below.
            }
            throw new StartException("setting " + key + " is '" + text + "'; it must be an https address such as "
                    + example + ", or an http address of this machine");
        }

        Optional<Path> file(String key) {
            return Optional.ofNullable(optional(key)).map(file -> readable(key, file));
        }

        Optional<OpaSettings> opa() {
            @Nullable String url = optional("opa-url");
            var timeout = Duration.ofMillis(number("opa-timeout-ms", 10, 60_000, 1000));
            var keptFor = Duration.ofSeconds(number("opa-cache-seconds", 1, 3600, 10));
            Optional<Path> token = file("opa-token");
            Optional<Path> authorities = file("opa-authorities");
            Optional<Path> certificate = file("opa-certificate");
            Optional<Path> key = file("opa-key");
            boolean hasTls = authorities.isPresent() || certificate.isPresent() || key.isPresent();
            if (url == null) {
                if (hasTls || token.isPresent()) {
                    throw new StartException("setting opa-url is missing, and the credentials for OPA need it");
                }
                return Optional.empty();
            }
            URI address = trusted("opa-url", url, "https://opa.example.org:8181");
            if (hasTls && !address.getScheme().equals("https")) {
                throw new StartException("settings opa-authorities and opa-certificate need an opa-url with https");
            }
            if (certificate.isPresent() != key.isPresent()) {
                throw new StartException("settings opa-certificate and opa-key go together; one is missing");
            }
            var _ = token.map(file -> CredentialFile.read(file).token()); // finds out now what is wrong with it
            Optional<SSLContext> tls = OpaSettings.tls(
                    authorities, certificate.map(file -> CertifiedKey.readValid(file, key.orElseThrow())));
            return Optional.of(new OpaSettings(address, timeout, keptFor, token, tls));
        }

        /** Each adapter checks its own settings when it starts. The cache is not encrypted, so it is not in the data folder. */
        AdapterConfig adapters(Path data) {
            Map<String, Map<String, String>> ofAdapters = new TreeMap<>();
            for (String key : values.keySet()) {
                Matcher parts = AdapterConfig.KEY.matcher(key);
                if (parts.matches()) {
                    ofAdapters
                            .computeIfAbsent(parts.group(1), _ -> new TreeMap<>())
                            .put(parts.group(2), text(key, ""));
                }
            }
            Path folder = data.toAbsolutePath().normalize();
            return new AdapterConfig(Path.of(text("adapter-cache", folder + ".cache")), ofAdapters);
        }

        PluginConfig plugins() {
            @Nullable String authorities = optional("plugin-authorities");
            @Nullable String certificate = optional("plugin-certificate");
            @Nullable String key = optional("plugin-key");
            var given = Stream.of(authorities, certificate, key).filter(Objects::nonNull);
            long count = given.count();
            if (count != 0 && count != 3) {
                throw new StartException(
                        "settings plugin-authorities, plugin-certificate and plugin-key go together; one is missing");
            }
            Optional<PluginTls> hosts = authorities == null || certificate == null || key == null
                    ? Optional.empty()
                    : Optional.of(new PluginTls(
                            readable("plugin-authorities", authorities),
                            readable("plugin-certificate", certificate),
                            readable("plugin-key", key)));
            var hooks = new HookClient(
                    Duration.ofMillis(number("plugin-timeout-ms", 10, 600_000, 5000)),
                    number("plugin-answer-bytes-max", 4096, 1 << 30, 16 << 20));
            return new PluginConfig(
                    Path.of(text("plugins", "plugins")), hosts, new PluginBounds(PluginClient.DEFAULT, hooks));
        }

        @Nullable String optional(String key) {
            known.add(key);
            return values.get(key);
        }

        private static Path readable(String key, String value) {
            Path file = Path.of(value);
            if (!Files.isReadable(file)) {
                throw new StartException("setting " + key + " names a file that cannot be read: " + value);
            }
            return file;
        }

        boolean hasAny(String prefix) {
            return values.keySet().stream().anyMatch(key -> key.startsWith(prefix));
        }

        void refuseUnknown() {
            for (String key : values.keySet()) {
                if (!known.contains(key)) {
                    throw new StartException("setting " + key + " is unknown; the settings are " + known);
                }
            }
        }
    }
}
