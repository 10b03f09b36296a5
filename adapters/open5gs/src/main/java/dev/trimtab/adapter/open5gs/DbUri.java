package dev.trimtab.adapter.open5gs;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.mongodb.AuthenticationMechanism;
import com.mongodb.ServerAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A connection string, as the core has it in {@code db_uri}, without a login. The driver's parser does not serve here: it skips unknown
 * options, sorts the hosts, and quotes its input in errors.
 *
 * @param address the first host and the database. The ledger knows the database by it, so further hosts and options change no key
 * @param options by their names in lower case
 */
record DbUri(String text, URI address, List<ServerAddress> hosts, Map<String, String> options) {
    private static final int LENGTH_MAX = 4096;

    /** As many as a replica set can have. */
    private static final int HOSTS_MAX = 50;

    private static final String FORM = "write the database of Open5GS as mongodb://HOST:PORT/open5gs";
    private static final Pattern PARTS = Pattern.compile("mongodb://([^/@]+)/([\\w-]{1,63})/?(?:\\?(.*))?");
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?");

    private record Values(String pattern, String description) {}

    private static final Values TRUTH = new Values("(?i)true|false", "true or false");
    private static final Map<String, Values> USED = Map.of(
            "replicaset",
            new Values(".+", "a name"),
            "authsource",
            new Values("[\\w-]{1,63}", "the name of a database"),
            "authmechanism",
            new Values("SCRAM-SHA-(1|256)", "SCRAM-SHA-1 or SCRAM-SHA-256"),
            "tls",
            TRUTH,
            "directconnection",
            TRUTH,
            "serverselectiontryonce",
            TRUTH,
            "wtimeoutms",
            new Values("\\d{1,9}", "a number"));

    /** They tune the core's own client. */
    private static final Set<String> UNUSED = Set.of(
            "appname",
            "compressors",
            "connecttimeoutms",
            "heartbeatfrequencyms",
            "journal",
            "localthresholdms",
            "maxidletimems",
            "maxpoolsize",
            "maxstalenessseconds",
            "minpoolsize",
            "readconcernlevel",
            "readpreference",
            "readpreferencetags",
            "retryreads",
            "retrywrites",
            "serverselectiontimeoutms",
            "sockettimeoutms",
            "w",
            "waitqueuetimeoutms",
            "zlibcompressionlevel");

    /** @throws IllegalArgumentException with a message that repeats no value, since one may be a password */
    static DbUri parse(String text) {
        require(text.length() <= LENGTH_MAX, "a connection string has at most " + LENGTH_MAX + " characters");
        require(
                !text.startsWith("mongodb+srv:"),
                "mongodb+srv is not supported; list the hosts of its SRV record, as in mongodb://A,B,C/open5gs?tls=true");
        Matcher parts = PARTS.matcher(text);
        require(parts.matches(), FORM + "; a login belongs into the credentials of connectivity-service/open5gs");
        List<String> hosts = Splitter.on(',').splitToList(parts.group(1));
        require(hosts.size() <= HOSTS_MAX, "a connection string has at most " + HOSTS_MAX + " hosts");
        List<ServerAddress> servers = hosts.stream().map(DbUri::host).distinct().toList();
        var uri = new DbUri(
                text,
                URI.create("mongodb://" + hosts.getFirst() + "/" + parts.group(2)),
                servers,
                parseOptions(Strings.nullToEmpty(parts.group(3))));
        require(!uri.isDirect() || servers.size() == 1, "directConnection=true allows only one host");
        return uri;
    }

    private static ServerAddress host(String text) {
        String problem = "a host or its port is not valid; " + FORM;
        require(HOST.matcher(text).matches(), problem);
        try {
            URI host = new URI("mongodb://" + text).parseServerAuthority();
            require(host.getPort() <= 0xffff, problem);
            return new ServerAddress(text);
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static Map<String, String> parseOptions(String query) {
        Map<String, String> options = new TreeMap<>();
        for (String pair : Splitter.on('&').omitEmptyStrings().split(query)) {
            require(
                    pair.matches("\\w{1,63}=(?:[^%;]|%\\p{XDigit}{2})*+"),
                    "write the options as NAME=VALUE&NAME=VALUE");
            String written = pair.substring(0, pair.indexOf('='));
            String name = written.toLowerCase(Locale.ROOT).replaceFirst("^ssl", "tls");
            String value =
                    URLDecoder.decode(pair.substring(written.length() + 1).replace("+", "%2B"), StandardCharsets.UTF_8);
            Values values = USED.get(name);
            if (values == null) {
                require(
                        UNUSED.contains(name),
                        "the option " + written + " is not supported"
                                + (name.startsWith("tls")
                                        ? "; the adapter always verifies the server, and takes ca.crt, tls.crt and tls.key from the credentials"
                                        : ""));
            } else {
                require(value.matches(values.pattern), "the option " + written + " must be " + values.description);
                require(options.getOrDefault(name, value).equals(value), "the option " + written + " has two values");
            }
            options.put(name, value);
        }
        return options;
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** The same database at its address with a proxy. All its hosts are behind that proxy. */
    DbUri at(URI proxied) {
        return new DbUri(text, proxied, hosts, options);
    }

    /** The address of one of its servers. */
    URI member(ServerAddress host) throws URISyntaxException {
        return new URI("mongodb", address.getUserInfo(), host.getHost(), host.getPort(), null, null, null);
    }

    String database() {
        return address.getPath().substring(1);
    }

    Optional<String> replicaSet() {
        return option("replicaset");
    }

    Optional<String> authSource() {
        return option("authsource");
    }

    Optional<AuthenticationMechanism> authMechanism() {
        return option("authmechanism").map(AuthenticationMechanism::fromMechanismName);
    }

    Optional<Boolean> tls() {
        return option("tls").map(Boolean::valueOf);
    }

    /** Whether the core waits for a new primary. If not, a failover ends the change stream of its HSS for good. */
    boolean awaitsPrimary() {
        return "false".equalsIgnoreCase(options.get("serverselectiontryonce"));
    }

    boolean isDirect() {
        return Boolean.parseBoolean(options.get("directconnection"));
    }

    /** How long a request waits for the majority of a replica set. */
    long majorityMillis() {
        return option("wtimeoutms").map(Long::valueOf).orElse(30_000L);
    }

    /** A sentence that names the options without an effect on the adapter. */
    Optional<String> unused() {
        List<String> names = options.keySet().stream().filter(UNUSED::contains).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("The adapter does not use these options of the endpoint: " + String.join(", ", names)
                        + ". It reads from the primary, and writes to a majority.");
    }

    private Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }
}
