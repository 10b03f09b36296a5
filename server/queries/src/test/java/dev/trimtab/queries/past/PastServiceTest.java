package dev.trimtab.queries.past;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.reflect.Reflection;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastServiceTest {
    /** May read everything of the target but sizes. */
    private static final Principal READER = new Principal("reader", Set.of(), "password");

    private static final Principal NOBODY = new Principal("nobody", Set.of(), "password");
    private static final TargetId TARGET = new TargetId("t");
    private static final String MODEL = "module m { yang-version 1.1; namespace 'urn:m'; prefix m;"
            + " import ietf-yang-metadata { prefix md; } md:annotation by { type string; }"
            + " list box { key name; ordered-by user; leaf name { type string; } leaf size { type uint16; }"
            + " leaf-list tag { type string; ordered-by user; } %s } }";

    private final TestServer server = new TestServer(TestModels.versions(
            "m", Map.of("1.0.0", MODEL.formatted("leaf colour { type string; }"), "2.0.0", MODEL.formatted(""))));
    private final ReadService reads = new ReadService(server.targets(), PastServiceTest::decide);
    private final PastService past = new PastService(server.store(), server.models(), reads);
    /** What was configured at each revision. */
    private final List<String> configurations = new ArrayList<>();

    private static PolicyDecision decide(Principal principal, Action action, TargetId target) {
        if (principal.equals(READER)) {
            return new PolicyDecision(List.of(
                    new PathRule(PathRule.Effect.ALLOW, Path.ROOT),
                    new PathRule(PathRule.Effect.DENY, Path.parse("/box/size"))));
        }
        return principal.equals(ADMIN) ? PolicyDecision.EVERYTHING : PolicyDecision.NOTHING;
    }

    @BeforeEach
    void change() {
        server.commit(entry("1.0.0"));
        configurations.add(json(reads.read(ADMIN, Action.READ, TARGET)));
        commit(update(TARGET, "/box[name=b]", "{\"size\":1,\"colour\":\"red\",\"tag\":[\"y\",\"x\"]}"));
        commit(update(TARGET, "/box[name=a]", "{\"@size\":{\"m:by\":\"me\"},\"size\":2}"));
        commit(update(TARGET, "/box[name=c]", "{\"size\":3}"), update(TARGET, "/", "{\"@\":{\"m:by\":\"root\"}}"));
        commit(new Operation.Replace(
                TARGET, Path.parse("/box"), json("[{\"name\":\"c\"},{\"name\":\"b\",\"size\":1}]")));
        commit(entry("2.0.0"));
        commit(new Operation.Delete(TARGET, Path.parse("/box[name=c]")));
        commit(update(TARGET, "/box[name=d]", "{\"size\":4}"));
        commit(new Operation.Delete(TARGET, Path.ROOT));
        server.commit(entry("1.0.0"));
        commit(update(TARGET, "/box[name=e]", "{\"colour\":\"blue\"}"));
    }

    private static Operation entry(String version) {
        return update(
                TargetId.SYSTEM, "/system/targets/target[name=t]", "{\"model\":\"m\",\"version\":\"" + version + "\"}");
    }

    private void commit(Operation... operations) {
        server.commit(operations);
        configurations.add(json(reads.read(ADMIN, Action.READ, TARGET)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void everyRevisionIsReadAsItWas() {
        assertThat(configurations).hasSize(10);
        for (int revision = 0; revision < configurations.size(); revision++) {
            assertThat(json(past.read(ADMIN, TARGET, new Revision(revision))))
                    .as("revision %d", revision)
                    .isEqualTo(configurations.get(revision));
        }
    }

    @Test
    void eachRevisionLeadsToTheNextUnlessTheModelChanges() {
        List<Transaction> newestFirst = new ArrayList<>();
        ReverseHistory.of(server.store(), TARGET, Long.MAX_VALUE).forEachRemaining(newestFirst::add);
        List<Integer> ofOtherModel = new ArrayList<>();
        VisibleTarget known = past.read(ADMIN, TARGET, new Revision(0));
        for (int revision = 1; revision < configurations.size(); revision++) {
            VisibleTarget read = past.read(ADMIN, TARGET, new Revision(revision));
            Optional<VisibleTarget> next = past.after(known, newestFirst.removeLast());
            if (next.isEmpty()) {
                ofOtherModel.add(revision);
            }
            known = next.orElse(read);
            assertThat(json(known)).as("revision %d", revision).isEqualTo(configurations.get(revision));
        }
        assertThat(ofOtherModel).containsExactly(5, 9);
    }

    @Test
    void revisionHasTheModelAndTheTransactionThatItHad() {
        VisibleTarget migrated = past.read(ADMIN, TARGET, new Revision(5));

        assertThat(past.read(ADMIN, TARGET, new Revision(4)).model().id().version())
                .isEqualTo("1.0.0");
        assertThat(migrated.model().id().version()).isEqualTo("2.0.0");
        assertThat(migrated.view().snapshot().transaction()).isEqualTo(6);
    }

    @Test
    void whatSomebodyMayNotReadNeverWas() {
        assertThat(json(past.read(READER, TARGET, new Revision(1))))
                .isEqualTo("{\"box\":[{\"name\":\"b\",\"tag\":[\"y\",\"x\"],\"colour\":\"red\"}]}");
        assertThat(edits(READER, 1, 2)).containsExactly("put /box[name=a] {\"m:name\":\"a\"} null");
        assertThat(failure(NOBODY, 1)).isEqualTo(new Failure.NotFound("target t does not exist"));
        assertThat(failure(NOBODY, 99)).isEqualTo(failure(NOBODY, 1));
    }

    @Test
    void revisionThatNeverWasIsNotFound() {
        assertThat(failure(ADMIN, 10)).isEqualTo(new Failure.NotFound("target t has no revision 10: the newest is 9"));
    }

    @Test
    void onlyOneCallerAtATimeGoesFarBack() {
        Queue<Runnable> meanwhile = new ArrayDeque<>();
        var bounded = new PastService(storeThatRunsFirst(meanwhile), server.models(), reads, 3);
        meanwhile.add(() -> {
            assertThat(json(bounded.read(ADMIN, TARGET, new Revision(6)))).isEqualTo(configurations.get(6));
            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(() -> bounded.read(ADMIN, TARGET, new Revision(5)))
                    .withMessageContaining("revision 5 of target t is more than 3 changes ago")
                    .matches(refusal -> refusal.failure() instanceof Failure.Throttled);
        });

        assertThat(json(bounded.read(ADMIN, TARGET, new Revision(1)))).isEqualTo(configurations.get(1));

        assertThat(meanwhile).isEmpty();
        assertThat(json(bounded.read(ADMIN, TARGET, new Revision(5)))).isEqualTo(configurations.get(5));
    }

    /** The server's store, which runs the next of the actions before a walk back through the log reads from it. */
    private ConfigStore storeThatRunsFirst(Queue<Runnable> actions) {
        return Reflection.newProxy(ConfigStore.class, (_, method, arguments) -> {
            if (method.getName().equals("partsBefore") && (int) arguments[2] > 1) {
                Optional.ofNullable(actions.poll()).ifPresent(Runnable::run);
            }
            return method.invoke(server.store(), arguments);
        });
    }

    private Failure failure(Principal principal, long revision) {
        return catchThrowableOfType(FailureException.class, () -> past.read(principal, TARGET, new Revision(revision)))
                .failure();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1 | 1 | ``",
                "1 | 2 | put /box[name=a] {\"m:name\":\"a\",\"m:size\":2} null; put /@below[node=/box[name=a\\]/size] {\"node\":\"/box[name=a]/size\",\"m:by\":\"me\"} null",
                "2 | 1 | delete /box[name=a] {\"m:name\":\"a\",\"m:size\":2}; delete /@below[node=/box[name=a\\]/size] {\"node\":\"/box[name=a]/size\",\"m:by\":\"me\"}",
                "5 | 7 | put /box [{\"name\":\"b\",\"size\":1},{\"name\":\"d\",\"size\":4}] [{\"name\":\"c\"},{\"name\":\"b\",\"size\":1}]",
                "8 | 9 | put /box [{\"name\":\"e\",\"colour\":\"blue\"}] null",
            })
    void differenceLeadsFromOneRevisionToAnother(long from, long to, String edits) {
        assertThat(String.join("; ", edits(ADMIN, from, to))).isEqualTo(edits);
    }

    @Test
    void differenceOfTwoModelsNamesWhatIsNotTheSame() {
        assertThat(edits(ADMIN, 1, 6))
                .containsExactlyInAnyOrder(
                        "delete /box[name=b]/colour \"red\"",
                        "delete /box[name=b]/tag [\"y\",\"x\"]",
                        "put /@ {\"m:by\":\"root\"} null");
    }

    @Test
    void blameFindsWhoSetEachLeafAlsoBeforeAMigrationAndAMove() {
        server.commit(new Operation.Replace(TargetId.SYSTEM, Path.parse("/system/targets/target"), json("[]"))); // 12
        server.commit(entry("1.0.0")); // 13
        server.commit(update(
                TARGET, "/", "{\"box\":[{\"name\":\"a\",\"size\":1,\"colour\":\"red\"},{\"name\":\"b\"}]}")); // 14
        server.commit(update(TARGET, "/box[name=a]/size", "2")); // 15
        server.commit(new Operation.Replace(
                TARGET, Path.parse("/box"), json("[{\"name\":\"b\",\"size\":3},{\"name\":\"a\",\"size\":2}]"))); // 16
        server.commit(entry("2.0.0")); // 17

        assertThat(blame(ADMIN, "/"))
                .containsExactly(
                        "/box[name=b]/name 14", "/box[name=b]/size 16", "/box[name=a]/name 14", "/box[name=a]/size 15");
        assertThat(blame(READER, "/")).containsExactly("/box[name=b]/name 14", "/box[name=a]/name 14");
        assertThat(blame(ADMIN, "/box[name=*]/size")).containsExactly("/box[name=b]/size 16", "/box[name=a]/size 15");
        assertThat(catchThrowableOfType(FailureException.class, () -> blame(READER, "/box[name=a]/size"))
                        .failure())
                .isEqualTo(new Failure.NotFound("/box[name=a]/size does not exist"));
    }

    private List<String> blame(Principal principal, String path) {
        Blame blame = past.blame(principal, TARGET, Path.parse(path));
        assertThat(blame.before()).isEmpty();
        return blame.leaves().stream()
                .map(leaf -> leaf.path() + " " + leaf.transaction())
                .toList();
    }

    private List<String> edits(Principal principal, long from, long to) {
        return past.difference(principal, TARGET, new Revision(from), new Revision(to)).edits().stream()
                .map(edit -> switch (edit) {
                    case Edit.Put put -> "put " + put.path() + " " + put.json() + " " + put.before();
                    case Edit.Delete delete -> "delete " + delete.path() + " " + delete.before();
                })
                .toList();
    }

    private static Value json(String text) {
        return new Value.Json(text.getBytes(StandardCharsets.UTF_8), false);
    }

    private static String json(VisibleTarget target) {
        var plain = new JsonWriter.Options(false, false, Content.CONFIG, 0).withAnnotations();
        byte[] text = target.json(target.require(Path.ROOT, Content.CONFIG), plain);
        return new String(text, StandardCharsets.UTF_8);
    }

    @Test
    void revisionsOfARemovedTargetAreNotThoseOfTheNextOneWithItsName() {
        assertThat(json(past.read(ADMIN, TARGET, new Revision(1)))).isEqualTo(configurations.get(1));
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system"))); // revision 10
        server.commit(entry("1.0.0"));
        for (int size = 0; size < 150; size++) { // more than are read one by one
            server.commit(update(TARGET, "/box[name=z]/size", Integer.toString(size)));
        }

        assertThat(failure(ADMIN, 9))
                .isEqualTo(new Failure.NotFound("target t has no revision 9: it was added at revision 10"));
        assertThat(json(past.read(ADMIN, TARGET, new Revision(10)))).isEqualTo("{}");
        assertThat(json(past.read(ADMIN, TARGET, new Revision(11)))).contains("z");
    }
}
