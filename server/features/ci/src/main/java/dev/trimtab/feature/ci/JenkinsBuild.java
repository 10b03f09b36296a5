package dev.trimtab.feature.ci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.runtime.HttpCalls;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Done;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The function {@code jenkins.build}: triggers a job once and follows the build to its result.
 *
 * <p>Jenkins has no idempotency key. So the job's next build number is stored before the trigger, and every trigger is preceded by a search
 * for a queue item or a build since then with the same parameters. Addresses in Jenkins' answers are never called.
 */
final class JenkinsBuild implements StepFunction {
    /** A job that declares this parameter makes the search exact. */
    private static final String RUN = "TRIMTAB_RUN";

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Pattern ITEM = Pattern.compile(".*/queue/item/([0-9]{1,18})/?");
    private static final String PARAMETERS = "actions[parameters[name,value]]";

    /** A page has to fit into an answer of 128 KiB. */
    private static final int PAGE = 150;

    private static final int OVERLAP = 50;

    /** This bound only ends the reading from a server that never stops. */
    private static final int QUEUE_ITEMS_MAX = 1_000_000;

    private final HttpCalls requests;

    JenkinsBuild(HttpCalls requests) {
        this.requests = requests;
    }

    @Override
    public Result poll(Invocation call) throws ProblemException {
        var job = new Job(call);
        if (call.isDryRun()) {
            requests.requireAllowed(job.request("GET", job.path, Map.of(), null));
            return job.await("the Jenkins job " + job.name + " to succeed");
        }
        Result result;
        try {
            result = job.step();
        } catch (ProblemException e) {
            if (e.problem().status() < 500) {
                throw e;
            }
            result = job.await("Jenkins to answer (" + e.problem().detail() + ")");
        }
        if (result instanceof Wait wait && call.isLate()) {
            throw new ProblemException(Problem.timeout("the time ran out while waiting for " + wait.waitingFor()));
        }
        return result;
    }

    /** One poll of one job. */
    private final class Job {
        private final Invocation call;
        private final String url;
        private final String name;
        private final String path;
        private final ObjectNode memo;

        Job(Invocation call) throws ProblemException {
            this.call = call;
            url = call.text("url").replaceFirst("/+$", "");
            name = call.text("job");
            path = Stream.of(name.split("/"))
                    .map(part -> "/job/" + encoded(part).replace("+", "%20"))
                    .collect(Collectors.joining());
            memo = call.memo().deepCopy();
        }

        Result step() throws ProblemException {
            if (!memo.has("firstBuild")) {
                return prepare();
            }
            if (memo.has("build")) {
                return follow();
            }
            return memo.has("item") ? awaitStart() : trigger();
        }

        private Result prepare() throws ProblemException {
            JsonNode job = get(path, "nextBuildNumber,property[parameterDefinitions[name]]");
            List<String> declared = job.path("property").findValuesAsText("name");
            ObjectNode parameters = memo.putObject("parameters");
            for (var optional : call.arguments().path("optional-parameters").properties()) {
                if (declared.contains(optional.getKey())) {
                    parameters.put(optional.getKey(), optional.getValue().asText());
                }
            }
            for (var given : call.arguments().path("parameters").properties()) {
                if (!declared.contains(given.getKey())) {
                    throw problem(
                            400,
                            "the Jenkins job " + name + " has no parameter " + given.getKey() + ", and would drop it");
                }
                parameters.put(given.getKey(), given.getValue().asText());
            }
            if (declared.contains(RUN)) {
                parameters.put(RUN, call.arguments().has("run") ? call.text("run") : call.key());
                earlierBuild().ifPresent(number -> memo.put("build", number));
            }
            memo.put("hasParameters", !declared.isEmpty())
                    .put("firstBuild", job.path("nextBuildNumber").asLong());
            return new Wait(memo, "Jenkins to accept the job " + name, Duration.ZERO);
        }

        /** The newest build of an earlier attempt with the argument {@code run}, unless it has failed. It outlives a step that times out. */
        private Optional<Long> earlierBuild() throws ProblemException {
            if (!call.arguments().has("run")) {
                return Optional.empty();
            }
            return builds().filter(build -> build.findValuesAsText("name").contains(RUN) && hasParameters(build))
                    .findFirst()
                    .filter(build ->
                            isRunning(build) || build.path("result").asText().equals("SUCCESS"))
                    .map(build -> build.path("number").asLong());
        }

        /** The queue is read first: an item that leaves it meanwhile is among the builds. */
        private Result trigger() throws ProblemException {
            Optional<Set<Long>> items =
                    get(path, "inQueue").path("inQueue").asBoolean(true) ? queuedItems() : Optional.of(Set.of());
            if (items.isEmpty()) {
                return await("the queue of Jenkins to be read");
            }
            for (long item : items.get()) {
                if (hasParameters(get("/queue/item/" + item, PARAMETERS))) {
                    return queued(item);
                }
            }
            Optional<JsonNode> build = builds().filter(this::hasParameters).findFirst();
            if (build.isPresent()) {
                return started(build.get());
            }
            String form = memo.path("parameters")
                    .propertyStream()
                    .map(one ->
                            encoded(one.getKey()) + "=" + encoded(one.getValue().asText()))
                    .collect(Collectors.joining("&"));
            Map<String, String> headers = crumb();
            headers.put("Content-Type", "application/x-www-form-urlencoded");
            String action = memo.path("hasParameters").asBoolean() ? "/buildWithParameters" : "/build";
            HttpCalls.Response answer = requests.exchange(request("POST", path + action, headers, form), call.key());
            Matcher item = ITEM.matcher(String.join("", answer.headers().getOrDefault("Location", List.of())));
            if ((answer.status() == 201 || answer.status() == 303) && item.matches()) {
                return queued(Long.parseLong(item.group(1)));
            }
            throw refusal(answer, path + action);
        }

        /** This job's items in a queue of any length. Pages overlap; empty if the queue has moved further than that between two of them. */
        private Optional<Set<Long>> queuedItems() throws ProblemException {
            Set<Long> seen = new HashSet<>();
            Set<Long> own = new TreeSet<>();
            for (int from = 0; from < QUEUE_ITEMS_MAX; from += PAGE - OVERLAP) {
                JsonNode page = get("/queue", "items[id,task[url]]{" + from + "," + (from + PAGE) + "}")
                        .path("items");
                if (from > 0 && !seen.contains(page.path(0).path("id").asLong(-1))) {
                    return Optional.empty();
                }
                for (JsonNode item : page) {
                    seen.add(item.path("id").asLong());
                    if (isThisJob(item.at("/task/url").asText())) {
                        own.add(item.path("id").asLong());
                    }
                }
                if (page.size() < PAGE) {
                    return Optional.of(own);
                }
            }
            throw problem(502, "the queue has more than " + QUEUE_ITEMS_MAX + " items");
        }

        /** Jenkins escapes other characters than we do, so names are compared. */
        private boolean isThisJob(String address) {
            try {
                String decoded = URLDecoder.decode(address.replace("+", "%2B"), StandardCharsets.UTF_8);
                String own = "/job/" + name.replace("/", "/job/") + "/";
                return decoded.endsWith(own)
                        && !decoded.substring(0, decoded.length() - own.length() + 1)
                                .contains("/job/");
            } catch (IllegalArgumentException _) {
                return false;
            }
        }

        /** Jenkins does not show the values of password parameters. */
        private boolean hasParameters(JsonNode run) {
            return run.path("actions")
                    .valueStream()
                    .flatMap(action -> action.path("parameters").valueStream())
                    .filter(one -> one.has("value")
                            && memo.path("parameters").has(one.path("name").asText()))
                    .allMatch(one -> one.path("value")
                            .asText()
                            .equals(memo.path("parameters")
                                    .path(one.path("name").asText())
                                    .asText()));
        }

        /** The builds since the trigger was prepared, the newest first; before that, the last 50. */
        private Stream<JsonNode> builds() throws ProblemException {
            return get(path, "builds[number,queueId,building,inProgress,result," + PARAMETERS + "]{0,50}")
                    .path("builds")
                    .valueStream()
                    .filter(build -> build.path("number").asLong()
                            >= memo.path("firstBuild").asLong());
        }

        /** A password needs a crumb and the cookie of its session; an API token does not. */
        private Map<String, String> crumb() throws ProblemException {
            Map<String, String> headers = new HashMap<>();
            Effect.Request request = request("GET", "/crumbIssuer/api/json", Map.of(), null);
            if (request.credentials() == null || requests.login(request).isPassword()) {
                HttpCalls.Response answer = requests.exchange(request, call.key());
                if (answer.status() == 200) {
                    JsonNode crumb = requests.content(answer.body());
                    headers.put(
                            crumb.path("crumbRequestField").asText(),
                            crumb.path("crumb").asText());
                    headers.put(
                            "Cookie",
                            answer.headers().getOrDefault("Set-Cookie", List.of()).stream()
                                    .map(cookie -> cookie.split(";", 2)[0])
                                    .collect(Collectors.joining("; ")));
                }
            }
            return headers;
        }

        private Result awaitStart() throws ProblemException {
            long number = memo.path("item").asLong();
            JsonNode item;
            try {
                item = get("/queue/item/" + number, "cancelled,executable[number]");
            } catch (ProblemException e) {
                if (e.problem().status() != 404) {
                    throw e;
                }
                // Jenkins forgets an item five minutes after it has left the queue.
                return started(builds().filter(build -> build.path("queueId").asLong() == number)
                        .findFirst()
                        .orElseThrow(
                                () -> failure("Jenkins has no build of " + name + " for its queue item " + number)));
            }
            if (item.path("cancelled").asBoolean()) {
                throw failure("the Jenkins job " + name + " was cancelled in the queue");
            }
            return item.path("executable").has("number") ? started(item.path("executable")) : queued(number);
        }

        private Result queued(long item) {
            memo.put("item", item);
            return await("the Jenkins job " + name + " to leave the queue");
        }

        private Result started(JsonNode build) throws ProblemException {
            memo.put("build", build.path("number").asLong());
            return follow();
        }

        private Result follow() throws ProblemException {
            long number = memo.path("build").asLong();
            String address = url + path + "/" + number + "/";
            JsonNode build = get(path + "/" + number, "building,inProgress,result");
            if (isRunning(build)) {
                return await("the Jenkins build " + address);
            }
            String result = build.path("result").asText();
            if (!result.equals("SUCCESS")) {
                throw failure("the Jenkins build " + address + " ended with " + result);
            }
            return new Done(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("number", number)
                            .put("url", address)
                            .put("result", result),
                    address);
        }

        Result await(String reason) {
            return new Wait(memo, reason, POLL);
        }

        private JsonNode get(String resource, String tree) throws ProblemException {
            HttpCalls.Response answer = requests.exchange(
                    request("GET", resource + "/api/json?tree=" + encoded(tree), Map.of(), null), call.key());
            if (answer.status() != 200) {
                throw refusal(answer, resource);
            }
            JsonNode content = requests.content(answer.body());
            if (!content.isObject()) {
                throw problem(502, url + resource + " does not answer with JSON");
            }
            return content;
        }

        Effect.Request request(String method, String resource, Map<String, String> headers, @Nullable String body) {
            ObjectNode named = JsonNodeFactory.instance.objectNode();
            headers.forEach(named::put);
            return new Effect.Request(
                    method,
                    url + resource,
                    named,
                    body == null ? null : TextNode.valueOf(body),
                    "content",
                    call.arguments().path("credentials").textValue());
        }

        private ProblemException refusal(HttpCalls.Response answer, String resource) {
            String hint = switch (answer.status()) {
                case 401, 403 -> ": check the credentials and their permissions";
                case 404 -> ": it does not exist, or the user may not see it";
                case 409 -> ": the job cannot be built";
                default -> "";
            };
            return problem(answer.status(), "Jenkins answers " + answer.status() + " for " + url + resource + hint);
        }
    }

    private static boolean isRunning(JsonNode build) {
        return build.path("building").asBoolean()
                || build.path("inProgress").asBoolean()
                || !build.hasNonNull("result");
    }

    private static ProblemException problem(int status, String detail) {
        return new ProblemException(Problem.standard("communication", status, detail));
    }

    private static ProblemException failure(String detail) {
        return new ProblemException(new Problem(
                "https://trimtab.dev/problems/build-failed", 424, "The Jenkins build did not succeed", detail));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
