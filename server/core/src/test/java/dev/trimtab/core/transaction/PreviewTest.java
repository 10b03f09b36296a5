package dev.trimtab.core.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** What operations would lead to is told whether it is valid or not, and changes nothing. */
final class PreviewTest {
    private static final TargetId ONE = new TargetId("one");
    private static final TargetId NEW = new TargetId("new");
    private static final TargetId LOCKED = new TargetId("locked");

    private TestServer server;

    @BeforeEach
    void start() {
        var models = TestModels.with("m", """
                module m { yang-version 1.1; namespace 'urn:m'; prefix m;
                  list lamp { key name; leaf name { type string; } leaf watts { type uint8; must '. < 100'; }
                    leaf room { type leafref { path '/room/name'; } } }
                  list room { key name; leaf name { type string; } } }
                """);
        server = new TestServer(
                models,
                Plugins.NONE,
                (_, action, target) -> target.equals(LOCKED) && (action == Action.WRITE || action == Action.PROPOSE)
                        ? PolicyDecision.NOTHING
                        : PolicyDecision.EVERYTHING);
        server.commit(target("one"), target("locked"));
        server.commit(update(ONE, "/room[name=hall]", "{}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static Operation target(String name) {
        return update(TargetId.SYSTEM, "/system/targets/target[name=" + name + "]", "{'model':'m','version':'1.0.0'}");
    }

    private static Operation update(TargetId target, String path, String json) {
        return new Operation.Update(target, Path.parse(path), OneTarget.json(json));
    }

    private Preview preview(Operation... operations) {
        return server.service().previews().preview(new Command(TestServer.ADMIN, List.of(operations)));
    }

    private static String text(Preview preview, TargetId target) {
        var snapshot = requireNonNull(preview.targets().get(target)).orElseThrow();
        return JsonWriter.text(
                snapshot.model().root(),
                snapshot.read(YangInstanceIdentifier.of()).orElseThrow());
    }

    @Test
    void invalidResultIsThereWithWhatIsWrongWithIt() {
        var preview = preview(
                update(ONE, "/lamp[name=a]", "{'watts': 200, 'room': 'attic'}"), update(ONE, "/room[name=den]", "{}"));

        assertThat(preview.refused()).isEmpty();
        assertThat(preview.broken()).singleElement().satisfies(mistake -> {
            assertThat(mistake.operation()).isEqualTo(1);
            assertThat(((Failure.Invalid) mistake.failure()).violations()).hasSize(2);
        });
        assertThat(text(preview, ONE)).contains("attic", "den", "hall");
        assertThat(requireNonNull(preview.changes().get(ONE)).edits())
                .extracting(Edit::path)
                .hasSize(2);
        assertThat(server.targets().require(ONE).snapshot().revision()).isEqualTo(new Revision(1));
    }

    @Test
    void operationsThatCannotBeMadeAreLeftOut() {
        var preview = preview(
                update(ONE, "/lamp[name=a]", "{'watts': 'many'}"),
                update(LOCKED, "/room[name=a]", "{}"),
                update(NEW, "/room[name=a]", "{}"),
                update(ONE, "/room[name=den]", "{}"));

        assertThat(preview.refused()).extracting(Mistake::operation).containsExactly(1, 2, 3);
        assertThat(preview.refused())
                .<Class<?>>extracting(mistake -> mistake.failure().getClass())
                .containsExactly(Failure.Invalid.class, Failure.Denied.class, Failure.NotFound.class);
        assertThat(preview.broken()).isEmpty();
        assertThat(preview.targets()).containsOnlyKeys(ONE);
        assertThat(text(preview, ONE)).contains("den").doesNotContain("lamp");
    }

    @Test
    void newTargetIsThereWithAndWithoutAConfiguration() {
        assertThat(text(preview(target("new")), NEW)).isEqualTo("{}");
        assertThat(text(preview(target("new"), update(NEW, "/room[name=a]", "{}")), NEW))
                .contains("room");
    }

    @Test
    void targetWhoseModelIsStillMissingIsNotThere() {
        var preview = preview(
                update(TargetId.SYSTEM, "/system/targets/target[name=new]", "{'model':'m'}"),
                update(ONE, "/room[name=den]", "{}"));

        assertThat(preview.broken()).extracting(Mistake::operation).containsExactly(1);
        assertThat(preview.targets()).containsOnlyKeys(TargetId.SYSTEM, ONE);
    }

    @Test
    void removedTargetIsGone() {
        var preview = preview(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=one]")));

        assertThat(preview.targets().get(ONE)).isEmpty();
        assertThat(server.targets().find(ONE)).isPresent();
    }

    @Test
    void previewIsCurrentUntilWhatItWasBuiltOnChanges() {
        var preview = preview(update(ONE, "/room[name=den]", "{}"));

        server.commit(update(TargetId.SYSTEM, "/system/targets/target[name=other]", "{'model':'m','version':'1.0.0'}"));

        assertThat(server.service().previews().isCurrent(preview)).isFalse();
        var again = preview(update(ONE, "/room[name=den]", "{}"));
        assertThat(server.service().previews().isCurrent(again)).isTrue();
        server.commit(update(ONE, "/room[name=loft]", "{}"));
        assertThat(server.service().previews().isCurrent(again)).isFalse();
    }
}
