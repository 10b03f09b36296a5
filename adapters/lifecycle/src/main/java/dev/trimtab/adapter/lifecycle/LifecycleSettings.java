package dev.trimtab.adapter.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The server's settings below {@code adapters.lifecycle}, and one target's options.
 *
 * @param helm the Helm program; a setting, so that nobody who configures a target can choose a program
 * @param helmProcesses how many releases of a target Helm changes at once
 * @param helmProxy the variables that send Helm's pulls through a proxy; empty for none
 * @param pollInterval how often a cluster that is not watched is read
 * @param fleetOfflineAfter how long a Fleet agent may be silent
 * @param repairsDrift whether Trimtab undoes what others change, or only reports it
 * @param forgotten clusters that are gone for good, so that nothing has to be removed there
 */
record LifecycleSettings(
        String helm,
        int helmProcesses,
        Map<String, String> helmProxy,
        Duration pollInterval,
        Duration fleetOfflineAfter,
        boolean repairsDrift,
        Set<String> forgotten) {
    private static final int DAY_SECONDS = 86_400;

    /** @throws IllegalArgumentException for a name that is not known, or a wrong value */
    static LifecycleSettings of(Map<String, String> settings, Map<String, String> options) {
        requireKnown("setting", settings, List.of("helm", "helm-processes", "helm-proxy", "helm-no-proxy"));
        requireKnown("option", options, List.of("poll-seconds", "fleet-offline-seconds", "drift", "forget"));
        String drift = options.getOrDefault("drift", "repair");
        if (!drift.equals("repair") && !drift.equals("report")) {
            throw new IllegalArgumentException("drift is repair or report, not '" + drift + "'");
        }
        return new LifecycleSettings(
                settings.getOrDefault("helm", "helm"),
                number(settings, "helm-processes", 8, 256),
                proxy(settings),
                Duration.ofSeconds(number(options, "poll-seconds", 30, DAY_SECONDS)),
                Duration.ofSeconds(number(options, "fleet-offline-seconds", 1200, DAY_SECONDS)),
                drift.equals("repair"),
                Set.copyOf(List.of(options.getOrDefault("forget", "").split("[,\\s]+"))));
    }

    private static Map<String, String> proxy(Map<String, String> settings) {
        String proxy = settings.get("helm-proxy");
        String direct = settings.getOrDefault("helm-no-proxy", "");
        if (proxy == null) {
            if (!direct.isEmpty()) {
                throw new IllegalArgumentException("helm-no-proxy needs helm-proxy");
            }
            return Map.of();
        }
        if (!proxy.matches("https?://[\\w.:\\[\\]-]{1,260}/?")) { // the text is not shown: it may have a password
            throw new IllegalArgumentException(
                    "helm-proxy is an address such as http://proxy.example.org:3128, without a login");
        }
        if (!direct.matches("[\\w.:/*, \\[\\]-]{0,4096}")) {
            throw new IllegalArgumentException(
                    "helm-no-proxy is a list of hosts, domains and prefixes with commas, of at most 4096 characters");
        }
        return Map.of("HTTPS_PROXY", proxy, "HTTP_PROXY", proxy, "NO_PROXY", direct);
    }

    private static void requireKnown(String what, Map<String, String> given, List<String> known) {
        for (String name : given.keySet()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "the adapter lifecycle has no " + what + " '" + name + "'; it has " + String.join(", ", known));
            }
        }
    }

    private static int number(Map<String, String> given, String name, int otherwise, int max) {
        String text = given.getOrDefault(name, Integer.toString(otherwise));
        int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(name + " is a number from 1 to " + max + ", not '" + text + "'");
        }
        return number;
    }
}
