package dev.trimtab.feature.services.catalog;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Template;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the rules of all services into levels: a rule comes after those that write a node of the schema that it reads. Immutable. */
public final class RuleOrder {
    private final Map<Name, Integer> levels = new HashMap<>();
    private final List<Name> cycle;

    /** One rule of one service. */
    public record Name(String service, String rule, int line) {
        Name(String service, Rule rule) {
            this(service, rule.name(), rule.line());
        }

        @Override
        public String toString() {
            return "rule '" + rule + "' of service " + service;
        }
    }

    RuleOrder(Map<String, Template> templates) {
        Map<Name, Set<Name>> waiting = inputs(templates);
        for (int level = 0; ; level++) {
            List<Name> ready = List.copyOf(
                    Maps.filterValues(waiting, levels.keySet()::containsAll).keySet());
            if (ready.isEmpty()) {
                break;
            }
            for (Name name : ready) {
                levels.put(name, level);
                waiting.remove(name);
            }
        }
        cycle = waiting.isEmpty() ? List.of() : findCycle(waiting);
    }

    private static Map<Name, Set<Name>> inputs(Map<String, Template> templates) {
        ListMultimap<SchemaNode, Name> writers = ArrayListMultimap.create();
        templates.forEach((service, template) -> template.rules()
                .forEach(rule -> rule.writes().forEach(node -> writers.put(node, new Name(service, rule)))));
        Map<Name, Set<Name>> inputs = new LinkedHashMap<>();
        templates.forEach((service, template) -> template.rules().forEach(rule -> {
            Set<Name> before =
                    inputs.computeIfAbsent(new Name(service, rule), _ -> new LinkedHashSet<>()); // of all its variants
            Schemas.line(rule.anchor()).forEach(node -> before.addAll(writers.get(node.node())));
            rule.reads().forEach(read -> before.addAll(writers.get(read.node())));
        }));
        return inputs;
    }

    /** Each waiting rule has an input that waits too, so following them leads into a cycle. */
    private static List<Name> findCycle(Map<Name, Set<Name>> waiting) {
        List<Name> way = new ArrayList<>();
        Name at = waiting.keySet().iterator().next();
        while (!way.contains(at)) {
            way.add(at);
            at = requireNonNull(waiting.get(at)).stream()
                    .filter(waiting::containsKey)
                    .findFirst()
                    .orElseThrow();
        }
        return List.copyOf(way.subList(way.indexOf(at), way.size()));
    }

    public int level(String service, Rule rule) {
        return levels.getOrDefault(new Name(service, rule), Integer.MAX_VALUE);
    }

    /** Rules of which each reads the output of the next, and the last that of the first; empty if there are none. */
    public List<Name> cycle() {
        return cycle;
    }
}
