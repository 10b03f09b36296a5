package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionTest {
    /** Tasks from line 2 on, and what is told about them. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "do: [{a: {fork: {}}}] | line 2: task 'a' does nothing that is supported",
                "do: [{a: {call: trimtab.put, with: {}}}] | line 2: 'trimtab.put' is no function",
                "do: [{a: {call: trimtab.get, with: {target: x}}}] | line 2: 'path' is missing",
                "do: [{a: {call: trimtab.approve, with: {group: g, question: q}}}] | line 2: this waits without an end",
                "do: [{a: {listen: {to: {one: {with: {type: dev.trimtab.change, path: /x}}}}}}] | line 2: this waits"
                        + " without an end",
                "do: [{a: {set: {n: 1}, then: end}}, {b: {set: {n: 1}}}] | line 2: task 'b' cannot be reached",
                "do: [{a: {set: {n: 1}, then: c}}] | line 2: 'then' leads to 'c'",
                "do: [{a: {set: {n: '${ .n + }'}}}] | line 2: '.n +' is no expression of jq",
                "do: [{a: {set: {n: '${ \"\\(def f: f; f)\" }'}}}] | line 2: '\"\\(def f: f; f)\"' is no expression of jq: 'def' is not"
                        + " supported",
                "do: [{a: {call: trimtab.set, with: {operations: [{target: x, update: /a}]}}}] | line 2: 'value' is missing",
                "do: [{a: {call: trimtab.set, with: {operations: [{target: x, path: /a, value: 1}]}}}] | line 2: an"
                        + " operation has one of",
                "do: [{a: {call: trimtab.approve, with: {group: g, question: q, within: 1h}}}] | line 2: \"1h\" is no duration",
                "do: [{a: {listen: {to: {one: {with: {type: dev.trimtab.state, path: /x}}}}}}] | line 2: 'listen' waits for changes only",
                "do: [{a: {try: [], catch: {errors: {status: 503}}}}] | line 2: 'status' is not supported in 'errors'",
                "do: [{a: {try: [], catch: {retry: {backoff: {linear: {}}}}}}] | line 2: 'linear' is not supported",
                "do: [{a: {call: http, with: {endpoint: {uri: x, authentication: {basic: {}}}}}}] | line 2: 'basic' is not supported",
                "do: [{a: {call: http, with: {method: get, endpoint: x, headers: {authorization: Bearer abc}}}}] | line 2: the header has a login",
                "do: [{a: {set: '${ lenght }'}}] | line 2: the function lenght/0 is unknown",
                "do: [{a: {set: '${ map(1; 2) }'}}] | line 2: the function map/2 is unknown",
                "do: [{a: {set: '${ now }'}}] | line 2: the function now/0 is unknown or not supported",
                "do: [{a: {set: '${ @base32 }'}}] | line 2: the function @base32/0 is unknown",
                "do: [{a: {set: '${ $ENV.PATH }'}}] | line 2: $ENV is not defined here",
                "do: [{a: {set: '${ {$secrets} }'}}] | line 2: $secrets is not defined here",
                "do: [{a: {set: '${ [reduce .[] as $x (0; $x), $x] }'}}] | line 2: $x is not defined here",
                "do: [{a: {set: '${ $item }'}}] | line 2: $item is not defined here",
                "do: [{a: {if: $input, set: {n: 1}}}] | line 2: $input is not defined here",
                "do: [{a: {set: {n: 1}, output: {as: $output}}}] | line 2: $output is not defined here",
                "do: [{a: {for: {in: .}, do: [{b: {set: {n: 1}, metadata: {compensate: [{c: {set: $item}}]}}}]}}] | line 2: $item is not",
                "do: [{a: {call: trimtab.require, with: {condition: $plaec}}}] | line 2: $plaec is not defined here",
                "schedule: {on: {one: {with: {data: $context}}}} | line 2: $context is not defined here",
                "schedule: {cron: 'CRON_TZ=Europe/Roma 0 3 * * *'} | line 2: 'Europe/Roma' is no time zone",
                "do: [{a: {call: http, with: {endpoint: 'http://x/{+path}'}}}] | line 2: a URI template has only simple",
                "do: [{a: {call: http, with: {output: body}}}] | line 2: 'output' is none of",
                "do: [{a: {try: [], catch: {retry: {limit: {attempt: {count: 2, duration: PT1S}}}}}}] | line 2: 'limit.attempt.duration' is not",
                "do: [{a: {try: [], catch: {errors: {with: {code: 503}}}}}] | line 2: 'code' is not supported in an error",
                "do: [{a: {run: {workflow: {name: b}, await: no}}}] | line 2: 'await' is neither true nor false",
                "do: [{a: {listen: {to: {}, read: envelope}}}] | line 2: 'read' is none of",
                "do: [{a: {raise: {error: named}}}] | line 2: this must be an object",
                "do: [{a: {if: {n: 1}, set: {n: 1}}}] | line 2: an expression is missing",
                "do: [{a: {wait: soon}}] | line 2: \"soon\" is no duration",
                "do: [{a: {run: {shell: {command: ls}}}}] | line 2: 'shell' is not supported in 'run'; only workflows"
                        + " can be run",
                "do: [{a: {set: {n: 1}}}, {a: {set: {n: 1}}}] | line 2: there are two tasks 'a'",
                "do: [{a: &x {set: {n: 1}}}, *y] | alias",
                "input: {schema: {document: {type: text}}} | line 2: 'type' is none of",
                "input: {schema: {document: {type: string, pattern: x}}} | line 2: 'pattern' is not supported",
                "do: [{a: {set: {n: 1} | line 3: not YAML",
            })
    void aMistakeIsToldWithItsLine(String tasks, String told) {
        String text = "document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0}\n" + tasks + "\n";

        assertThatExceptionOfType(FaultyDefinitionException.class)
                .isThrownBy(() -> Definition.parse(text, Map.of()))
                .satisfies(e -> assertThat(e.getMessage()).contains(told));
    }

    /** Expressions, and the names that are known of the path; nothing if it is not sure. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"/\" + entry(\"site\"; {\"site-id\": .site}) + \"/slice\" | /site/slice",
                "\"/site[site-id=\" + .keys[\"site-id\"] + \"]/slice\" | /site/slice",
                "\"/site[site-id=a]/slice\" | /site/slice",
                "\"/site/\" + .what | /site",
                "\"/si\" + .what | ",
                ".path + \"/slice\" | ",
            })
    void namesInThePathsOfExpressionsAreKnown(String expression, @Nullable String known) {
        assertThat(KnownPath.of("${" + expression + "}")).isEqualTo(Optional.ofNullable(known));
    }
}
