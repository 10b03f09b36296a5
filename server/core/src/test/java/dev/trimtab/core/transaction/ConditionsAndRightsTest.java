package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PathRule.Effect;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What must be there for a change, and what somebody with rights to a part may change. */
class ConditionsAndRightsTest {
    /** May read everything, and write the prices of items and all orders but the seventh. */
    private static final Principal CLERK = new Principal("clerk", Set.of(), "password");

    private static final TargetId SHOP = new TargetId("shop");

    private final TestServer server = new TestServer(TestModels.all(), Plugins.NONE, ConditionsAndRightsTest::decide);

    private static PolicyDecision decide(Principal principal, Action action, TargetId target) {
        return principal.equals(CLERK) && (action == Action.WRITE || action == Action.PROPOSE)
                ? new PolicyDecision(List.of(
                        new PathRule(Effect.ALLOW, Path.parse("/item/price")),
                        new PathRule(Effect.ALLOW, Path.parse("/order")),
                        new PathRule(Effect.DENY, Path.parse("/order[id=7]"))))
                : PolicyDecision.EVERYTHING;
    }

    @BeforeEach
    void openTheShop() {
        server.commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}"));
        server.commit(update(SHOP, "/item[name=pen]", "{\"price\":3}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Failure refusal(Principal principal, Operation... operations) {
        return catchThrowableOfType(
                        FailureException.class,
                        () -> server.service().commit(new Command(principal, List.of(operations))))
                .failure();
    }

    private static Operation require(String path) {
        return new Operation.Require(SHOP, Path.parse(path));
    }

    @Test
    void requiredNodeMustBeThereWhenTheChangeIsMade() {
        Operation delete = new Operation.Delete(SHOP, Path.parse("/item[name=pen]"));

        assertThat(refusal(ADMIN, delete, require("/item[name=pen]"), update(SHOP, "/item[name=pen]/price", "4")))
                .isEqualTo(new Failure.NotFound("/item[name=pen] does not exist"));
        assertThat(server.commit(require("/item[name=pen]"), update(SHOP, "/item[name=pen]/price", "4"))
                        .targets())
                .hasSize(1);
        assertThat(server.commit(require("/item[name=pen]")).targets()).isEmpty();
    }

    @Test
    void conditionIsForWhoeverMayWriteSomethingThere() {
        server.service()
                .commit(new Command(
                        CLERK, List.of(require("/item[name=pen]"), update(SHOP, "/item[name=pen]/price", "4"))));

        assertThat(refusal(CLERK, require("/order[id=7]"))).isInstanceOf(Failure.Denied.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/order[id=7]", "/order[id=007]", "/order[id=+7]", "/shop:order[shop:id=07]/item"})
    void deniedEntryIsDeniedHoweverItsKeyIsWritten(String path) {
        Operation order = update(SHOP, path, path.endsWith("item") ? "\"pen\"" : "{\"item\":\"pen\"}");

        assertThat(refusal(CLERK, order)).isInstanceOf(Failure.Denied.class);
        assertThat(refusal(CLERK, new Operation.Delete(SHOP, Path.parse(path)))).isInstanceOf(Failure.Denied.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/order[id=*]", "/*[id=007]", "/.../item", "/order"})
    void deleteByAPatternIsDeniedWhereItMayMeanADeniedEntry(String pattern) {
        assertThat(refusal(CLERK, new Operation.Delete(SHOP, Path.parse(pattern))))
                .isInstanceOf(Failure.Denied.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/order[id=7]", "/order[id=007]"})
    void annotationsOfADeniedEntryAreDeniedToo(String path) {
        Path annotations = Annotations.of(Path.parse(path));

        assertThat(refusal(CLERK, new Operation.Delete(SHOP, annotations))).isInstanceOf(Failure.Denied.class);
        assertThat(server.service()
                        .commit(new Command(
                                CLERK,
                                List.of(new Operation.Delete(SHOP, Annotations.of(Path.parse("/order[id=08]"))))))
                        .targets())
                .isEmpty();
    }

    @Test
    void otherEntriesAreAllowed() {
        Operation order = update(SHOP, "/order[id=008]", "{\"item\":\"pen\"}");

        assertThat(server.service().commit(new Command(CLERK, List.of(order))).targets())
                .hasSize(1);
    }
}
