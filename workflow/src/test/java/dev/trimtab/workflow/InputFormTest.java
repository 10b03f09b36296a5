package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputFormTest {
    private static final String DEFINITION = """
            document: {dsl: 1.0.0, namespace: test, name: example, version: 1.0.0}
            input:
              schema:
                document:
                  type: object
                  required: [site]
                  properties:
                    site: {type: string}
                    value: {title: Anything}
                    speed: {type: integer, minimum: 1, maximum: 9}
                    kind: {type: string, enum: [video, voice]}
                    places: {type: array, items: {type: string}}
            do: [{a: {set: {n: 1}}}]
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            nullValues = "fits",
            value = {
                "{\"site\": \"rome\", \"speed\": 1, \"kind\": \"video\", \"places\": [\"a\"], \"more\": 1} | fits",
                "{\"site\": \"rome\", \"speed\": 9, \"value\": [7]} | fits",
                "[] | the input is no object",
                "{} | 'site' is missing",
                "{\"site\": 7} | 'site' is no string",
                "{\"site\": \"rome\", \"speed\": 0} | 'speed' is out of range",
                "{\"site\": \"rome\", \"speed\": 10} | 'speed' is out of range",
                "{\"site\": \"rome\", \"speed\": 1.5} | 'speed' is no integer",
                "{\"site\": \"rome\", \"kind\": \"x\", \"places\": [1]} | 'kind' is none of [\"video\",\"voice\"]; an entry of 'places' is no string",
            })
    void aWrongInputIsRefusedWithEveryMistake(String input, String told) throws IOException, FaultyDefinitionException {
        Definition definition = Definition.parse(DEFINITION, Map.of());
        String answer = null;

        try {
            definition.requireInput(new ObjectMapper().readTree(input));
        } catch (ProblemException e) {
            answer = e.problem().detail();
        }

        assertThat(answer).isEqualTo(told);
    }
}
