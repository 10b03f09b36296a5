package dev.trimtab.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class SchemaTextTest {

    @Test
    void listHasItsRulesAndARowForEachNode() throws JsonProcessingException {
        assertThat(text("""
                {"type": "array", "description": "A lamp. It shines.", "x-yang-key": "id", "x-yang-kind": "list", "x-yang-path": "/lamp",
                 "x-yang-unique": ["place"], "x-yang-max-elements": 9,
                 "items": {"x-yang-must": [{"expression": "on or off", "message": "A lamp is on or off."}, {"expression": "id"}], "properties": {
                   "id": {"type": "string", "minLength": 1, "maxLength": 8, "x-yang-kind": "leaf", "x-yang-mandatory": true},
                   "state": {"x-yang-kind": "container", "properties": {
                     "lux": {"x-yang-type": "uint64", "x-yang-range": "0..9", "default": 5, "description": "Light. Much.", "x-yang-kind": "leaf"}}},
                   "colour": {"x-yang-kind": "leaf-list", "items": {"x-yang-type": "union", "anyOf": [{"enum": ["red", "blue"]}, {"type": "integer"}]}},
                   "part": {"x-yang-kind": "list", "x-yang-key": "a b"}}}}""")).isEqualTo("""
                /lamp  (list)
                A lamp. It shines.

                keys     id
                entries  at most 9

                rules
                  no two entries have the same place
                  A lamp is on or off.  [on or off]
                  id

                NODE       TYPE                              DEFAULT     DESCRIPTION
                id         string of 1..8 characters         (required)
                state/lux  uint64 0..9                       5           Light.
                colour     leaf-list: red | blue or integer
                part       list by a, b""");
    }

    @Test
    void leafHasItsTypeAndWhatItsValuesMean() throws JsonProcessingException {
        assertThat(text("""
                {"type": "string", "enum": ["a", "b"], "x-enum-descriptions": ["First.", "Second."], "x-yang-kind": "leaf", "x-yang-path": "/x",
                 "x-yang-units": "letters", "default": "a", "x-yang-config": false, "x-yang-when": [{"expression": "../y"}]}""")).isEqualTo("""
                /x  (leaf)

                type        a | b
                unit        letters
                default     a
                written by  the target: it is state

                rules
                  only if ../y

                VALUE  MEANING
                a      First.
                b      Second.""");
    }

    private static String text(String schema) throws JsonProcessingException {
        return String.join("\n", SchemaText.lines(new ObjectMapper().readTree(schema)));
    }
}
