package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.AdapterSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the command line says. */
record Arguments(AdapterSettings settings, CoreOptions cores, SdCoreSettings patience) {
    static final String USAGE = """
            usage: trimtab-sd-core --listen HOST:PORT --data DIR [OPTION]...

              --listen HOST:PORT   where to serve gNMI for the Trimtab server
              --data DIR           where to keep what was accepted; one process uses it at a time
              --credentials DIR    serve with TLS: DIR has tls.crt and tls.key; with ca.crt, only clients with a
                                   certificate of that authority are served; with token, only those who show it.
                                   One of the two is needed where other machines can reach the adapter
              --accounts FILE      accounts for cores that ask for a login, as JSON:
                                   {"http://core:5000": {"username": "...", "password": "..."}}
              --authorities FILE   PEM certificates of those that sign the cores' own, where these are no public ones
              --forget CORE        the endpoint of a core that is gone for good, such as http://old-core:5000/config:
                                   when no slice needs it any more, nothing has to be deleted there
              --request-timeout MS longest wait for an answer of a core or user plane; 5000 by default
              --timeout-per-subscriber MS
                                   added to it for each subscriber of a group or slice that is written; 100 by default
              --help               show this

            Which cores and user planes it speaks to is part of the configuration that it gets.""";

    /**
     * Reads pairs of a name and a value, in any order.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static Arguments parse(String... args) {
        String listen = "";
        String folder = "";
        Optional<Path> credentials = Optional.empty();
        var cores = new Cores();
        for (int i = 0; i < args.length; i += 2) {
            String value = i + 1 < args.length ? args[i + 1] : "";
            switch (args[i]) {
                case "--listen" -> listen = value;
                case "--data" -> folder = value;
                case "--credentials" -> credentials = Optional.of(Path.of(value));
                default -> {
                    if (!cores.take(args[i], value)) {
                        throw new IllegalArgumentException("unknown argument '" + args[i] + "'");
                    }
                }
            }
        }
        int colon = listen.lastIndexOf(':');
        if (folder.isEmpty() || colon < 1 || !listen.substring(colon + 1).matches("\\d{1,5}")) {
            throw new IllegalArgumentException("--listen HOST:PORT and --data DIR are both needed");
        }
        AdapterSettings settings = AdapterSettings.of(
                listen.substring(0, colon), Integer.parseInt(listen.substring(colon + 1)), Path.of(folder));
        return new Arguments(
                credentials.map(settings::withCredentials).orElse(settings), cores.options(), cores.patience());
    }

    /**
     * Reads the server's settings, which have the options' names. {@code forget} has commas between its cores.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static Cores ofSettings(Map<String, String> settings) {
        var cores = new Cores();
        settings.forEach((name, text) -> {
            for (String value : name.equals("forget") ? text.split("\\s*,\\s*", -1) : new String[] {text}) {
                if (!cores.take("--" + name, value)) {
                    throw new IllegalArgumentException(
                            "setting adapters.sd-core." + name + " is unknown; there are accounts,"
                                    + " authorities, forget, request-timeout and timeout-per-subscriber");
                }
            }
        });
        return cores;
    }

    /** The options that concern the cores, wherever the adapter runs. */
    static final class Cores {
        private final Set<URI> forgotten = new HashSet<>();
        private Optional<Path> accounts = Optional.empty();
        private Optional<Path> authorities = Optional.empty();
        private Duration timeout = SdCoreSettings.defaults().requestTimeout();
        private Duration perSubscriber = SdCoreSettings.defaults().timeoutPerSubscriber();

        /** False for an option that is none of these. */
        private boolean take(String option, String value) {
            switch (option) {
                case "--accounts" -> accounts = Optional.of(Path.of(value));
                case "--authorities" -> authorities = Optional.of(Path.of(value));
                case "--forget" -> forgotten.add(core(value));
                case "--request-timeout" -> timeout = millis(option, value);
                case "--timeout-per-subscriber" -> perSubscriber = millis(option, value);
                default -> {
                    return false;
                }
            }
            return true;
        }

        CoreOptions options() {
            return new CoreOptions(forgotten, accounts, authorities);
        }

        SdCoreSettings patience() {
            return SdCoreSettings.defaults().withTimeouts(timeout, perSubscriber);
        }
    }

    private static Duration millis(String option, String value) {
        if (!value.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException(
                    option + " is followed by 1 to 999999 milliseconds, not by '" + value + "'");
        }
        return Duration.ofMillis(Long.parseLong(value));
    }

    private static URI core(String endpoint) {
        if (!endpoint.matches("https?://\\S+")) {
            throw new IllegalArgumentException(
                    "--forget is followed by the endpoint of a core, not by '" + endpoint + "'");
        }
        return URI.create(endpoint.replaceFirst("/+$", ""));
    }
}
