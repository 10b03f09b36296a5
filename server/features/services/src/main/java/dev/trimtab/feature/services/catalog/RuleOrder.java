package dev.trimtab.feature.services.catalog;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Template;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the rules of all services into levels: a rule comes after those that write a node of the schema that it reads. Where rules would feed each other only through an entry with fixed keys, they must not write that entry instead. Immutable. */
public final class RuleOrder {
    private final Map<Name, Integer> levels = new HashMap<>();
    private final List<Name> cycle;
    private final SetMultimap<Name, Rule.Read> forbidden = HashMultimap.create();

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

    private Map<Name, Set<Name>> inputs(Map<String, Template> templates) {
        ListMultimap<Name, Rule> rules = LinkedListMultimap.create(); // each with its variants
        templates.forEach((service, template) ->
                template.rules().forEach(rule -> rules.put(new Name(service, rule), rule)));
        ListMultimap<SchemaNode, Name> writers = ArrayListMultimap.create();
        rules.forEach((name, rule) -> rule.writes().forEach(node -> writers.put(node, name)));
        SetMultimap<Name, Name> possible = HashMultimap.create();
        rules.forEach((name, rule) -> {
            possible.putAll(name, anchorWriters(rule, writers));
            rule.reads().forEach(read -> possible.putAll(name, writers.get(read.node())));
        });
        Map<Name, Set<Name>> upstream = new HashMap<>();
        Map<Name, Set<Name>> inputs = new LinkedHashMap<>();
        rules.forEach((reader, rule) -> {
            Set<Name> before = inputs.computeIfAbsent(reader, _ -> new LinkedHashSet<>());
            before.addAll(anchorWriters(rule, writers));
            for (Rule.Read read : rule.reads()) {
                for (Name writer : writers.get(read.node())) {
                    if (!read.entries().isEmpty()
                            && rules.get(writer).stream().noneMatch(variant -> variant.surelyWrites(read))
                            && upstream.computeIfAbsent(writer, _ -> upstream(writer, possible))
                                    .contains(reader)) {
                        forbidden.put(writer, read);
                    } else {
                        before.add(writer);
                    }
                }
            }
        });
        return inputs;
    }

    private static Set<Name> anchorWriters(Rule rule, ListMultimap<SchemaNode, Name> writers) {
        Set<Name> found = new LinkedHashSet<>();
        Schemas.line(rule.anchor()).forEach(node -> found.addAll(writers.get(node.node())));
        return found;
    }

    /** A rule, and all whose output may reach it. */
    private static Set<Name> upstream(Name rule, SetMultimap<Name, Name> inputs) {
        Set<Name> found = new HashSet<>(Set.of(rule));
        Deque<Name> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            for (Name input : inputs.get(open.pop())) {
                if (found.add(input)) {
                    open.add(input);
                }
            }
        }
        return found;
    }

    /** What a rule must not write, since that would close a circle. */
    public Set<Rule.Read> forbidden(String service, Rule rule) {
        return forbidden.get(new Name(service, rule));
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
