package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value of a definition, in which texts like <code>${ .name }</code> stand for what they give. */
interface Template {
    /** Hands on what it gets. */
    Template SAME = new Computed(Query.compile("."));

    JsonNode of(Query.Data data) throws ProblemException;

    /** A value that holds its input grows with each round of a loop. */
    private static JsonNode checked(JsonNode value) throws ProblemException {
        Optional<String> excess = JsonSize.of(value).excess();
        if (excess.isPresent()) {
            throw new ProblemException(Problem.expression("a value has " + excess.get()));
        }
        return value;
    }

    /**
     * The text of a condition that is written as <code>${ ... }</code>. If the expression gives a text for the input of the task, that is
     * the condition. If it gives a boolean, or needs the value at the place, it is the condition itself.
     */
    record Condition(Query query) implements Template {
        @Override
        public JsonNode of(Query.Data data) {
            try {
                JsonNode value = query.of(data);
                return value.isTextual() || isAbsent(value) ? value : TextNode.valueOf(query.toString());
            } catch (ProblemException _) {
                return TextNode.valueOf(query.toString());
            }
        }

        /** A variable that should hold a condition and does not is an error, not a condition that never holds. */
        private boolean isAbsent(JsonNode value) {
            return value.isNull() && query.toString().startsWith("$");
        }
    }

    record Literal(JsonNode value) implements Template {
        @Override
        public JsonNode of(Query.Data data) {
            return value;
        }
    }

    record Computed(Query query) implements Template {
        @Override
        public JsonNode of(Query.Data data) throws ProblemException {
            return query.of(data);
        }
    }

    record Members(Map<String, Template> members) implements Template {
        @Override
        public JsonNode of(Query.Data data) throws ProblemException {
            ObjectNode value = JsonNodeFactory.instance.objectNode();
            for (var member : members.entrySet()) {
                value.set(member.getKey(), member.getValue().of(data));
            }
            return checked(value);
        }
    }

    record Items(List<Template> items) implements Template {
        @Override
        public JsonNode of(Query.Data data) throws ProblemException {
            ArrayNode value = JsonNodeFactory.instance.arrayNode();
            for (Template item : items) {
                value.add(item.of(data));
            }
            return checked(value);
        }
    }
}
