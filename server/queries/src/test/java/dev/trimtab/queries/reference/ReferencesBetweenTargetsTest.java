package dev.trimtab.queries.reference;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.StoreWithCommit;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PickedValue;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangSource;
import dev.trimtab.queries.pick.PickService;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders in a target of the model {@code sales} refer to items on the shelves of a target of the model {@code depot}. */
class ReferencesBetweenTargetsTest {
    private static final TargetId DEPOT = new TargetId("depot");
    private static final TargetId ROME = new TargetId("rome");
    private static final String PEN = "/shelf[name=a]/item[name=pen]";
    private static final String USER = "/order[id=1]/item of target rome";
    private static final String SHELVES =
            "list shelf { key name; leaf name { type string; } list item { key name; leaf name { type string; } leaf note { type string; } } }";
    private static final String ORDERS = """
            import trimtab-constraints { prefix tc; }
            list order { key id; leaf id { type uint8; } leaf from { type string; default depot; } leaf shelf { type string; }
              leaf item { type string; tc:refers-to "/shelf[name = current()/../shelf]/item/name" { tc:model depot; tc:target "../from"; } } }""";
    private static final ServedModel SYSTEM = ServedModel.of(SystemModel.load());
    private static final List<ServedModel> MODELS = List.of(
            model("depot", "1.0.0", SHELVES),
            model("depot", "1.1.0", SHELVES + " leaf open { type boolean; }"),
            model("depot", "2.0.0", "list shelf { key name; leaf name { type string; } }"),
            model("other", "1.0.0", SHELVES),
            model("sales", "0.9.0", ORDERS.replaceAll("tc:refers-to.*from\"; }", "")),
            model("sales", "1.0.0", ORDERS));

    /** Everybody but the administrator has the one target that they are named after. */
    private final Authorizer authorizer =
            (who, _, target) -> who.equals(ADMIN) || who.subject().equals(target.value())
                    ? PolicyDecision.EVERYTHING
                    : PolicyDecision.NOTHING;

    private final TestServer server = new TestServer(new Models(SYSTEM, MODELS), Plugins.NONE, authorizer);

    private static ServedModel model(String name, String version, String body) {
        String text = "module " + name + " { yang-version 1.1; namespace urn:" + name + "; prefix p; " + body + " }";
        return ServedModel.of(LoadedModel.load(new ModelDescription(
                new ModelId(name, version), name, List.of(new YangSource(name + ".yang", text, true)))));
    }

    private static Operation add(String target, String model, String version) {
        return update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"" + model + "\",\"version\":\"" + version + "\"}");
    }

    private static Operation order(TargetId target, int id, String item) {
        return update(target, "/order[id=" + id + "]", "{\"shelf\":\"a\",\"item\":\"" + item + "\"}");
    }

    private static Operation delete(TargetId target, String path) {
        return new Operation.Delete(target, Path.parse(path));
    }

    private static Principal owner(TargetId target) {
        return new Principal(target.value(), Set.of(), "password");
    }

    private CommitResult commitAs(TargetId owner, Operation... operations) {
        return server.service().commit(new Command(owner(owner), List.of(operations)));
    }

    /** The reference comes before its entry, and both targets are new. */
    @BeforeEach
    void addTargets() {
        server.commit(
                add("depot", "depot", "1.0.0"),
                add("rome", "sales", "1.0.0"),
                order(ROME, 1, "pen"),
                update(DEPOT, "/shelf[name=a]", "{\"item\":[{\"name\":\"pen\"},{\"name\":\"ink\"}]}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        item | "glue" | has /shelf[name=a]/item[name=glue]
        item | "*" | there is no target
        shelf | "b" | has /shelf[name=b]/item[name=pen]
        from | "nowhere" | no target 'nowhere'
        from | "No Name" | no target 'No Name'
        from | "twin" | no target 'twin' of the model depot
        """)
    void whatIsNamedMustExist(String leaf, String value, String reason) {
        server.commit(add("twin", "other", "1.0.0"), update(new TargetId("twin"), PEN, "{}"));

        assertThatThrownBy(() -> server.commit(update(ROME, "/order[id=1]/" + leaf, value)))
                .hasMessageContaining(reason);
    }

    @Test
    void everyKeyOnTheWayMustBeSet() {
        assertThatThrownBy(() -> server.commit(delete(ROME, "/order[id=1]/shelf")))
                .hasMessageContaining("is not set");
    }

    @ParameterizedTest
    @ValueSource(strings = {PEN, "/shelf[name=a]/item", "/shelf[name=a]", "/shelf[name=*]", "/"})
    void whatIsUsedCannotBeDeletedAlsoAfterARestart(String path) {
        server.restart();

        assertThatThrownBy(() -> server.commit(delete(DEPOT, path))).hasMessageContaining("is still used by " + USER);
        assertThat(server.commit(delete(DEPOT, path), delete(ROME, "/order[id=1]"))
                        .targets())
                .containsOnlyKeys(DEPOT, ROME);
    }

    @Test
    void rollbackIsCheckedBothWays() {
        long stocked = server.commit(update(DEPOT, "/shelf[name=a]/item[name=glue]", "{}"))
                .index();
        server.commit(order(ROME, 2, "glue"));
        assertThatThrownBy(() -> server.service().rollbacks().rollBack(ADMIN, stocked, "", false))
                .hasMessageContaining("is still used by");

        long cancelled = server.commit(delete(ROME, "/order[id=2]")).index();
        server.service().rollbacks().rollBack(ADMIN, stocked, "", false);
        assertThatThrownBy(() -> server.service().rollbacks().rollBack(ADMIN, cancelled, "", false))
                .hasMessageContaining("item[name=glue]");
    }

    @Test
    void pendingCommitThatCannotBeUndoneEndsItsLockAndCanStillBeConfirmed() {
        server.service()
                .commit(new Command(owner(DEPOT), List.of(update(DEPOT, "/shelf[name=a]/item[name=glue]", "{}")))
                        .awaiting(new Confirmation("c", Duration.ofNanos(1))));
        server.commit(order(ROME, 2, "glue"));
        server.restart();
        ConfirmedCommits commits = server.service().confirmedCommits();

        try (var _ = new Supervisor().start(commits.timer())) {
            await().until(() -> !commits.all(ADMIN).getFirst().problem().isEmpty());
        }

        assertThat(commits.all(ADMIN).getFirst().problem()).contains("is still used by");
        assertThat(commits.all(owner(DEPOT)).getFirst().problem()).doesNotContain("rome");
        assertThatThrownBy(() -> commits.cancel(owner(DEPOT), "c", null)).hasMessageNotContaining("rome");
        assertThatThrownBy(() -> commits.extend(ADMIN, new Confirmation("c", Duration.ofHours(1)), null))
                .hasMessageContaining("locks nothing any more");
        var marks = new RevisionMarks(server.store(), server.targets());
        assertThat(marks.isUnconfirmed(DEPOT, revision())).isTrue();
        server.commit(update(DEPOT, PEN + "/note", "\"red\""));
        assertThat(marks.isUnconfirmed(DEPOT, revision())).isFalse();
        assertThat(commits.failedUndos()).hasSize(1);
        commits.confirm(owner(DEPOT), "c", null);
        assertThat(commits.all(ADMIN)).isEmpty();
    }

    private Revision revision() {
        return server.targets().require(DEPOT).snapshot().revision();
    }

    @Test
    void pendingCommitLeavesTheRevisionOfAnUnchangedTargetConfirmed() {
        Operation note = update(DEPOT, PEN + "/note", "\"red\"");
        server.commit(note);
        server.service()
                .commit(new Command(ADMIN, List.of(note, order(ROME, 2, "pen")))
                        .awaiting(new Confirmation("c", Duration.ofHours(1))));

        var marks = new RevisionMarks(server.store(), server.targets());
        assertThat(marks.isUnconfirmed(DEPOT, revision())).isFalse();
        assertThat(marks.deadline(DEPOT, revision())).isEmpty();
        assertThat(marks.isPending(ROME)).isTrue();
    }

    @Test
    void overdueCommitCannotBeConfirmedWhileItsTargetIsBeingLoaded() {
        server.service()
                .commit(new Command(ADMIN, List.of(update(DEPOT, PEN + "/note", "\"red\"")))
                        .awaiting(new Confirmation("c", Duration.ofNanos(1))));
        server.targets().beginLoading(DEPOT);

        assertThatThrownBy(() -> server.service().confirmedCommits().confirm(ADMIN, "c", null))
                .hasMessageContaining("deadline has passed");

        server.targets().endLoading(DEPOT);
        server.restart();
        assertThatThrownBy(() -> server.service().confirmedCommits().confirm(ADMIN, "c", null))
                .hasMessageContaining("is undone");
    }

    @Test
    void migrationIsCheckedBothWays() {
        server.commit(TargetOperations.migrate(DEPOT, "1.1.0"));
        assertThatThrownBy(() -> server.commit(TargetOperations.migrate(DEPOT, "2.0.0")))
                .hasMessageContaining(USER);

        var old = new TargetId("old");
        server.commit(add("old", "sales", "0.9.0"), order(old, 1, "glue"));
        assertThatThrownBy(() -> server.commit(TargetOperations.migrate(old, "1.0.0")))
                .hasMessageContaining("item[name=glue]");
    }

    @Test
    void usedTargetIsRemovedOnlyWithItsUsers() {
        Operation removal = new Operation.Delete(TargetId.SYSTEM, TargetOperations.path(DEPOT));

        assertThatThrownBy(() -> server.commit(removal))
                .hasMessageContaining("target[name=depot]")
                .hasMessageContaining(USER);
        server.commit(removal, new Operation.Delete(TargetId.SYSTEM, TargetOperations.path(ROME)));
        assertThat(server.targets().find(DEPOT)).isEmpty();
    }

    @Test
    void refusalNamesNoHiddenReferrer() {
        assertThatThrownBy(() -> commitAs(DEPOT, delete(DEPOT, PEN)))
                .hasMessageContaining("is still used by something that you may not see")
                .hasMessageNotContaining("rome")
                .hasMessageNotContaining("order");
    }

    @Test
    void hiddenEntryCannotBeNamedButAReferenceToItStays() {
        assertThatThrownBy(() -> commitAs(ROME, order(ROME, 2, "ink")))
                .hasMessageContaining("there is no target 'depot' of the model depot that has");

        assertThat(commitAs(ROME, delete(ROME, "/order[id=1]"), order(ROME, 2, "pen"))
                        .targets())
                .containsOnlyKeys(ROME);
    }

    @Test
    void pickListsAndUsedByShowWhatMayBeRead() {
        var reads = new ReadService(server.targets(), authorizer);
        var picks = new PickService(Plugins.NONE);
        Supplier<List<VisibleTarget>> all = () -> reads.all(ADMIN, Action.READ);
        VisibleTarget rome = reads.read(ADMIN, Action.READ, ROME);
        VisibleTarget depot = reads.read(ADMIN, Action.READ, DEPOT);
        Path item = Path.parse("/order[id=1]/item");

        assertThat(picks.pick(rome, all, item, "", 9).values())
                .extracting(PickedValue::value)
                .containsExactly("ink", "pen");
        assertThat(picks.pick(rome, all, Path.parse("/order[id=7]/from"), "", 9).values())
                .extracting(PickedValue::value)
                .containsExactly("depot");
        assertThat(picks.pick(rome, () -> reads.all(owner(ROME), Action.READ), item, "", 9)
                        .values())
                .isEmpty();
        assertThat(new ReferenceService().findElsewhere(depot, Path.parse("/shelf[name=a]"), all.get()))
                .containsEntry(ROME, List.of(new References.Reference(item, "pen")));
        assertThat(new ReferenceService()
                        .findElsewhere(depot, Path.parse("/shelf[name=a]/item[name=ink]"), all.get())
                        .get(ROME))
                .isEmpty();
    }

    /** Another server on the same store commits between the validation and the commit. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletionAndNewReferenceCannotBothWin(boolean deletionWins) {
        Operation deletion = delete(DEPOT, "/shelf[name=a]/item[name=ink]");
        Operation reference = order(ROME, 2, "ink");
        var isFirst = new AtomicBoolean(true);
        ConfigStore overtaken = StoreWithCommit.of(server.store(), appends -> {
            if (isFirst.getAndSet(false)) {
                server.commit(deletionWins ? deletion : reference);
            }
            return server.store().commit(appends);
        });
        try (var second = new TestServer(new Models(SYSTEM, MODELS), overtaken, TransactionSettings.DEFAULT)) {
            assertThatThrownBy(() -> second.commit(deletionWins ? reference : deletion))
                    .hasMessageContaining(deletionWins ? "there is no target" : "is still used by");
        }
    }

    @Test
    void changeThatRemovesNothingReadsNoOtherTarget() {
        List<Append> proposed = new CopyOnWriteArrayList<>();
        ConfigStore watched = StoreWithCommit.of(server.store(), appends -> {
            proposed.addAll(appends);
            return server.store().commit(appends);
        });
        try (var second = new TestServer(new Models(SYSTEM, MODELS), watched, TransactionSettings.DEFAULT)) {
            second.commit(update(DEPOT, PEN + "/note", "\"blue\""), update(DEPOT, "/shelf[name=b]", "{}"));
        }

        assertThat(proposed.getLast().reads()).containsOnlyKeys(TargetId.SYSTEM);
    }
}
