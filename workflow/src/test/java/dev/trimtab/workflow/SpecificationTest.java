package dev.trimtab.workflow;

import static dev.trimtab.workflow.EngineTest.engine;
import static dev.trimtab.workflow.EngineTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.workflow.State.Status;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Definitions run as the specification says, and instances of the original dialect as they began. */
class SpecificationTest {
    private static final Instant NOON = Instant.parse("2026-12-17T12:00:00Z");
    private static final String HEAD = "document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0}\n";
    private static final Engine.Answer NOTHING = Engine.Answer.of(json("null"));

    private static Engine original(String tasks) {
        return new Engine(
                engine(tasks).definition().in(Dialect.ORIGINAL), new Engine.Facts("i-1", NOON, "ann", json("{}")));
    }

    private static Effect effect(State state) {
        assertThat(state.status()).as("%s", state.problem()).isEqualTo(Status.RUNNING);
        return Objects.requireNonNull(state.pending()).effect();
    }

    @Test
    void aUriTemplateIsExpandedFromTheInputOfItsTask() {
        var engine = engine(
                "do: [{a: {call: http, with: {method: get, endpoint: {uri: 'http://core/{site}/{n}?q={a.b}{none}'}}}}]");

        State state = engine.start(json("{'site': 'a/b c?$1é', 'n': 7, 'a.b': true}"));

        assertThat(((Effect.Request) effect(state)).uri()).isEqualTo("http://core/a%2Fb%20c%3F%241%C3%A9/7?q=true");
        assertThat(String.valueOf(engine.start(json("{'site': []}")).problem())).contains("{site} in the endpoint");
        assertThat(String.valueOf(engine.start(json("{'site': '..'}")).problem()))
                .contains("another resource");
    }

    @Test
    void expressionsHaveTheVariablesOfTheSpecification() {
        var engine = engine("""
            input: {from: .inner}
            do:
              - look:
                  input: {from: .n}
                  set: '${ [$input, $context, $workflow.input, $workflow.definition.document.name, $runtime.name] }'
                  output: {as: '. + [$task.name, $task.reference, $task.input, ($task.output | length), $task.definition.input]'}
            """);

        assertThat(engine.start(json("{'inner': {'n': 1}}")).data()).isEqualTo(json("""
            [1, {'n': 1}, {'inner': {'n': 1}}, 'example', 'Trimtab', 'look', '/do/0/look', {'n': 1}, 5, {'from': '.n'}]"""));
    }

    @Test
    void aTaskKnowsItsOwnBeginningAfterItsTasksHaveWaited() {
        var engine = engine("""
            do:
              - outer:
                  input: {from: .n}
                  for: {in: '[$input]'}
                  while: $input == $item
                  do: [{rest: {wait: PT1H}}]
                  output: {as: '[$task.name, $task.input, $task.startedAt.iso8601, $workflow.startedAt.epoch.seconds]'}
            """);

        State done = engine.answer(engine.start(json("{'n': 1}")), NOTHING, NOON.plusSeconds(3600));

        assertThat(done.data()).hasToString("[\"outer\",{\"n\":1},\"2026-12-17T12:00:00Z\",1797508800]");
    }

    private static int calls(Engine engine) {
        int calls = 0;
        Instant now = NOON;
        State state = engine.start(json("{}"));
        while (state.status() == Status.RUNNING) {
            if (effect(state) instanceof Effect.Timer timer) {
                now = timer.until();
                state = engine.answer(state, NOTHING, now);
            } else {
                calls++;
                state = engine.refuse(state, Problem.standard("communication", 503, "away"), now);
            }
        }
        return calls;
    }

    private static String retried(String limit) {
        return "do: [{a: {try: [{b: {call: http, with: {method: get, endpoint: 'http://core/'}}}],"
                + " catch: {retry: {delay: PT2S, limit: " + limit + "}}}}]";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {attempt: {count: 3}}                 | 3
        {attempt: {count: 1}}                 | 1
        {duration: PT7S}                      | 4
        {attempt: {count: 9}, duration: PT3S} | 2
        {attempt: {count: 2}, duration: PT1H} | 2
        """)
    void theLimitsOfARetryCountAllAttempts(String limit, int calls) {
        assertThat(calls(engine(retried(limit)))).isEqualTo(calls);
    }

    @Test
    void anInstanceOfTheOriginalDialectKeepsItsRules() {
        assertThat(calls(original(retried("{attempt: {count: 3}}")))).isEqualTo(4);
        assertThat(effect(original("do: [{a: {wait: {seconds: 1.5}}}]").start(json("{}")))
                        .until())
                .isEqualTo(NOON.plusSeconds(1));
        assertThat(original("do:\n  - a:\n      set:\n        n: |\n          ${ 1 }\n")
                        .start(json("{}"))
                        .data())
                .isEqualTo(json("{'n': '${ 1 }\\n'}"));
        assertThat(original("do: [{a: {set: '${ $context }'}}]")
                        .start(json("{}"))
                        .data())
                .isEqualTo(json("null"));
        assertThat(effect(original("do: [{a: {run: {workflow: {name: b}, await: False}}}]")
                        .start(json("{}"))))
                .isEqualTo(new Effect.Child("b", null, json("{}"), true));
    }

    @Test
    void anExpressionMayStandInABlock() {
        var engine = engine("""
            do:
              - a:
                  set:
                    literal: |
                      ${ .n
                         + 1 }
                    folded: >
                      ${ .n + 2 }
            """);

        assertThat(engine.start(json("{'n': 1}")).data()).isEqualTo(json("{'literal': 2, 'folded': 3}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {". > 3", "${ . > 3 }", "${ . - 3 > 0 }", "${ .rule }"})
    void aConditionIsAboutTheValueAtItsPlaceHoweverItIsWritten(String condition) throws ProblemException {
        var engine = engine("do: [{a: {call: trimtab.require, with: {target: t, path: /n, within: PT1M, condition: '"
                + condition + "'}}}]");
        var place = new EventFilter.Place("t", "/n");

        State waiting = engine.start(json("{'rule': '. > 3'}"));

        assertThat(engine.holds(waiting, place, json("4"))).isTrue();
        assertThat(engine.holds(waiting, place, json("3"))).isFalse();
    }

    @Test
    void aFractionOfAUnitAndACapitalFalseCount() {
        assertThat(effect(engine("do: [{a: {wait: {seconds: 0.5}}}]").start(json("{}")))
                        .until())
                .isEqualTo(NOON.plusMillis(500));
        assertThat(effect(engine("do: [{a: {run: {workflow: {name: b}, await: False}}}]")
                        .start(json("{}"))))
                .isEqualTo(new Effect.Child("b", null, json("{}"), false));
    }

    @Test
    void aValueThatDoublesWithEachTaskFailsItsStep() {
        State state = engine("do: [{a: {set: {l: '${ . }', r: '${ . }'}, if: 'true', then: a}}]")
                .start(json("'" + "x".repeat(10_000) + "'"));

        assertThat(String.valueOf(state.problem())).contains("characters as JSON");
    }

    @Test
    void aStoredDefinitionLoadsWithWhatWouldRefuseANewOne() throws FaultyDefinitionException {
        Definition unknown = Definition.load(HEAD + "do: [{a: {set: '${ $secrets }'}}]");
        Definition noExpression = Definition.load(HEAD + "do:\n  - a:\n      set:\n        n: |\n          ${ a b }\n");

        assertThat(unknown.warnings().toString()).contains("line 2: $secrets is not defined");
        assertThat(noExpression.warnings().toString()).contains("is no expression of jq");
        assertThat(noExpression.dialect()).isEqualTo(Dialect.ORIGINAL);
    }

    @Test
    void definitionsAreYaml12AndOldInstancesKeepTheirValues() {
        String tasks = "do: [{a: {set: {on: True, imsi: 001010000000001, mask: 0x10, land: NO}}}]";

        assertThat(engine(tasks).start(json("{}")).data())
                .isEqualTo(json("{'on': true, 'imsi': '001010000000001', 'mask': 16, 'land': 'NO'}"));
        assertThat(original(tasks).start(json("{}")).data())
                .isEqualTo(json("{'on': 'True', 'imsi': 1010000000001, 'mask': '0x10', 'land': 'NO'}"));
    }

    @Test
    void anAbortedChangeIsNotMadeAgainByARetry() {
        var engine = engine("do: [{a: {call: trimtab.set, with: {operations: [{target: t, delete: /a}]}}}]");
        State made = Engine.made(engine.start(json("{}")));

        State aborted = Engine.abort(made, Problem.standard("runtime", 500, "crashed"));

        assertThat(aborted.status()).isEqualTo(Status.FAILED);
        assertThat(engine.retry(aborted, NOON)).isEqualTo(made);
    }
}
