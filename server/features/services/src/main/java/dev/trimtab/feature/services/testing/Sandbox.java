package dev.trimtab.feature.services.testing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.render.ServiceRenderer;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The transaction service with services, on a store in memory, where everything is allowed. */
final class Sandbox implements AutoCloseable {
    private static final Principal AUTHOR = new Principal("author", Set.of("administrator"), "test");

    private final Targets targets = new Targets(new ChangeFeed(1));
    private final TransactionService transactions;

    Sandbox(Models models, Plugins plugins) {
        ConfigStore store = ConfigStore.inMemory();
        Authorizer authorizer = (_, _, _) -> PolicyDecision.EVERYTHING;
        transactions = new TransactionService(
                store,
                models,
                plugins,
                targets,
                authorizer,
                Clock.systemUTC(),
                TransactionSettings.DEFAULT.withCommitTimeout(Duration.ofMinutes(5)));
        transactions.extend(CommitPorts.of(
                new ServiceRenderer(new CatalogReader(models.system().model()), models, authorizer, store)));
    }

    /** Makes the world before a test's input, with the templates by the names of their services. */
    void start(TestCase test, Map<String, String> templates) {
        transactions.start();
        List<Operation> operations = new ArrayList<>(test.setup());
        templates.forEach((name, template) -> {
            ObjectNode definition = JsonNodeFactory.instance
                    .objectNode()
                    .put("name", name)
                    .put("template", template)
                    .put("role", "administrator");
            test.targets()
                    .forEach(target ->
                            definition.withArrayProperty("shared-target").add(target.value()));
            operations.add(TestCase.update(
                    TargetId.SYSTEM,
                    Path.parse("/system/services").child(new PathElement("service", Map.of("name", name))),
                    definition));
        });
        commit(operations);
    }

    /** Returns the transaction; 0 if nothing has changed. */
    long commit(List<Operation> operations) {
        return transactions.commit(new Command(AUTHOR, operations)).index();
    }

    void undo(long transaction) {
        transactions.rollbacks().rollBack(AUTHOR, transaction, "", false);
    }

    ConfigNode config(TargetId target) {
        return ConfigNode.of(targets.require(target).snapshot());
    }

    /** Tests whether services claim a node, or something below it. */
    Predicate<NodeKey> claimed(TargetId target) {
        Claims claims = new ClaimIndex(transactions).of(targets.require(target).snapshot());
        return node -> claims.within(node).findAny().isPresent();
    }

    @Override
    public void close() {
        transactions.close();
    }
}
