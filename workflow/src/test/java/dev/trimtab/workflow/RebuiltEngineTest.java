package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.testing.Seed;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.State.Status;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A thousand instances of a random mixture. At every boundary between two steps, the engine is dropped and built anew from what was kept.
 */
class RebuiltEngineTest {
    private static final int INSTANCES = 1000;
    private static final int EFFECTS_MAX = 500;
    private static final ObjectMapper JSON = StateFormat.mapper();
    private static final Instant NOON = Instant.parse("2026-12-17T12:00:00Z");

    private static final List<String> MIXTURE = List.of("""
            do:
              - count:
                  for: {each: n, in: '[range(.times)]'}
                  do:
                    - add: {call: trimtab.set, with: {operations: [{target: t, update: '${ "/n" + ($n | tostring) }', value: 1}]}, output: {as: $input}}
                    - rest: {if: $n % 2 == 0, wait: PT1S}
            """, """
            document: {dsl: 1.0.0, namespace: test, name: mixture, version: 1.0.0, metadata: {on-failure: compensate}}
            do:
              - each:
                  for: {each: n, in: '[range(.times)]'}
                  do:
                    - add:
                        call: trimtab.set
                        with: {operations: [{target: t, create: '${ "/n" + ($n | tostring) }', value: 1}]}
                        output: {as: $input}
                        metadata:
                          compensate:
                            - back: {call: trimtab.set, with: {operations: [{target: t, delete: /n}]}}
              - decide: {if: .fails, raise: {error: {type: 'urn:no', status: 500, title: 'no'}}}
            """, """
            do:
              - careful:
                  try:
                    - tell: {call: http, with: {method: post, endpoint: 'http://x/', body: {n: '${ .times }'}}, output: {as: $input}}
                    - note: {call: trimtab.set, with: {operations: [{target: t, update: /told, value: 1}]}, output: {as: $input}}
                  catch:
                    errors: {with: {status: 503}}
                    retry: {delay: PT1S, backoff: {exponential: {}}, limit: {attempt: {count: 3}}}
                    do: [{late: {call: trimtab.set, with: {operations: [{target: t, update: /late, value: 1}]}}}]
            """, """
            do:
              - read: {call: trimtab.get, with: {target: t, path: /x}, output: {as: '$input + {seen: .value}'}, export: {as: .seen}}
              - choose: {switch: [{many: {when: .times > 4, then: ask}}, {few: {then: hold}}]}
              - ask: {call: trimtab.approve, with: {group: g, question: 'Go on?', within: PT1H}, output: {as: $input}, then: write}
              - hold: {call: trimtab.require, with: {target: t, path: /x, condition: . == $input.seen, within: PT1H}, output: {as: $input}}
              - write: {call: trimtab.set, with: {operations: [{target: t, update: /x, value: '${ $context }'}]}}
            """, """
            do:
              - run: {run: {workflow: {namespace: test, name: other, version: latest, input: {n: '${ .times }'}}}}
              - hear: {listen: {to: {one: {with: {type: dev.trimtab.change, target: t, path: /x}}}}, timeout: {after: PT1H}}
              - last: {call: trimtab.set, with: {operations: [{target: t, update: /end, value: '${ .[0].n }'}]}}
            """);

    private static final List<Definition> DEFINITIONS =
            MIXTURE.stream().map(tasks -> EngineTest.engine(tasks).definition()).toList();

    /** What an instance has done to others, by the number of the step: others keep it when the engine is dropped. */
    private record World(Random random, Map<Integer, Effect> done, Map<Integer, JsonNode> answers) {
        static World of(long seed) {
            return new World(new Random(seed), new HashMap<>(), new HashMap<>());
        }

        /** Does an effect, or finds the answer that it had; null if it fails. */
        JsonNode answer(State.Pending pending) {
            return answers.computeIfAbsent(pending.number(), _ -> {
                done.put(pending.number(), pending.effect());
                return switch (pending.effect()) {
                    case Effect.Request _ when random.nextInt(3) == 0 -> JsonNodeFactory.instance.missingNode();
                    case Effect.Read _ ->
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("value", random.nextInt(100))
                                .put("revision", 7);
                    case Effect.AwaitEvent _ -> {
                        var events = JsonNodeFactory.instance.arrayNode();
                        events.addObject().put("n", random.nextInt(100));
                        yield events;
                    }
                    default -> JsonNodeFactory.instance.objectNode().put("transaction", pending.number());
                };
            });
        }
    }

    private static Engine engine(int instance) {
        return new Engine(
                DEFINITIONS.get(instance % DEFINITIONS.size()),
                new Engine.Facts("i" + instance, NOON, "ann", JsonNodeFactory.instance.objectNode()));
    }

    /** The state as the next engine gets it. */
    private static State kept(State state) {
        try {
            return JSON.readValue(JSON.writeValueAsBytes(state), State.class);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** @param isDropped whether the engine is dropped at every boundary, after the effect and before its answer too */
    private static State play(int instance, JsonNode input, World world, boolean isDropped) {
        Engine engine = engine(instance);
        State state = engine.start(input);
        Instant now = NOON;
        for (int i = 0; i < EFFECTS_MAX && state.status() == Status.RUNNING; i++) {
            if (isDropped) {
                engine = engine(instance);
                state = kept(state);
            }
            State.Pending pending = Objects.requireNonNull(state.pending());
            JsonNode answer = world.answer(pending);
            if (isDropped) {
                engine = engine(instance);
                state = kept(Engine.made(state));
                answer = world.answer(Objects.requireNonNull(state.pending()));
            }
            now = now.plusSeconds(1);
            state = answer.isMissingNode()
                    ? engine.refuse(state, Problem.standard("communication", 503, "away"), now)
                    : engine.answer(state, new Engine.Answer(answer, Result.DONE, pending.number(), ""), now);
        }
        return state;
    }

    @Test
    void nobodyNoticesThatTheEngineWasDropped() {
        long seed = Seed.VALUE;
        var random = new Random(seed);
        var ends = new HashMap<Status, Integer>();
        for (int i = 0; i < INSTANCES; i++) {
            JsonNode input = JsonNodeFactory.instance
                    .objectNode()
                    .put("times", random.nextInt(8))
                    .put("fails", random.nextBoolean());
            World whole = World.of(seed + i);
            World broken = World.of(seed + i);

            State expected = play(i, input, whole, false);
            State actual = play(i, input, broken, true);

            assertThat(actual).as("instance %d, seed %d", i, seed).isEqualTo(expected);
            assertThat(broken.done()).as("instance %d, seed %d", i, seed).isEqualTo(whole.done());
            assertThat(actual.status().isEnd()).as("%s", actual).isTrue();
            ends.merge(actual.status(), 1, Integer::sum);
        }
        assertThat(ends).as("seed %d", seed).containsOnlyKeys(Status.COMPLETED, Status.COMPENSATED);
        assertThat(Stream.of(Status.COMPLETED, Status.COMPENSATED)).allMatch(end -> ends.getOrDefault(end, 0) > 50);
    }
}
