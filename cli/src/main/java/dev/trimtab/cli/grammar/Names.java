package dev.trimtab.cli.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of names that a server knows, and where it lists them.
 *
 * <p>In a URL, <code>{target}</code> stands for the command's target and <code>{first}</code> for its first argument.
 */
public enum Names {
    ALARMS("/api/v1/alarms", "alarms/id"),
    SHELVED_ALARMS("/api/v1/alarms?shelved=true", "alarms/id"),
    APPROVALS("/api/v1/approvals", "approvals/id"),
    BACKENDS("/api/v1/targets/system/data?path=/system/targets/target[name={target}]/backend", "name"),
    BUNDLE_VERSIONS("/api/v1/targets/{target}/pick-list?path=/deployment[name={first}]/version", "values/value"),
    CREDENTIALS("/api/v1/targets/system/data?path=/system/credentials", "credential/name"),
    DEPLOYMENTS("/api/v1/targets/{target}/data?path=/deployment&depth=1", "name"),
    DEVICE_GROUPS("/api/v1/targets/{target}/data?path=/site&fields=device-group", "device-group/device-group-id"),
    GROUPS("/api/v1/users", "users/groups"),
    INSTANCES("/api/v1/workflow-instances", "instances/id"),
    LOOPS("/api/v1/loops", "loops/name"),
    MEMBERS("/api/v1/cluster", "nodes/name"),
    MODELS("/api/v1/models", "models/name"),
    MODEL_IDS("/api/v1/models", "models/name"),
    MODEL_VERSIONS("/api/v1/models", "models/version"),
    PENDING_COMMITS("/api/v1/pending-commits", "commits/id"),
    REPOSITORIES("/api/v1/repositories", "repositories/name"),
    REQUESTS("/api/v1/change-requests", "changeRequests/id"),
    ROLLOUTS("/api/v1/rollouts", "rollouts/deployment"),
    SERVICES("/api/v1/services", "services/name"),
    SERVICE_ACCOUNTS("/api/v1/service-accounts", "serviceAccounts/name"),
    SIM_CARDS("/api/v1/targets/{target}/data?path=/site&fields=sim-card", "sim-card/sim-id"),
    SITES("/api/v1/targets/{target}/data?path=/site&depth=1", "site-id"),
    TARGETS("/api/v1/targets", "targets/name"),
    TOKENS("/api/v1/service-accounts/{first}", "tokens/name"),
    TRANSACTIONS("/api/v1/transactions", "transactions/transaction"),
    USERS("/api/v1/users", "users/name"),
    WORKFLOWS("/api/v1/workflows", "workflows/name");

    private final String url;
    private final String members;

    /** @param members lead from the answer to the names, through any lists */
    Names(String url, String members) {
        this.url = url;
        this.members = members;
    }

    /** Asks the server for the names; none if the URL needs a target or an argument that is empty. */
    public List<String> read(ApiClient api, String target, String first) {
        if ((url.contains("{target}") && target.isEmpty()) || (url.contains("{first}") && first.isEmpty())) {
            return List.of();
        }
        return entries(api, target, first)
                .filter(entry -> this != MODEL_VERSIONS
                        || first.isEmpty()
                        || entry.path("name").asText().equals(first))
                .flatMap(this::names)
                .distinct()
                .toList();
    }

    /** The entries of the server's list that have this name. */
    List<JsonNode> find(ApiClient api, String name) {
        try {
            return entries(api, "", "")
                    .filter(entry -> entry.path(key()).asText().equals(name))
                    .toList();
        } catch (RefusedException e) {
            if (e.problem().status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return List.of(); // an empty list of the target system does not exist
        }
    }

    private Stream<String> names(JsonNode entry) {
        String suffix = this == MODEL_IDS ? "/" + entry.path("version").asText() : "";
        return each(entry.path(key())).map(name -> name.asText() + suffix);
    }

    private String key() {
        return members.substring(members.indexOf('/') + 1);
    }

    private Stream<JsonNode> entries(ApiClient api, String target, String first) {
        String[] parts = url.split("[?&]", -1);
        ApiRequest request = ApiRequest.get(filled(parts[0], ApiRequest.encode(target), ApiRequest.encode(first)));
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            request = request.query(pair[0], filled(pair[1], target, first));
        }
        JsonNode body = api.send(request).body();
        int slash = members.indexOf('/');
        return slash < 0 ? each(body) : each(body).flatMap(one -> each(one.path(members.substring(0, slash))));
    }

    private static String filled(String template, String target, String first) {
        return template.replace("{target}", target).replace("{first}", first);
    }

    private static Stream<JsonNode> each(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node).filter(one -> !one.isMissingNode());
    }
}
