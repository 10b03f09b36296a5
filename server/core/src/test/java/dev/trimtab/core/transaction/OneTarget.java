package dev.trimtab.core.transaction;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Step;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** A running transaction service with one target {@code t} of a model of one module; texts have single quotes for double ones. */
final class OneTarget implements AutoCloseable {
    private static final TargetId TARGET = new TargetId("t");

    private final TestServer server;

    /** @param body what {@code module m} has */
    OneTarget(String body) {
        server = new TestServer(
                TestModels.with("m", "module m { yang-version 1.1; namespace 'urn:m'; prefix m; " + body + " }"));
        commit(new Operation.Update(
                TargetId.SYSTEM,
                Path.parse("/system/targets/target[name=t]"),
                json("{'model':'m','version':'1.0.0'}")));
    }

    /** The same log with another server. */
    void restart() {
        server.restart();
    }

    CommitResult commit(Operation... operations) {
        return server.commit(operations);
    }

    /** Merges a value as a release without canonical forms stored it. */
    CommitResult commitAsWritten(String json) {
        Operation operation = update("/", json);
        LoadedModel model = server.targets().require(TARGET).model();
        Instance root = Instance.root(model);
        Decoded value = ValueReader.readAnnotated(model, root, json(json));
        Step step = new Step.Write(operation, root, Objects.requireNonNull(value.node()), value.annotations());
        return server.service()
                .commitDecoded(
                        new Command(TestServer.ADMIN, List.of(operation)),
                        Map.of(TARGET, new PendingCommand.DecodedSteps(model, List.of(step))));
    }

    /** Does what a server does at its start, and gives what it reports. */
    List<String> canonicalize() {
        List<String> report = new ArrayList<>();
        Canonicalization.run(server.service(), server.targets(), report::add);
        return report;
    }

    LoadedModel model() {
        return server.targets().require(TARGET).model();
    }

    /** Undoes a transaction. */
    void rollBack(CommitResult result) {
        server.service().rollbacks().rollBack(TestServer.ADMIN, result.index(), "", false);
    }

    /** What a transaction changed of the target. */
    List<Edit> edits(long index) {
        var history =
                new History(server.store(), server.targets(), server.models(), (_, _, _) -> PolicyDecision.EVERYTHING);
        return Objects.requireNonNull(history.require(TestServer.ADMIN, index)
                        .transaction()
                        .targets()
                        .get(TARGET))
                .edits();
    }

    /** What is wrong with a change that is refused. */
    List<Violation> refusal(Operation... operations) {
        var failure = catchThrowableOfType(FailureException.class, () -> commit(operations))
                .failure();
        return ((Failure.Invalid) failure).violations();
    }

    static Operation update(String path, String json) {
        return new Operation.Update(TARGET, Path.parse(path), json(json));
    }

    static Operation replace(String path, String json) {
        return new Operation.Replace(TARGET, Path.parse(path), json(json));
    }

    static Operation delete(String path) {
        return new Operation.Delete(TARGET, Path.parse(path));
    }

    static Value json(String text) {
        return new Value.Json(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8), false);
    }

    boolean exists() {
        return server.targets().find(TARGET).isPresent();
    }

    /** What is configured, without module names. */
    String read() {
        return read(server, TARGET);
    }

    /** The same of any target of any server. */
    static String read(TestServer server, TargetId target) {
        var snapshot = server.targets().require(target).snapshot();
        var plain = new JsonWriter.Options(false, false, Content.CONFIG, 0);
        return snapshot.read(YangInstanceIdentifier.of())
                .map(root -> JsonWriter.write(snapshot.model().root(), root, plain, Visibility.ALL))
                .map(text -> new String(text, StandardCharsets.UTF_8).replace('"', '\''))
                .orElse("{}");
    }

    /** What is at {@code path} with its annotations, for one who may read what {@code decision} says. */
    String annotated(String path, PolicyDecision decision) {
        var visible =
                new ReadService(server.targets(), (_, _, _) -> decision).read(TestServer.ADMIN, Action.READ, TARGET);
        Match match = visible.require(Path.parse(path), Content.CONFIG);
        var plain = new JsonWriter.Options(false, false, Content.CONFIG, 0).withAnnotations();
        return new String(visible.json(match, plain), StandardCharsets.UTF_8).replace('"', '\'');
    }

    /** Everything with its annotations. */
    String annotated() {
        return annotated("/", PolicyDecision.EVERYTHING);
    }

    @Override
    public void close() {
        server.close();
    }
}
