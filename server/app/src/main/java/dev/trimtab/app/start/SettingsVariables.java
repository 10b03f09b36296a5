package dev.trimtab.app.start;

import dev.trimtab.southbound.adapter.AdapterConfig;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads settings from the environment: {@code TRIMTAB_REST_PORT} is {@code rest-port}, and {@code __} is a dot. An empty variable counts as not set. */
final class SettingsVariables {
    private static final String PREFIX = "TRIMTAB_";
    /** Those of the client commands, the start script and the build. */
    private static final Pattern OF_OTHER_PROGRAMS =
            Pattern.compile("TRIMTAB_(URL|SESSION|CLIENT_SECRET|JAVA_OPTIONS|NODE_DOWNLOADS|CORPORA|TOOLS(_CACHE)?)");
    /** What Kubernetes sets for each service whose name begins with trimtab. */
    private static final Pattern OF_A_SERVICE =
            Pattern.compile(".*_(SERVICE_(HOST|PORT(_.+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_.+)?)");
    /** For a service trimtab-rest it also sets TRIMTAB_REST_PORT, which only its value tells from the setting. */
    private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

    private SettingsVariables() {}

    /** The variable of a setting. */
    static String name(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_').replace(".", "__");
    }

    /**
     * The settings by their keys.
     *
     * @param keys of all settings that there are
     * @param warn is told of a variable that may be a misspelled setting, without its value
     */
    static Map<String, String> read(Map<String, String> environment, Set<String> keys, Consumer<String> warn) {
        Map<String, String> keyOfName = new TreeMap<>();
        keys.forEach(key -> keyOfName.put(name(key), key));
        Map<String, String> values = new TreeMap<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            if (!name.startsWith(PREFIX) || value.isBlank() || isForeign(name, value)) {
                return;
            }
            String spelled = name.substring(PREFIX.length())
                    .toLowerCase(Locale.ROOT)
                    .replace("__", ".")
                    .replace('_', '-');
            String key = AdapterConfig.KEY.matcher(spelled).matches() ? spelled : keyOfName.get(name);
            if (key == null) {
                warn.accept("variable " + name + " names no setting and is ignored");
            } else {
                values.put(key, value.strip());
            }
        });
        return values;
    }

    private static boolean isForeign(String name, String value) {
        return OF_OTHER_PROGRAMS.matcher(name).matches()
                || OF_A_SERVICE.matcher(name).matches()
                || (name.endsWith("_PORT") && SERVICE_ADDRESS.matcher(value).matches());
    }
}
