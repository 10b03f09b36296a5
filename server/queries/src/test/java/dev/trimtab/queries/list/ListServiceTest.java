package dev.trimtab.queries.list;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of lists that are reported, or partly hidden. */
final class ListServiceTest {
    private static final TargetId SWITCH = new TargetId("switch");
    private static final Path PORTS = Path.parse("/port");
    /** Of ports that begin with "secret". */
    private static final Visibility WITHOUT_SECRETS = path -> !path.toString().startsWith("/port[name=secret");

    private TestServer server;
    private ReadService reads;
    private ListService lists;

    @BeforeEach
    void start() {
        server = new TestServer(TestModels.with("m", """
                module m { yang-version 1.1; namespace 'urn:m'; prefix m;
                  list port { key name; leaf name { type string; } leaf speed { type uint8; }
                    leaf up { config false; type boolean; } } }
                """));
        reads = new ReadService(server.targets(), (_, _, _) -> PolicyDecision.EVERYTHING);
        lists = new ListService(reads);
        server.commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=switch]", "{\"model\":\"m\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void add(String port) {
        server.commit(update(SWITCH, "/port[name=" + port + "]", "{\"speed\":1}"));
    }

    private void report(String port) {
        Path up = Path.parse("/port[name=" + port + "]/up");
        server.targets().report(SWITCH, List.of(new Edit.Put(up, "true", null)), Instant.now());
    }

    private ListPage page(Visibility visibility, Content content, @Nullable String sort) {
        var target = new VisibleTarget(reads.read(ADMIN, Action.READ, SWITCH).view(), visibility);
        Match ports = target.require(PORTS, content);
        return lists.page(
                target,
                ports,
                new JsonWriter.Options(false, true, content, 0),
                ListQuery.parse(ports.instance(), null, sort, 1, null));
    }

    private static String text(ListPage page) {
        return new String(
                JsonWriter.write(
                        page.entries().instance().schema(),
                        page.entries().node(),
                        new JsonWriter.Options(false, false, Content.ALL, 0),
                        Visibility.ALL),
                StandardCharsets.UTF_8);
    }

    @Test
    void reportedEntriesNeedNotBeTheConfiguredOnes() {
        add("a");
        report("b");

        assertThat(text(page(Visibility.ALL, Content.STATE, null)))
                .contains("\"b\"")
                .doesNotContain("\"a\"");
        assertThat(page(Visibility.ALL, Content.ALL, null).count()).isEqualTo(2);
    }

    /** So many that their order is kept from one page to the next. */
    @Test
    void reportedEntriesOfALongListComeAndGoByThemselves() {
        server.commit(IntStream.range(0, 600)
                .mapToObj(i -> update(SWITCH, "/port[name=p" + i + "]", "{\"speed\":1}"))
                .toArray(Operation[]::new));
        report("x");
        assertThat(page(Visibility.ALL, Content.ALL, null).count()).isEqualTo(601);
        add("new");
        assertThat(page(Visibility.ALL, Content.CONFIG, null).count()).isEqualTo(601);
        assertThat(page(Visibility.ALL, Content.ALL, null).count()).isEqualTo(602);
        report("y");
        add("newer");
        assertThat(page(Visibility.ALL, Content.ALL, null).count()).isEqualTo(604);
        assertThat(page(Visibility.ALL, Content.STATE, null).count()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name", "-speed"})
    void cursorDoesNotTellHowManyEntriesAreHidden(String sort) {
        add("x");
        add("y");
        @Nullable String by = sort.isEmpty() ? null : sort;
        ListPage before = page(WITHOUT_SECRETS, Content.CONFIG, by);
        add("secret-1");
        add("secret-2");

        assertThat(before.next()).isPresent();
        assertThat(page(WITHOUT_SECRETS, Content.CONFIG, by))
                .extracting(ListPage::next)
                .isEqualTo(before.next());
    }

    @Test
    void answerFromADeviceHasTheReadersRights() {
        var stored = new VisibleTarget(reads.read(ADMIN, Action.READ, SWITCH).view(), WITHOUT_SECRETS);
        add("open");
        add("secret1");
        var device = AnswerSource.Data.of(server.targets().require(SWITCH).snapshot(), "");

        RowQuestion.Result result = new RowQuestion("/port", "speed = 1", "").ask(stored, device);

        assertThat(result.rows()).map(RowQuestion.Row::path).containsExactly("/port[name=open]");
    }

    @Test
    void unreadableLeafIsNotAbsent() {
        server.commit(update(SWITCH, "/port[name=absent]", "{}"), update(SWITCH, "/port[name=unfit]", "{}"));
        VisibleTarget target = reads.read(ADMIN, Action.READ, SWITCH);
        var device = new AnswerSource.Data(
                target.view().snapshot(), Instant.EPOCH, "unfit", Set.of(Path.parse("/port[name=unfit]/speed")));

        assertThat(new RowQuestion("/port", "speed != 1", "")
                        .ask(target, device)
                        .rows())
                .map(RowQuestion.Row::path)
                .containsExactly("/port[name=absent]");
        assertThat(new RowQuestion("/port", "", "speed").ask(target, device).rows())
                .hasSize(2);
    }
}
