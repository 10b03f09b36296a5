package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("rare")
class QueryTest {
    private static final Query.Data NOTHING = new Query.Data(NullNode.getInstance(), Map.of());

    /** With 16 MB and a clock that stands still, so that the result is the same on every machine. */
    private static JsonNode evaluate(String expression) throws ProblemException {
        return new Budget(16 << 20, () -> 0).run(() -> Query.compile(expression).of(NOTHING));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
        "x" * 2000000000 | length > 0                                      => a string would have more
        2000000000 * "x"                                                   => a string would have more
        try ("x" * 2000000000) catch 1                                     => a string would have more
        {a: "x"} | .a *= 2000000000                                        => a string would have more
        reduce range(40) as $i ("x"; . + .)                                => a string would have more
        reduce range(40) as $i ("x"; "\\(.)\\(.)")                         => more than
        reduce range(40) as $i ([1]; . + .)                                => more than
        reduce range(40) as $i ("x" * 1e4; [., .])                         => characters as JSON
        reduce range(40) as $i ("x" * 1e4; {a: ., b: .})                   => characters as JSON
        reduce range(40) as $i ({}; .a = . | .b = .)                       => more than
        reduce range(60) as $i ("\\""; tojson)                             => a string would have more
        reduce range(99) as $i ("x"; @base64)                              => a string would have more
        reduce range(999) as $i (1; [.])                                   => 256 levels
        "[" * 999 + "]" * 999 | fromjson                                   => 256 levels
        setpath([range(999) | "a"]; 1)                                     => 256 levels
        [range(1e18)]                                                      => MB of memory
        [range(1e3) | "x" * 1e6]                                           => MB of memory
        [range(1e3)] | sort_by("x" * 1e6)                                  => MB of memory
        [range(1e3)] | .[] |= "x" * 1e6                                    => more than
        [range(3e3)] as $l | [$l[] | $l[] | $l[]]                          => MB of memory
        [range(3e3)] as $l | $l[] | $l[] | $l[] | null[]?                  => steps
        [range(3e3)] as $l | $l[] | $l[] | $l[]                            => several values
        [] | .[2000000000] = 1                                             => MB of memory
        setpath([2000000000]; 1)                                           => MB of memory
        [range(1e4) | ""] | join("x" * 1e6)                                => a string would have more
        "x" * 3e6 | explode                                                => MB of memory
        "x" * 3e6 | split("")                                              => MB of memory
        "x" * 3e6 / "x"                                                    => MB of memory
        "[" + "{}," * 1e6 + "{}]" | fromjson                               => MB of memory
        "a" * 1e6 | contains("a" * 5e5 + "b")                              => comparisons
        until(false; .)                                                    => MB of memory
        [range(9) | [range(9)]] | [combinations]                           => MB of memory
        [0 | recurse(. + 1)]                                               => MB of memory
        "a" * 60 + "!" | test("^(a|a)+\\\\1$")                             => a regular expression takes more
        "a" * 3e5 | test("(?=.*b)a")                                       => a regular expression
        "ab" * 1e5 | test("^((a)|(b))*c?$(?!$)")                           => a regular expression
        "a" * 1e6 | [match("a"; "g")]                                      => MB of memory
        "a" * 1e4 | gsub("a"; "x" * 1e3)                                   => more than
        """)
    void whatWouldExhaustTheServerFailsWithTheLimit(String expression, String reason) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> evaluate(expression))
                .withMessageContaining(reason);
    }

    @Test
    void anExpressionThatTakesTooLongFails() {
        var nanos = new AtomicLong();
        var budget =
                new Budget(16 << 20, () -> nanos.addAndGet(Duration.ofSeconds(1).toNanos()));

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> budget.run(() -> Query.compile("[range(1e4)]").of(NOTHING)))
                .withMessageContaining("more than 10 s");
    }

    /** The results are those of jq. */
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
        [range(1e5) | . * 2] | length                                      => 100000
        [range(1e3) | {(tostring): {n: .}}] | add | length                 => 1000
        reduce range(1e3) as $i ({}; .[$i | tostring] = [$i]) | length     => 1000
        [range(1e3)] | .[] |= . + 1 | last                                 => 1000
        0 | until(. == 5000; . + 1)                                        => 5000
        [1 | while(. < 9; . * 2), limit(3; recurse(. + 1)), recurse(. * 3; . < 9)] => [1,2,4,8,1,2,3,1,3]
        {a: [1, {b: 2}]} | [path(recurse)]                                 => [[],["a"],["a",0],["a",1],["a",1,"b"]]
        "a," * 2e3 | [splits(",")] | length                                => 2001
        86400 | todate                                                     => "1970-01-02T00:00:00Z"
        "2015-03-05T23:51:47Z" | fromdate                                  => 1425599507
        1425599507 | gmtime                                                => [2015,2,5,23,51,47,4,63]
        1425599507 | gmtime | mktime                                       => 1425599507
        1425599507 | strftime("%A, %B %e, %Y %T %Z %j %U %W %V %u %I%p %%") => "Thursday, March  5, 2015 23:51:47 UTC 064 09 09 10 4 11PM %"
        try (0 | strftime("%Q")) catch "refused"                           => "refused"
        [2, 5 | IN(1, 2, 3)]                                               => [true,false]
        [IN(1, 2; 2, 3), IN(1; 2)]                                         => [true,false]
        [{id: 1, v: 2}, {id: "b"}] | INDEX(.id)                            => {"1":{"id":1,"v":2},"b":{"id":"b"}}
        INDEX(1, 2; . * 2)                                                 => {"2":1,"4":2}
        {a: null, b: [false]} | [paths]                                    => [["a"],["b"],["b",0]]
        [isempty(empty), isempty(null), isempty(1, error("late"))]         => [true,false,false]
        "é1 b22" | [match("(?<d>\\\\d)+"; "g") | [.offset, .string, .captures[0].name]] => [[1,"1","d"],[4,"22","d"]]
        "a-b-c" | [sub("-"; "+"), gsub("(?<x>[a-z])"; "<\\(.x)>")]         => ["a+b-c","<a>-<b>-<c>"]
        "ab" | [sub("a"; "1", "2")]                                        => ["1b","2b"]
        "a, b,c" | [splits(", *")]                                         => ["a","b","c"]
        "éa" | gsub("^"; "x")                                              => "xéa"
        "Ab" | [test("a"), test("a"; "i")]                                 => [false,true]
        {a: [1, 2]} | [path(.a[]), del(.a[0]), (.a[3] = 1), (.a[] += 1)]   => [["a",0],["a",1],{"a":[2]},{"a":[1,2,null,1]},{"a":[2,3]}]
        @uri "a=\\("b c")"                                                 => "a=b%20c"
        """)
    void ordinaryWorkIsWithinTheLimits(String expression, String result) throws ProblemException {
        assertThat(evaluate(expression)).hasToString(result);
    }
}
