package dev.trimtab.workflow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects what is wrong while a definition is read, so that its author hears of everything at once. Not thread-safe. */
final class Faults {
    private static final Yaml NOTHING = new Yaml(1, Yaml.Kind.OBJECT, null, Map.of(), List.of());

    private final List<Fault> faults = new ArrayList<>();
    private final List<Fault> warnings = new ArrayList<>();
    private final Set<String> used = new HashSet<>();
    private final Dialect dialect;
    private final @Nullable Map<String, Signature> functions;
    private Set<String> variables = Set.of("settings");

    Faults(Dialect dialect, @Nullable Map<String, Signature> functions) {
        this.functions = functions;
        this.dialect = dialect;
    }

    /** What can be called beside the functions of the engine; null where any name will do. */
    @Nullable Map<String, Signature> functions() {
        return functions;
    }

    Dialect dialect() {
        return dialect;
    }

    /** Notes what refuses a new definition, while a stored one still loads. */
    void addForNew(Yaml at, String reason) {
        warnings.add(new Fault(at.line(), reason));
    }

    List<Fault> warnings() {
        return warnings.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Fault::line))
                .toList();
    }

    /** The variables that the expressions read so far use. */
    Set<String> used() {
        return used;
    }

    /** Reads a part whose expressions have more variables. */
    <T> T with(Collection<String> more, Supplier<T> part) {
        Set<String> all = new TreeSet<>(variables);
        all.addAll(more);
        return only(all, part);
    }

    /** Reads a part whose expressions have just these variables. */
    <T> T only(Collection<String> known, Supplier<T> part) {
        Set<String> outer = variables;
        variables = new TreeSet<>(known);
        try {
            return part.get();
        } finally {
            variables = outer;
        }
    }

    boolean isExpression(Yaml value) {
        return value.text().filter(dialect::isExpression).isPresent();
    }

    void add(Yaml at, String reason) {
        faults.add(new Fault(at.line(), reason));
    }

    void failIfAny(boolean isNew) throws FaultyDefinitionException {
        if (!faults.isEmpty() || (isNew && !warnings.isEmpty())) {
            faults.addAll(warnings());
            faults.sort(Comparator.comparingInt(Fault::line));
            throw new FaultyDefinitionException(faults);
        }
    }

    /** Refuses members that an object of this kind does not have. */
    void allow(Yaml object, Set<String> names, String what) {
        unknown(object, names, what, this::add);
    }

    /** The same, for new definitions only. */
    void allowForNew(Yaml object, Set<String> names, String what) {
        unknown(object, names, what, this::addForNew);
    }

    private void unknown(Yaml object, Set<String> names, String what, BiConsumer<Yaml, String> fault) {
        List<String> known = names.stream().sorted().toList();
        object.members().forEach((name, member) -> {
            if (!names.contains(name)) {
                fault.accept(member, "'" + name + "' is not supported in " + what + "; known are " + known);
            }
        });
        if (!object.isObject()) {
            addForNew(object, "this must be an object; known members are " + known);
        }
    }

    /** Refuses a new definition in which a member is neither an expression nor one of some words. */
    void requireOneOf(Yaml object, String name, List<String> words) {
        object.member(name)
                .filter(value ->
                        !isExpression(value) && !words.contains(value.json().asText()))
                .ifPresent(value -> addForNew(value, "'" + name + "' is none of " + words));
    }

    /** A member that has to be there. */
    Yaml require(Yaml object, String name) {
        return object.member(name).orElseGet(() -> {
            add(object, "'" + name + "' is missing");
            return NOTHING;
        });
    }

    String text(Yaml object, String name) {
        Yaml member = require(object, name);
        if (object.members().containsKey(name) && member.text().isEmpty()) {
            add(member, "'" + name + "' is no text");
        }
        return member.text().orElse("");
    }

    Duration duration(Yaml value) {
        try {
            return Durations.parse(value.json(), dialect);
        } catch (IllegalArgumentException e) {
            add(value, String.valueOf(e.getMessage()));
            return Duration.ZERO;
        }
    }

    Query query(Yaml text) {
        String source = text.json().isTextual()
                        || text.json().isBoolean()
                        || text.json().isNumber()
                ? text.json().asText()
                : "";
        if (source.isEmpty()) {
            addForNew(text, "an expression is missing; one that begins with { or [ needs quotes");
        }
        try {
            Query query = Query.compile(source.isEmpty() ? "null" : source);
            checkNames(text, query.names());
            return query;
        } catch (IllegalArgumentException e) {
            add(text, String.valueOf(e.getMessage()));
            return Query.compile("null");
        }
    }

    private void checkNames(Yaml at, JqNames names) {
        used.addAll(names.variables());
        names.variables().stream()
                .filter(name -> !variables.contains(name))
                .forEach(name -> addForNew(
                        at, "$" + name + " is not defined here; known are $" + String.join(", $", variables)));
        names.functions().stream()
                .filter(name -> !JqFunctions.exists(name))
                .forEach(name -> addForNew(at, "the function " + name + " is unknown or not supported"));
    }

    @Nullable Query query(Yaml object, String name) {
        return object.member(name).map(this::query).orElse(null);
    }

    /** A value in which marked texts are expressions. */
    Template template(Yaml value) {
        if (value.isObject()) {
            var members = new java.util.LinkedHashMap<String, Template>();
            value.members().forEach((name, member) -> members.put(name, template(member)));
            return new Template.Members(members);
        }
        if (value.isList()) {
            return new Template.Items(value.items().stream().map(this::template).toList());
        }
        return isExpression(value) ? new Template.Computed(query(value)) : new Template.Literal(value.json());
    }

    /** A value whose text as a whole is an expression, marked or not. */
    Template filter(Yaml value) {
        return value.text().isPresent() ? new Template.Computed(query(value)) : template(value);
    }
}
