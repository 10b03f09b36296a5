package dev.trimtab.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Everything that is wrong with a command is told at once, and of which operation it is. */
final class MistakesTest {
    private static final TargetId ONE = new TargetId("one");
    private static final TargetId TWO = new TargetId("two");
    private static final TargetId LOCKED = new TargetId("locked");

    private static TestServer server;

    @BeforeAll
    static void start() {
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
        for (String target : List.of("one", "two", "locked")) {
            server.commit(new Operation.Update(
                    TargetId.SYSTEM,
                    Path.parse("/system/targets/target[name=" + target + "]"),
                    OneTarget.json("{'model':'m','version':'1.0.0'}")));
        }
        server.commit(create(ONE, "/room[name=hall]", "{}"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Operation create(TargetId target, String path, String json) {
        return new Operation.Create(target, Path.parse(path), OneTarget.json(json));
    }

    private static MistakesException refusal(Operation... operations) {
        return catchThrowableOfType(MistakesException.class, () -> server.commit(operations));
    }

    @Test
    void operationsThatAreWrongByThemselvesAreAllTold() {
        var refusal = refusal(
                create(ONE, "/lamp[name=a]", "{'watts': 'many', 'colour': 'red'}"),
                create(ONE, "/lamp[name=b]", "{'watts': 5}"),
                create(ONE, "/door", "{}"),
                create(LOCKED, "/lamp[name=c]", "{'watts': 'hidden'}"),
                create(new TargetId("absent"), "/lamp[name=d]", "{}"),
                create(TWO, "/lamp[name=e]", "{'watts': 300}"));

        assertThat(refusal.mistakes()).extracting(Mistake::operation).containsExactly(1, 3, 4, 5, 6);
        assertThat(refusal.mistakes())
                .<Class<?>>extracting(mistake -> mistake.failure().getClass())
                .containsExactly(
                        Failure.Invalid.class,
                        Failure.UnknownNode.class,
                        Failure.Denied.class,
                        Failure.NotFound.class,
                        Failure.Invalid.class);
        assertThat(violations(refusal.mistakes().getFirst())).hasSize(2);
    }

    @Test
    void rulesThatTheResultBreaksAreToldOfAllTargetsWithTheOperationThatBreaksThem() {
        var refusal = refusal(
                create(ONE, "/lamp[name=a]", "{'room': 'attic'}"),
                create(ONE, "/room[name=cellar]", "{}"),
                create(TWO, "/lamp[name=a]", "{'watts': 7}"),
                new Operation.Update(TWO, Path.parse("/lamp[name=a]/watts"), OneTarget.json("200")));

        assertThat(refusal.mistakes()).extracting(Mistake::operation).containsExactly(1, 4);
        assertThat(refusal.mistakes()).extracting(Mistake::target).containsExactly(ONE, TWO);
        assertThat(violations(refusal.mistakes().getFirst()))
                .extracting(Violation::rule)
                .containsExactly("leafref");
        assertThat(violations(refusal.mistakes().getLast()))
                .extracting(Violation::rule)
                .containsExactly("must");
    }

    @Test
    void everyEntryThatExistsAlreadyIsTold() {
        server.commit(create(TWO, "/room[name=x]", "{}"), create(TWO, "/room[name=y]", "{}"));

        var refusal = refusal(
                create(TWO, "/room[name=x]", "{}"),
                create(TWO, "/room[name=z]", "{}"),
                create(TWO, "/room[name=y]", "{}"),
                create(ONE, "/room[name=hall]", "{}"));

        assertThat(refusal.mistakes()).extracting(Mistake::operation).containsExactly(1, 3, 4);
        assertThat(refusal.failure()).isInstanceOf(Failure.FailedPrecondition.class);
    }

    @Test
    void ruleThatNoSingleOperationBreaksHasNoNumber() {
        server.commit(create(ONE, "/room[name=den]", "{}"), create(ONE, "/lamp[name=den]", "{'room': 'den'}"));

        var refusal = refusal(
                new Operation.Delete(ONE, Path.parse("/room[name=den]")), create(ONE, "/room[name=loft]", "{}"));

        assertThat(refusal.mistakes()).extracting(Mistake::operation).containsExactly(0);
    }

    private static List<Violation> violations(Mistake mistake) {
        return ((Failure.Invalid) mistake.failure()).violations();
    }
}
