package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.Signature;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Done;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The functions {@code rollout.*}, for one poll. {@code workflow/library/rollout.yaml} puts them in order. */
public final class RolloutSteps {
    private final Invocation call;
    private final Rollout rollout;
    private final Deployment deployment;

    private RolloutSteps(Invocation call) throws ProblemException {
        this.call = call;
        rollout = Rollout.of(call.arguments().path("rollout"))
                .orElseThrow(() -> problem("'rollout' is not what rollout.plan gives"));
        deployment = new Deployment(call.targets().apply(rollout.target()), rollout.deployment(), call.now());
    }

    static void addTo(Library library, Ownership ownership) {
        Signature ofRollout = Signature.of("rollout");
        library.add("rollout.plan", Signature.of("request"), call -> plan(call, ownership));
        library.add("rollout.start-wave", Signature.of("rollout", "wave"), call -> new RolloutSteps(call).startWave());
        library.add("rollout.soak", ofRollout, call -> new RolloutSteps(call).soak());
        library.add("rollout.finish", ofRollout, call -> new RolloutSteps(call).finish());
        library.add("rollout.catch-up", Signature.of("rollout", "within"), call -> new RolloutSteps(call).catchUp());
        library.add("rollout.go-back", ofRollout, call -> new RolloutSteps(call).goBack());
        library.add("rollout.await-back", ofRollout, call -> new RolloutSteps(call).awaitBack());
    }

    private static Result plan(Invocation call, Ownership ownership) {
        JsonNode request = call.arguments().path("request");
        String target = request.path("target").asText();
        var deployment = new Deployment(
                call.targets().apply(target), request.path("deployment").asText(), call.now());
        Rollout plan = Planner.plan(
                ownership,
                target,
                deployment,
                request.path("version").asText(),
                request.path("downgrade").asBoolean());
        if (request.has("resume")) {
            plan = resumption(request.path("resume")).continuing(plan, deployment);
        }
        return new Done(Rollout.JSON.valueToTree(plan), "");
    }

    private static Resumption resumption(JsonNode json) {
        try {
            return Rollout.JSON.convertValue(json, Resumption.class);
        } catch (IllegalArgumentException _) {
            throw new Failure.FailedPrecondition("'resume' is not the progress of a rollout").asException();
        }
    }

    /** Of the waves that were healthy on another server, only the last is waited for again, with all their clusters and its gate. */
    private Result healthyWave(int wave) {
        ObjectNode answer = answer(
                JsonNodeFactory.instance.objectNode(),
                wave < rollout.resumed() ? Rollout.Stage.GATE : Rollout.Stage.DEPLOYING,
                rollout.skipped());
        return new Done(
                answer.set("joined", Rollout.JSON.valueToTree(rollout.updated())),
                "the wave was healthy before the recovery");
    }

    /** Gives the version to the wave's clusters, and to those skipped earlier that can take it by now. */
    private Result startWave() {
        int wave = call.arguments().path("wave").asInt();
        if (wave >= 1 && wave <= rollout.resumed()) {
            return healthyWave(wave);
        }
        HealthCheck check = check(Set.of());
        return blocked(check)
                .or(() -> alarmAtStart().map(reason -> await(check.memo(), reason)))
                .or(() -> closedWindow().map(reason -> await(check.memo(), reason)))
                .orElseGet(() -> {
                    Set<String> due = new LinkedHashSet<>(rollout.clusters(wave));
                    rollout.updated().forEach(due::remove);
                    Map<String, Rollout.Skip> skipped = new TreeMap<>();
                    Map<String, String> previous = new TreeMap<>(rollout.previous());
                    List<String> started = new ArrayList<>();
                    VersionChange change = deployment.change();
                    for (Cluster cluster : deployment.clusters(due).toList()) {
                        boolean hasVersion = cluster.wanted().equals(rollout.version());
                        if (!hasVersion && cluster.skip().isPresent()) {
                            skipped.put(cluster.name(), cluster.skip().get());
                            continue;
                        }
                        if (cluster.own().has("version")) {
                            previous.put(cluster.name(), cluster.wanted());
                        }
                        if (!hasVersion) {
                            change.pin(cluster, rollout.version(), rollout.downgrade());
                        }
                        started.add(cluster.name());
                    }
                    ObjectNode answer = answer(check.answer(), Rollout.Stage.DEPLOYING, skipped)
                            .put("wave", wave);
                    answer.set("previous", Rollout.JSON.valueToTree(previous));
                    answer.set(
                            "joined",
                            Rollout.JSON.valueToTree(started.stream()
                                    .filter(rollout.skipped()::containsKey)
                                    .toList()));
                    return change.commit(
                            "Wave " + wave + " of " + rollout.waves().size() + ": " + title() + " on "
                                    + HealthCheck.names(started),
                            answer,
                            false);
                });
    }

    /** Waits until the wave is ready and has stayed so for the soak time. Answers with the gate. */
    private Result soak() {
        if (rollout.wave() == rollout.resumed() && rollout.stage() == Rollout.Stage.GATE) {
            return new Done(JsonNodeFactory.instance.objectNode(), "the wave was healthy before the recovery");
        }
        if (call.isDryRun()) {
            return await(
                    gate(JsonNodeFactory.instance.objectNode()), "wave " + rollout.wave() + " to be ready and to soak");
        }
        boolean wasReady = call.memo().has("wasReady");
        HealthCheck check = check(wasReady ? Set.of() : fresh());
        if (check.problem().isPresent()) {
            return new Done(check.answer(), "");
        }
        ObjectNode memo = check.memo();
        if (check.waitingFor().isPresent()) { // the soak time begins again afterwards
            return await(
                    wasReady ? memo.put("wasReady", true) : memo,
                    check.waitingFor().get());
        }
        boolean isSoaking = call.memo().has("soakEnds");
        Duration soakTime = deployment.policy().soakTime();
        Instant end = isSoaking
                ? Instant.parse(call.memo().path("soakEnds").asText())
                : call.now().plus(soakTime);
        SoakGate gate = soakGate().alarms(end.minus(soakTime)).bounds();
        if (gate.closed().isPresent()) {
            return atClosedGate(gate, isSoaking, check);
        }
        memo.put("wasReady", true).put("soakEnds", end.toString());
        if (call.now().isBefore(end)) {
            return await(memo, "the soak time, until " + end.truncatedTo(ChronoUnit.SECONDS));
        }
        List<String> stale = deployment.policy().soakTime().isZero() ? List.of() : notObservedSince(end);
        return stale.isEmpty()
                ? new Done(gate(check.answer()), "")
                : await(memo, HealthCheck.names(stale) + " to be observed after the soak time");
    }

    /** What is against the gate stops a soak. Before it begins, or while something is not known, the gate has the time that clusters have. */
    private Result atClosedGate(SoakGate gate, boolean isSoaking, HealthCheck check) {
        String reason = gate.closed().orElseThrow();
        Instant since =
                Instant.parse(call.memo().path("closedSince").asText(call.now().toString()));
        if ((isSoaking && gate.broken().isPresent())
                || !call.now().isBefore(since.plus(deployment.policy().readyTimeout()))) {
            return new Done(check.answer().put("problem", "the gate is closed: " + reason), "");
        }
        return await(check.memo().put("wasReady", true).put("closedSince", since.toString()), "the gate: " + reason);
    }

    private Optional<String> alarmAtStart() {
        return call.isDryRun()
                ? Optional.empty()
                : soakGate().alarms(call.now()).closed().map(reason -> "the gate: " + reason);
    }

    private SoakGate soakGate() {
        return new SoakGate(call, rollout.target(), deployment.policy());
    }

    /** The clusters of the wave that count as ready only by an earlier observation. */
    private List<String> notObservedSince(Instant time) {
        return deployment
                .clusters(fresh())
                .filter(cluster ->
                        cluster.isReady() && cluster.observed().isBefore(time.truncatedTo(ChronoUnit.SECONDS)))
                .map(Cluster::name)
                .sorted()
                .toList();
    }

    /** The clusters that the present wave has updated. */
    private Set<String> fresh() {
        Set<String> fresh = new HashSet<>(rollout.clusters(rollout.wave()));
        rollout.clusters(rollout.wave() - 1).forEach(fresh::remove);
        fresh.addAll(rollout.joined());
        return fresh;
    }

    private ObjectNode gate(ObjectNode answer) {
        return answer(answer, Rollout.Stage.GATE, rollout.skipped())
                .set("gate", deployment.policy().gate());
    }

    /** Gives the deployment the version. Clusters that do not have it yet keep theirs, so no cluster changes. */
    private Result finish() {
        HealthCheck check = check(Set.of());
        return blocked(check).orElseGet(() -> {
            Set<String> updated = Set.copyOf(rollout.updated());
            Map<String, Rollout.Skip> skipped = new TreeMap<>();
            VersionChange change = deployment.change();
            change.setDeployment(rollout.version(), rollout.downgrade());
            for (Cluster cluster : deployment.clusters()) {
                if (cluster.wanted().equals(rollout.version())) {
                    change.unpin(cluster);
                } else if (!updated.contains(cluster.name()) || !cluster.own().has("version")) {
                    change.pin(cluster, cluster.wanted(), false);
                    skipped.put(cluster.name(), cluster.skip().orElse(Rollout.Skip.ABSENT));
                }
            }
            return change.commit("Rollout finished: " + title(), catchingUp(check.answer(), skipped), false);
        });
    }

    /** Waits until a skipped cluster can be updated. */
    private Result catchUp() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        if (call.isDryRun() || call.isLate() || !deployment.version().equals(rollout.version())) {
            return new Done(
                    answer(answer, Rollout.Stage.DONE, rollout.skipped()), "the skipped clusters keep their versions");
        }
        Optional<String> closed =
                Optional.ofNullable(deployment.hold()).map(RolloutSteps::endOf).or(this::closedWindow);
        Map<String, Rollout.Skip> skipped = new TreeMap<>();
        List<String> started = new ArrayList<>();
        VersionChange change = deployment.change();
        for (Cluster cluster : deployment
                .clusters(rollout.skipped().keySet())
                .filter(one -> !one.wanted().equals(rollout.version()))
                .toList()) {
            if (closed.isEmpty() && cluster.skip().isEmpty()) {
                change.unpin(cluster);
                started.add(cluster.name());
            } else {
                skipped.put(cluster.name(), cluster.skip().orElse(Rollout.Skip.ABSENT));
            }
        }
        return skipped.size() == rollout.skipped().size()
                ? await(answer, closed.orElse(HealthCheck.names(skipped.keySet()) + " to catch up"))
                : change.commit(
                        "Catching up: " + title() + " on " + HealthCheck.names(started),
                        catchingUp(answer, skipped),
                        false);
    }

    /** One transaction for all waves. A cluster that somebody has given another version since is left alone. */
    private Result goBack() throws ProblemException {
        if (rollout.isFinished()) {
            throw problem(
                    "the rollout has finished; to go back, start a rollout of " + rollout.from() + " as a downgrade");
        }
        VersionChange change = deployment.change();
        for (Cluster cluster : deployment.clusters(rollout.updated()).toList()) {
            String previous = rollout.previous().get(cluster.name());
            if (cluster.own().path("version").asText().equals(rollout.version())
                    && !rollout.version().equals(previous)) {
                change.unpin(cluster);
                if (previous != null) {
                    change.pin(cluster, previous, false);
                }
            }
        }
        return change.commit("Going back from " + title(), JsonNodeFactory.instance.objectNode(), true);
    }

    private Result awaitBack() {
        List<String> late = deployment
                .clusters(rollout.updated())
                .filter(cluster -> !cluster.isReady() && !cluster.isAbsent())
                .map(Cluster::name)
                .toList();
        ObjectNode nothing = JsonNodeFactory.instance.objectNode();
        if (!late.isEmpty()
                && call.now().isBefore(call.since().plus(deployment.policy().readyTimeout()))) {
            return await(nothing, "the clusters to be ready with their earlier versions");
        }
        return new Done(nothing, late.isEmpty() ? "" : "not ready after going back: " + HealthCheck.names(late));
    }

    private HealthCheck check(Set<String> fresh) {
        return new HealthCheck(rollout, deployment, call.memo(), fresh, call.now());
    }

    /** The result if the clusters so far, or a hold, keep the rollout from going on. */
    private Optional<Result> blocked(HealthCheck check) {
        if (call.isDryRun()) {
            return Optional.empty();
        }
        if (check.problem().isPresent()) {
            return Optional.of(new Done(check.answer(), ""));
        }
        return check.waitingFor()
                .or(() -> Optional.ofNullable(deployment.hold()).map(RolloutSteps::endOf))
                .map(reason -> await(check.memo(), reason));
    }

    private static String endOf(String hold) {
        return "the end of a hold (" + hold + ")";
    }

    private Optional<String> closedWindow() {
        return deployment
                .policy()
                .closedUntil(call.now())
                .filter(_ -> !call.isDryRun())
                .map(opening -> "the next window, at " + opening);
    }

    private Result await(ObjectNode memo, String reason) {
        return new StepFunction.Wait(memo, reason, deployment.pollInterval());
    }

    private static ObjectNode catchingUp(ObjectNode answer, Map<String, Rollout.Skip> skipped) {
        return answer(answer, skipped.isEmpty() ? Rollout.Stage.DONE : Rollout.Stage.CATCHING_UP, skipped);
    }

    private static ObjectNode answer(ObjectNode answer, Rollout.Stage stage, Map<String, Rollout.Skip> skipped) {
        answer.set("stage", Rollout.JSON.valueToTree(stage));
        return answer.set("skipped", Rollout.JSON.valueToTree(skipped));
    }

    private String title() {
        return rollout.deployment() + " " + rollout.version();
    }

    private static ProblemException problem(String reason) {
        return new ProblemException(Problem.standard("validation", 400, reason));
    }
}
