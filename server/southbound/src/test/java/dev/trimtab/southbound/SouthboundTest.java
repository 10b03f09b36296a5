package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.service.BackendService;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Backends that are their target's alone; {@link SharedBackendTest} has the others. */
class SouthboundTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final String STATE = "/system/targets/target[name=shop]/state";
    private static final Models MODELS = TestModels.all();

    private final TestServer server = new TestServer(MODELS);
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private volatile boolean isDeposed;
    private final Southbound southbound =
            new Southbound(deposable(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private ConfigStore deposable() {
        return (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, call, arguments) -> {
                    if (isDeposed && call.getName().equals("confirmLeadership")) {
                        throw new Failure.Unavailable("the leader", Duration.ofSeconds(1)).asException();
                    }
                    return call.invoke(server.store(), arguments);
                });
    }

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend =
                new FakeBackend(MODELS.require(new ModelId("shop", "1.0.0")).model(), settings, onSession);
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void addTheShop() {
        southbound.start(new Supervisor(), server.service());
        server.commit(update(TargetId.SYSTEM, "/system/targets/target[name=shop]", """
            {"model":"shop","version":"1.0.0","connection":{"address":"127.0.0.1","port":1,"tls":false,"exclusive":true}}\
            """));
        await().until(() -> "\"in-sync\"".equals(state("sync")));
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @Test
    void backendThatFencesADeposedLeaderHasRefusedNothingAndGetsNothingMore() {
        backend().hold();
        backend().failNext(new BackendRefusedException("PERMISSION_DENIED: the term is over"));
        long index = server.commit(update("/item[name=pen]/price", "1")).index();
        await().until(() -> backend().changes().size() == 2);

        isDeposed = true;
        backend().answer();

        await().until(() -> String.valueOf(state("last-error")).contains("this node does not lead the cluster"));
        assertThat(state("sync")).isEqualTo("\"pending\"");
        assertThat(server.store().results(index)).isEmpty();
        assertThat(backend().changes()).hasSize(2);
    }

    @Test
    void newTargetGetsTheWholeConfiguration() {
        assertThat(backend().told()).containsExactly("+/ {}");
        long term = backend().changes().getFirst().term();
        await().untilAsserted(() -> assertThat(state("connection")).isEqualTo("\"connected\""));
        await().untilAsserted(() -> assertThat(state("term")).isEqualTo("\"" + term + "\""));
    }

    @Test
    void changeIsSentAsItsDifference() throws InterruptedException {
        applied(update("/item[name=pen]", "{\"price\":3,\"stock\":\"7\"}"));
        applied(update("/item[name=ink]/price", "4"));
        int before = backend().told().size();

        applied(update("/item[name=pen]/price", "5"), delete("/item[name=ink]"));

        assertThat(backend().told().subList(before, backend().told().size()))
                .containsExactly("-/item[name=ink]", "+/item[name=pen]/price 5");
        assertThat(backend().root()).isEqualTo(intended());
        await().untilAsserted(() -> assertThat(state("applied-revision")).isEqualTo("\"3\""));
        await().untilAsserted(() -> assertThat(state("intended-revision")).isEqualTo("\"3\""));
    }

    @Test
    void backendThatAsksGetsWaitingTransactionsOneByOneAndARefusedOneWithTheNext() throws InterruptedException {
        backend().features = new Backend.Features(true, false);
        applied(update("/item[name=pen]/price", "1"));
        backend().connect(0);
        await().until(() -> "\"unreachable\"".equals(state("sync")));
        int before = backend().changes().size();
        List<Long> waiting = Stream.of("2", "3", "4")
                .map(price ->
                        server.commit(update("/item[name=pen]/price", price)).index())
                .toList();
        await().until(() -> "\"4\"".equals(state("intended-revision")));
        backend().failNext(new BackendRefusedException("too cheap"));

        backend().connect(2);

        await().until(() -> "\"4\"".equals(state("applied-revision")));
        assertThat(backend().changes().stream()
                        .skip(before)
                        .map(change -> Objects.requireNonNull(change.origin()).transaction()))
                .containsExactlyElementsOf(waiting);
        assertThat(backend().root()).isEqualTo(intended());
    }

    @Test
    void previewIsOnlyForWhoMayReadTheWholeTarget() {
        backend().features = new Backend.Features(false, true);
        var dryRun =
                new Command(TestServer.ADMIN, List.of(update("/item[name=pen]/price", "3")), "", "", Map.of(), true);
        TargetChange change =
                Objects.requireNonNull(server.service().commit(dryRun).targets().get(SHOP));
        var inPart = new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/item[name=pen]"))));

        assertThat(previews(PolicyDecision.EVERYTHING, change))
                .extracting(BackendPreview::system)
                .containsExactly("till");
        assertThat(previews(inPart, change)).isEmpty();
        assertThat(previews(PolicyDecision.NOTHING, change)).isEmpty();
    }

    private List<BackendPreview> previews(PolicyDecision rights, TargetChange change) {
        return new BackendService(southbound, new ReadService(server.targets(), (_, _, _) -> rights), server.service())
                .previews()
                .of(TestServer.ADMIN, SHOP, Map.of(SHOP, change), false);
    }

    @Test
    void backendThatComesBackEmptyGetsTheWholeConfigurationAgain() throws InterruptedException {
        applied(update("/item[name=pen]/price", "3"));
        int before = backend().changes().size();

        backend().connect(0);
        await().until(() -> "\"unreachable\"".equals(state("sync")));
        backend().reset();
        backend().connect(2);

        await().until(() -> backend().changes().size() == before + 2); // the first one has only the term
        assertThat(backend().changes().getLast().replacements())
                .singleElement()
                .satisfies(one -> assertThat(one.path()).isEqualTo(Path.ROOT));
        await().until(() -> "\"in-sync\"".equals(state("sync")));
    }

    @Test
    void backendThatIsUnavailableIsTriedAgainWithGrowingPausesUntilItAgrees() throws InterruptedException {
        backend().failNext(unavailable("busy"), unavailable("busy"), unavailable("still busy"));
        int before = backend().changes().size();
        long start = System.nanoTime();

        CommitResult result = server.commit(update("/item[name=pen]/price", "3"));
        await().until(() -> "\"still busy\"".equals(state("last-error")));
        await().untilAsserted(() -> assertThat(state("sync")).isEqualTo("\"unreachable\""));
        List<TargetResult> answers = southbound.awaitResults(result.index(), result.revisions(), LONG);

        assertThat(answers).extracting(TargetResult::status).containsExactly(TargetResult.Status.APPLIED);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(160 + 320 + 640));
        assertThat(backend().changes()).hasSize(before + 4);
        assertThat(backend().root()).isEqualTo(intended());
        await().until(() -> "\"in-sync\"".equals(state("sync")));
        await().untilAsserted(() -> assertThat(state("last-error")).isEmpty());
    }

    @Test
    void refusalIsTheResultAndTheStateWithTheBackendsReason() throws InterruptedException {
        backend().failNext(new BackendRefusedException("too dear"));

        List<TargetResult> answers = answers(update("/item[name=pen]/price", "3"));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.status()).isEqualTo(TargetResult.Status.REFUSED);
            assertThat(answer.message()).isEqualTo("too dear");
        });
        await().until(() -> "\"refused\"".equals(state("sync")));
        await().untilAsserted(() -> assertThat(state("last-error")).isEqualTo("\"too dear\""));
        await().untilAsserted(() -> assertThat(state("applied-revision")).isEqualTo("\"0\""));
        await().untilAsserted(() -> assertThat(state("intended-revision")).isEqualTo("\"1\""));
    }

    @Test
    void changeAfterARefusalTriesAgainAndThenTheRefusedOneIsSuperseded() throws InterruptedException {
        backend().failNext(new BackendRefusedException("too dear"));
        CommitResult refused = server.commit(update("/item[name=pen]/price", "3"));
        southbound.awaitResults(refused.index(), refused.revisions(), LONG);

        applied(update("/item[name=ink]/price", "1"));

        assertThat(backend().root()).isEqualTo(intended());
        assertThat(new Outcomes(server.store(), _ -> Set.of()).of(refused.index(), refused.revisions()))
                .extracting(TargetResult::status)
                .containsExactly(TargetResult.Status.SUPERSEDED);
        await().until(() -> state("last-error").isEmpty());
    }

    @Test
    void refusedChangeIsNotCalledAppliedAfterManyThatWere() throws InterruptedException {
        backend().failNext(new BackendRefusedException("too dear"));
        CommitResult refused = server.commit(update("/item[name=pen]/price", "99"));
        southbound.awaitResults(refused.index(), refused.revisions(), LONG);

        applied(delete("/item[name=pen]"));
        for (int i = 0; i < TargetResult.KEPT; i++) {
            applied(update("/item[name=pen]/price", Integer.toString(i)));
        }

        assertThat(result(refused).wasRefused()).isTrue();
        assertThat(result(refused).message()).contains("too dear");
    }

    @Test
    void changeThatWasOverwrittenWhileItWaitedIsSupersededAndTheOthersAreApplied() {
        backend().connect(0);
        CommitResult overwritten = server.commit(update("/item[name=pen]/price", "1"));
        CommitResult kept = server.commit(update("/item[name=ink]/price", "2"));
        CommitResult last = server.commit(delete("/item[name=pen]"));
        // Changes are handed over in order: when a later one has woken the reconciler, it has these.
        await().until(() -> "\"3\"".equals(state("intended-revision")));
        server.commit(update("/item[name=nib]/price", "4"));
        await().until(() -> "\"4\"".equals(state("intended-revision")));

        backend().connect(2);

        await().until(() -> !new Outcomes(server.store(), _ -> Set.of())
                .of(last.index(), last.revisions())
                .isEmpty());
        assertThat(result(overwritten).status()).isEqualTo(TargetResult.Status.SUPERSEDED);
        assertThat(result(overwritten).wasRefused()).isFalse();
        assertThat(result(kept).status()).isEqualTo(TargetResult.Status.APPLIED);
        assertThat(result(last).status()).isEqualTo(TargetResult.Status.APPLIED);
    }

    @Test
    void noneOfManyOverwrittenChangesIsCalledApplied() throws InterruptedException {
        backend().connect(0);
        List<CommitResult> overwritten = new ArrayList<>();
        for (int i = 0; i < 2 * TargetResult.KEPT; i++) {
            overwritten.add(server.commit(update("/item[name=pen]/price", Integer.toString(i % 2))));
        }
        server.commit(delete("/item[name=pen]"));

        backend().connect(2);
        applied(update("/item[name=ink]/price", "2"));

        assertThat(overwritten).map(one -> result(one).status()).containsOnly(TargetResult.Status.SUPERSEDED);
    }

    @Test
    void changeThatWaitedForAnEarlierReconcilerIsNotCalledApplied() throws InterruptedException {
        CommitResult confirmed = server.commit(update("/item[name=pen]/price", "1"));
        southbound.awaitResults(confirmed.index(), confirmed.revisions(), LONG);
        backend().connect(0);
        CommitResult overwritten = server.commit(update("/item[name=pen]/price", "2"));
        CommitResult last = server.commit(update("/item[name=pen]/price", "3"));

        server.commit(update(TargetId.SYSTEM, "/system/targets/target[name=shop]/connection/port", "2"));
        southbound.awaitResults(last.index(), last.revisions(), LONG);

        assertThat(List.of(confirmed, overwritten, last))
                .map(one -> result(one).status())
                .containsExactly(
                        TargetResult.Status.APPLIED, TargetResult.Status.SUPERSEDED, TargetResult.Status.APPLIED);
    }

    @Test
    void adapterIsRemindedOfWhatItConfirmedAndOfWhatItRefused() throws InterruptedException {
        backend().has(new Backend.Module("trimtab-adapter", ""));
        backend().connect(7); // modules are asked for once in a session

        applied(update("/item[name=pen]/price", "1"));
        backend().failNext(new BackendRefusedException("too dear"));
        answers(update("/item[name=pen]/price", "2"));
        assertThat(backend().changes().getLast().reminder()).isEqualTo(BackendChange.Reminder.OF_DIFFERENCE);
        backend().connect(0);
        CommitResult last = server.commit(update("/item[name=pen]/price", "3"));

        backend().connect(2);
        southbound.awaitResults(last.index(), last.revisions(), LONG);

        assertThat(requireNonNull(backend().changes().getLast().reminder()).earlier())
                .flatMap(BackendChange::replacements)
                .map(back -> new String(back.json(), StandardCharsets.UTF_8))
                .containsExactly("2", "1");
    }

    private TargetResult result(CommitResult of) {
        return new Outcomes(server.store(), _ -> Set.of())
                .of(of.index(), of.revisions())
                .getFirst();
    }

    @Test
    void secondRefusalIsTheResultOfBothChanges() throws InterruptedException {
        backend().failNext(new BackendRefusedException("too dear"), new BackendRefusedException("still too dear"));
        CommitResult first = server.commit(update("/item[name=pen]/price", "3"));
        southbound.awaitResults(first.index(), first.revisions(), LONG);

        List<TargetResult> second = answers(update("/item[name=pen]/price", "4"));

        assertThat(second).extracting(TargetResult::message).containsExactly("still too dear");
        await().untilAsserted(() -> assertThat(
                        new Outcomes(server.store(), _ -> Set.of()).of(first.index(), first.revisions()))
                .extracting(TargetResult::message)
                .containsExactly("still too dear"));
    }

    @Test
    void changesCommittedWhileOneIsSentAreSentNextAndTogether() throws InterruptedException {
        int before = backend().changes().size();
        backend().hold();
        server.commit(update("/item[name=pen]/price", "1"));
        await().until(() -> backend().changes().size() == before + 1);

        server.commit(update("/item[name=ink]/price", "2"));
        CommitResult last = server.commit(update("/item[name=pen]/price", "3"));
        backend().answer();
        southbound.awaitResults(last.index(), last.revisions(), LONG);

        assertThat(backend().root()).isEqualTo(intended());
        assertThat(backend().changes().size()).isBetween(before + 2, before + 3);
    }

    @Test
    void manyQuickChangesOfDifferentNodesAllArriveAsDifferences() throws InterruptedException {
        var random = new Random(20);
        applied(update("/item[name=pen]/price", "0"));
        int before = backend().changes().size();

        for (int i = 1; i <= 3000; i++) {
            String item = "/item[name=item-" + random.nextInt(300) + "]";
            server.commit(random.nextInt(4) == 0 ? delete(item) : update(item + "/price", Integer.toString(i)));
        }
        applied(update("/item[name=pen]/price", "1"));

        assertThat(backend().root()).isEqualTo(intended());
        assertThat(backend().changes().subList(before, backend().changes().size()))
                .flatExtracting(BackendChange::replacements)
                .extracting(BackendChange.Replacement::path)
                .doesNotContain(Path.ROOT);
    }

    @Test
    void moreChangesThanAreKeptDuringOneSetAreFoundByComparing() throws InterruptedException {
        int before = backend().changes().size();
        backend().hold();
        server.commit(update("/item[name=pen]/price", "1"));
        await().until(() -> backend().changes().size() == before + 1);
        for (int i = 0; i < 1100; i++) {
            server.commit(update("/item[name=item-" + i + "]/price", "1"));
        }
        backend().answer();

        applied(update("/item[name=ink]/price", "2"));

        assertThat(backend().root()).isEqualTo(intended());
        assertThat(backend().changes().subList(before, backend().changes().size()))
                .as("nothing replaces all that the backend has")
                .flatExtracting(BackendChange::replacements)
                .extracting(BackendChange.Replacement::path)
                .doesNotContain(Path.ROOT);
    }

    @Test
    void reconcilerThatFailsBeginsAgainWithTheWholeConfiguration() throws InterruptedException {
        backend().failNext(new IllegalStateException("a defect"));

        applied(update("/item[name=pen]/price", "1"));

        assertThat(backends).hasSize(2);
        assertThat(backends.getFirst().isClosed()).isTrue();
        assertThat(backend().root()).isEqualTo(intended());
    }

    @Test
    void removedTargetsConnectionIsClosedAndItsStateIsGone() {
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=shop]")));

        await().until(() -> backend().isClosed());
        assertThat(targetsWithState()).isZero();
    }

    @Test
    void busyReconcilerOfARemovedTargetReportsNothingMore() {
        int before = backend().changes().size();
        backend().hold();
        server.commit(update("/item[name=pen]/price", "1"));
        await().until(() -> backend().changes().size() == before + 1);

        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=shop]")));
        backend().answer();

        await().until(() -> backend().isClosed());
        assertThat(targetsWithState()).isZero();
    }

    @Test
    void targetWhoseConnectionIsRemovedHasNoBackend() throws InterruptedException {
        CommitResult removed = server.commit(
                new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=shop]/connection")));

        await().until(() -> backend().isClosed());
        assertThat(removed.index()).isPositive();
        assertThat(southbound.drives(SHOP)).isFalse();
        await().untilAsserted(() -> assertThat(state("sync")).isEqualTo("\"none\""));
        await().untilAsserted(() -> assertThat(state("connection")).isEqualTo("\"none\""));
        await().untilAsserted(() -> assertThat(state("term")).isEmpty());
        assertThat(answers(update("/item[name=pen]/price", "1"))).isEmpty();
    }

    @Test
    void otherConnectionSettingsMakeAnotherConnectionWithAHigherTerm() throws InterruptedException {
        applied(update("/item[name=pen]/price", "1"));
        long before = backend().changes().getFirst().term();

        server.commit(update(TargetId.SYSTEM, "/system/targets/target[name=shop]/connection/port", "2"));
        await().until(() -> backends.size() == 2 && !backend().changes().isEmpty());
        applied(update("/item[name=pen]/price", "2"));

        assertThat(backends.getFirst().isClosed()).isTrue();
        assertThat(backend().settings().port()).isEqualTo(2);
        assertThat(backend().changes())
                .extracting(BackendChange::term)
                .allSatisfy(term -> assertThat(term).isGreaterThan(before));
        assertThat(backend().root()).isEqualTo(intended());
    }

    @Test
    void resultsAreThereAsSoonAsAllHaveAnsweredAndAtTheLimitWhatThereIs() throws InterruptedException {
        long start = System.nanoTime();
        assertThat(answers(update("/item[name=pen]/price", "1"))).hasSize(1);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(LONG.dividedBy(2));

        backend().hold();
        CommitResult held = server.commit(update("/item[name=pen]/price", "2"));
        start = System.nanoTime();
        assertThat(southbound.awaitResults(held.index(), held.revisions(), Duration.ofMillis(200)))
                .isEmpty();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(199));
        backend().answer();
    }

    private FakeBackend backend() {
        return backends.getLast();
    }

    private Optional<NormalizedNode> intended() {
        return server.targets().require(SHOP).snapshot().read(YangInstanceIdentifier.of());
    }

    private void applied(Operation... operations) throws InterruptedException {
        assertThat(answers(operations)).extracting(TargetResult::status).containsExactly(TargetResult.Status.APPLIED);
        await().until(() -> "\"in-sync\"".equals(state("sync")));
    }

    private List<TargetResult> answers(Operation... operations) throws InterruptedException {
        CommitResult result = server.commit(operations);
        return southbound.awaitResults(result.index(), result.revisions(), LONG);
    }

    /** A leaf of the target's state as JSON; empty where it is not there. */
    private String state(String leaf) {
        return server.json(TargetId.SYSTEM, STATE + "/" + leaf, Content.STATE);
    }

    private long targetsWithState() {
        var view = server.targets().require(TargetId.SYSTEM);
        Instance root = PathResolver.resolve(view.model(), Path.ROOT);
        List<Match> entries = PathResolver.expand(
                view.model(),
                Path.parse("/system/targets/target[name=*]"),
                view.read(root.id(), Content.STATE).orElse(null));
        return entries.size();
    }

    private static BackendUnavailableException unavailable(String reason) {
        return new BackendUnavailableException(reason);
    }

    private static Operation update(String path, String json) {
        return update(SHOP, path, json);
    }

    private static Operation update(TargetId target, String path, String json) {
        return new Operation.Update(
                target, Path.parse(path), new Value.Json(json.getBytes(StandardCharsets.UTF_8), true));
    }

    private static Operation delete(String path) {
        return new Operation.Delete(SHOP, Path.parse(path));
    }
}
