package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.State.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EngineTest {
    private static final ObjectMapper JSON = StateFormat.mapper();
    private static final Instant NOON = Instant.parse("2026-12-17T12:00:00Z");
    private static final EventFilter.Place CELL = new EventFilter.Place("acme", "/cell");
    private static final String HEAD = """
        document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0}
        """;

    static Engine engine(String tasks) {
        try {
            Definition definition = Definition.parse(tasks.contains("document:") ? tasks : HEAD + tasks, Map.of());
            return new Engine(definition, new Engine.Facts("i-1", NOON, "ann", json("{'size': '7'}")));
        } catch (FaultyDefinitionException e) {
            throw new AssertionError(e);
        }
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Effect effect(State state) {
        assertThat(state.status()).as("%s", state.problem()).isEqualTo(Status.RUNNING);
        return Objects.requireNonNull(state.pending()).effect();
    }

    @Test
    void tasksHandOnTheirOutputAndASwitchChoosesTheNextOne() {
        var engine = engine("""
            do:
              - double: {set: {n: '${ .n * 2 }', size: '${ $settings.size | tonumber }'}}
              - choose:
                  switch:
                    - large: {when: .n > 10, then: big}
                    - otherwise: {then: small}
              - big: {set: '${ {answer: "big", by: $workflow.by} }', then: end}
              - small: {set: {answer: small}}
            """);

        assertThat(engine.start(json("{'n': 6}")).data()).isEqualTo(json("{'answer': 'big', 'by': 'ann'}"));
        assertThat(engine.start(json("{'n': 5}")).data()).isEqualTo(json("{'answer': 'small'}"));
    }

    @Test
    void aChangeIsAnEffectWhoseAnswerIsTheOutput() {
        var engine = engine("""
            do:
              - write:
                  call: trimtab.set
                  with:
                    comment: '${ "for " + .who }'
                    operations: [{target: acme, update: /site, value: {name: '${ .who }'}}]
                  output: {as: .transaction}
            """);

        State waiting = engine.start(json("{'who': 'ann'}"));
        State done = engine.answer(
                waiting, new Engine.Answer(json("{'transaction': 9, 'changed': true}"), Result.DONE, 9, ""), NOON);

        var change = (Effect.Change) effect(waiting);
        assertThat(change.comment()).isEqualTo("for ann");
        assertThat(change.operations())
                .containsExactly(new Effect.Write("update", "acme", "/site", json("{'name': 'ann'}")));
        assertThat(done.status()).isEqualTo(Status.COMPLETED);
        assertThat(done.data().asInt()).isEqualTo(9);
        assertThat(done.steps().getLast().transaction()).isEqualTo(9);
    }

    @Test
    void aTimerIsKeptAsTheTimeAtWhichItIsDue() {
        State waiting = engine("do: [{rest: {wait: PT2H}}]").start(json("{}"));

        assertThat(effect(waiting).until()).isEqualTo(NOON.plus(Duration.ofHours(2)));
    }

    @Test
    void aStateSurvivesBeingWrittenAndRead() throws IOException {
        var engine = engine("""
            do:
              - each:
                  for: {each: one, in: .list}
                  do:
                    - ask: {call: trimtab.approve, with: {group: ops, question: '${ $one }', within: PT1H}}
            """);
        State waiting = engine.start(json("{'list': ['a', 'b']}"));

        State read = JSON.readValue(JSON.writeValueAsBytes(waiting), State.class);
        State next = engine.answer(read, Engine.Answer.of(json("{'by': 'bob'}")), NOON);

        assertThat(read).isEqualTo(waiting);
        assertThat(((Effect.Approval) effect(next)).question()).isEqualTo("b");
        assertThat(engine.answer(next, Engine.Answer.of(json("{'by': 'eve'}")), NOON)
                        .data())
                .isEqualTo(json("{'by': 'eve'}"));
    }

    @Test
    void anErrorIsCaughtRetriedAfterGrowingDelaysAndThenHandled() {
        var engine = engine("""
            do:
              - careful:
                  try:
                    - ask: {call: http, with: {method: get, endpoint: 'http://core/health'}}
                  catch:
                    errors: {with: {status: 503}}
                    as: why
                    retry: {delay: PT1S, backoff: {exponential: {}}, limit: {attempt: {count: 3}}}
                    do:
                      - tell: {set: {gaveUp: '${ $why.detail }'}}
            """);
        var away = Problem.standard("communication", 503, "away");

        State first = engine.refuse(engine.start(json("{}")), away, NOON);
        State again = engine.answer(first, Engine.Answer.of(json("null")), NOON);
        State second = engine.refuse(again, away, NOON);
        State third = engine.refuse(engine.answer(second, Engine.Answer.of(json("null")), NOON), away, NOON);

        assertThat(effect(first).until()).isEqualTo(NOON.plusSeconds(1));
        assertThat(effect(second).until()).isEqualTo(NOON.plusSeconds(2));
        assertThat(third.data()).isEqualTo(json("{'gaveUp': 'away'}"));
    }

    @Test
    void anErrorOfAnotherKindIsNotCaughtAndTheStepCanBeDoneAgainOrSkipped() {
        var engine = engine("""
            do:
              - careful:
                  try:
                    - refuse: {raise: {error: {type: 'urn:full', status: 409, title: full, detail: '${ .site }'}}}
                  catch: {errors: {with: {status: 503}}}
              - last: {set: {done: true}}
            """);

        State failed = engine.start(json("{'site': 'berlin'}"));

        assertThat(failed.status()).isEqualTo(Status.FAILED);
        assertThat(failed.problem()).isEqualTo(new Problem("urn:full", 409, "full", "berlin"));
        assertThat(engine.retry(failed, NOON).status()).isEqualTo(Status.FAILED);
        State skipped = engine.skip(failed, "known", NOON);
        assertThat(skipped.status()).isEqualTo(Status.COMPLETED);
        assertThat(skipped.steps()).extracting(State.Step::note).contains("known");
    }

    @Test
    void whatWasDoneIsUndoneInReverseWithItsInputAndOutput() {
        var engine = engine("""
            document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0, metadata: {on-failure: compensate}}
            do:
              - each:
                  for: {each: site, in: .sites}
                  do:
                    - write:
                        input: {from: '{site: $site}'}
                        call: trimtab.set
                        with: {operations: [{target: acme, delete: '${ "/" + .site }'}]}
                        output: {as: '{}'}
                        metadata:
                          compensate:
                            - back:
                                call: trimtab.set
                                with: {operations: [{target: acme, create: '${ "/" + .input.site }', value: 1}]}
              - end: {raise: {error: {type: 'urn:no', status: 500, title: 'no'}}}
            """);

        State state = engine.start(json("{'sites': ['a', 'b']}"));
        var undone = new StringBuilder();
        while (!state.status().isEnd()) {
            var write = ((Effect.Change) effect(state)).operations().getFirst();
            undone.append(write.operation()).append(write.path()).append(' ');
            state = engine.answer(state, Engine.Answer.of(json("{'changed': true}")), NOON);
        }

        assertThat(undone).hasToString("delete/a delete/b create/b create/a ");
        assertThat(state.status()).isEqualTo(Status.COMPENSATED);
        assertThat(String.valueOf(state.problem())).isEqualTo("no");
    }

    @Test
    void aChangeWhoseOutputCannotBeMadeIsUndoneToo() {
        var engine = engine("""
            document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0, metadata: {on-failure: compensate}}
            do:
              - write:
                  call: trimtab.set
                  with: {operations: [{target: acme, create: /a, value: 1}]}
                  output: {as: '"no number" | tonumber'}
                  metadata:
                    compensate:
                      - back: {call: trimtab.set, with: {operations: [{target: acme, delete: /a}]}}
            """);

        State failed = engine.answer(engine.start(json("{}")), Engine.Answer.of(json("{'transaction': 9}")), NOON);

        assertThat(((Effect.Change) effect(failed)).operations())
                .containsExactly(new Effect.Write("delete", "acme", "/a", null));
    }

    @Test
    void aListOfTasksIsNotDoneAgainBecauseItsOutputFailed() {
        var engine = engine("""
            do:
              - block:
                  do: [{ask: {call: trimtab.approve, with: {group: ops, question: 'Go on?', within: PT1H}}}]
                  output: {as: .by | tonumber}
                  metadata: {compensate: [{back: {set: {n: 0}}}]}
              - last: {set: '${ {got: .} }'}
            """);

        State failed = engine.answer(engine.start(json("{'n': 1}")), Engine.Answer.of(json("{'by': 'bob'}")), NOON);
        State again = engine.retry(failed, NOON);

        assertThat(failed.status()).isEqualTo(Status.FAILED);
        assertThat(again.status()).isEqualTo(Status.FAILED);
        assertThat(again.count()).as("steps").isEqualTo(failed.count());
        assertThat(again.undos()).hasSize(1);
        assertThat(engine.skip(again, "known", NOON).data()).isEqualTo(json("{'got': {'n': 1}}"));
    }

    @Test
    void aCaughtFailureWhoseOwnOutputFailsGoesOnWithTheDataOfItsTry() {
        var engine = engine("""
            do:
              - careful:
                  try:
                    - first: {set: {n: 2}}
                    - block: {do: [{one: {set: {n: 3}}}], output: {as: '"no number" | tonumber'}}
                  catch: {errors: {}}
                  output: {as: '"no number" | tonumber'}
              - last: {set: '${ {got: .} }'}
            """);

        State failed = engine.start(json("{'n': 1}"));
        State again = engine.retry(failed, NOON);

        assertThat(again.status()).isEqualTo(Status.FAILED);
        assertThat(again.count()).as("steps").isEqualTo(failed.count());
        assertThat(engine.skip(again, "known", NOON).data()).isEqualTo(json("{'got': {'n': 1}}"));
    }

    @Test
    void aConditionIsJudgedWithTheInputOfItsStep() throws ProblemException {
        var engine = engine("""
            do:
              - hold:
                  call: trimtab.require
                  with: {target: acme, path: /cell, condition: . > $input.least, within: PT1M, steady-for: PT10S}
            """);
        State waiting = engine.start(json("{'least': 3}"));

        assertThat(engine.holds(waiting, CELL, json("4"))).isTrue();
        assertThat(engine.holds(waiting, CELL, json("3"))).isFalse();
        assertThat(((Effect.Condition) effect(Engine.since(waiting, NOON))).since())
                .isEqualTo(NOON);
    }

    @Test
    void anExpressionWithoutAnEndFailsItsStep() {
        for (String endless : new String[] {"[range(1e18)] | length", "until(false; .)"}) {
            State state =
                    engine("do: [{spin: {set: {n: '${ " + endless + " }'}}}]").start(json("{}"));

            assertThat(state.status()).as(endless).isEqualTo(Status.FAILED);
            assertThat(String.valueOf(state.problem())).contains("fails");
        }
    }

    @Test
    void onlyFunctionsCannotBeDefinedInExpressions() {
        var engine = engine("do: [{a: {set: '${ {def: .def, text: \"def f: f; f\"} }'}}]");

        assertThat(engine.start(json("{'def': 1}")).data()).isEqualTo(json("{'def': 1, 'text': 'def f: f; f'}"));
    }

    @Test
    void expressionsSeeNeitherTheClockNorTheEnvironment() {
        for (String impure : new String[] {"now", "env", "$ENV.PATH"}) {
            assertThatExceptionOfType(ProblemException.class)
                    .as(impure)
                    .isThrownBy(() -> Query.compile(impure).of(new Query.Data(json("{}"), Map.of())));
        }
    }

    @Test
    void tasksThatGoRoundWithoutWaitingAreStopped() {
        State state = engine("do: [{one: {set: {n: 1}, if: 'true', then: two}}, {two: {set: {n: 1}, then: one}}]")
                .start(JsonNodeFactory.instance.objectNode());

        assertThat(state.status()).isEqualTo(Status.FAILED);
        assertThat(String.valueOf(state.problem())).contains("without waiting");
    }

    @Test
    void whenTheLastAttemptFailsTheInstanceFailsAndCanBeginTheAttemptsAnew() {
        var engine = engine("""
            do:
              - careful:
                  try:
                    - read: {call: trimtab.get, with: {target: acme, path: /cell}}
                    - refuse: {raise: {error: {type: 'urn:full', status: 409}}}
                  catch: {retry: {delay: PT2H, jitter: {from: PT1S, to: PT1M}, limit: {attempt: {count: 2}}}}
            """);
        var nothing = Engine.Answer.of(json("null"));

        State waiting = engine.answer(engine.start(json("{}")), nothing, NOON);
        State failed = engine.answer(engine.answer(waiting, nothing, NOON), nothing, NOON);

        assertThat(effect(waiting).until()).isStrictlyBetween(NOON.plusSeconds(7201), NOON.plusSeconds(7260));
        assertThat(failed.status()).isEqualTo(Status.FAILED);
        assertThat(effect(engine.retry(failed, NOON))).isInstanceOf(Effect.Read.class);
    }
}
