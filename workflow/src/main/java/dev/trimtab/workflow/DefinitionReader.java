package dev.trimtab.workflow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads what a definition says beside its tasks. */
final class DefinitionReader {
    /** Place of the list that a workflow begins with. */
    static final String DO = "/do";

    private static final String NAME = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final String VERSION = "(0|[1-9]\\d{0,8})\\.(0|[1-9]\\d{0,8})\\.(0|[1-9]\\d{0,8})";

    private static final Pattern TIME_MEMBER = Pattern.compile("\\b(iso8601|epoch)\\b");
    private static final List<String> OF_INSTANCE = List.of("workflow", "runtime");

    private final Faults faults;
    private final TaskReader tasks;

    private DefinitionReader(Dialect dialect, @Nullable Map<String, Signature> functions) {
        this.faults = new Faults(dialect, functions);
        this.tasks = new TaskReader(faults);
    }

    static Definition readNew(String yaml, Map<String, Signature> functions) throws FaultyDefinitionException {
        return new DefinitionReader(Dialect.STANDARD, functions).read(yaml, true);
    }

    static Definition readStored(String yaml, Dialect dialect) throws FaultyDefinitionException {
        return new DefinitionReader(dialect, null).read(yaml, false);
    }

    private Definition read(String yaml, boolean isNew) throws FaultyDefinitionException {
        if (yaml.length() > Definition.CHARS_MAX) {
            throw new FaultyDefinitionException(
                    List.of(new Fault(1, "a definition has at most " + Definition.CHARS_MAX + " characters")));
        }
        Yaml root = Yaml.read(yaml, faults.dialect());
        faults.allow(root, Set.of("document", "input", "do", "output", "schedule"), "a workflow");
        Definition.Document document = document(root);
        tasks.outermost(faults.require(root, "do"), DO);
        faults.failIfAny(isNew);
        var source = new Definition.Source(
                yaml,
                root.json(),
                faults.dialect(),
                Set.copyOf(faults.used()),
                TIME_MEMBER.matcher(yaml).find(),
                faults.warnings());
        return new Definition(document, tasks.lists(), tasks.places(), source);
    }

    private Definition.Document document(Yaml root) {
        Yaml document = faults.require(root, "document");
        faults.allow(
                document,
                Set.of("dsl", "namespace", "name", "version", "title", "summary", "tags", "metadata"),
                "a document");
        if (!faults.text(document, "dsl").startsWith("1.0.")) {
            faults.add(document, "'dsl' is not 1.0.x, the version of the language that is supported");
        }
        faults.text(document, "namespace");
        String name = matching(document, "name", NAME, "lower-case letters, digits and '-', at most 63");
        String version = matching(document, "version", VERSION, "three numbers with dots, such as 1.0.0");
        Optional<Yaml> metadata = document.member("metadata");
        return new Definition.Document(
                name,
                version,
                document.member("title").flatMap(Yaml::text).orElse(name),
                document.member("summary").flatMap(Yaml::text).orElse(""),
                metadata.flatMap(one -> one.member("on-failure"))
                        .map(this::isCompensate)
                        .orElse(false),
                metadata.map(one -> faults.query(one, "key")).orElse(null),
                root.member("input")
                        .flatMap(input -> input.member("schema"))
                        .map(schema -> InputForm.of(schema, faults))
                        .orElse(InputForm.ANY),
                root.member("input")
                        .map(input -> faults.with(OF_INSTANCE, () -> part(input, Set.of("from", "schema"), "from")))
                        .orElse(Template.SAME),
                root.member("output")
                        .map(output -> faults.with(
                                List.of("workflow", "runtime", "context"), () -> part(output, Set.of("as"), "as")))
                        .orElse(Template.SAME),
                root.member("schedule").map(this::triggers).orElse(List.of()),
                root.member("schedule").map(this::schedule).orElse(null));
    }

    private String matching(Yaml object, String member, String pattern, String form) {
        String text = faults.text(object, member);
        if (!text.matches(pattern)) {
            faults.add(object.member(member).orElse(object), "'" + member + "' is not " + form);
        }
        return text;
    }

    private boolean isCompensate(Yaml choice) {
        String text = choice.text().orElse("");
        if (!text.equals("compensate") && !text.equals("stop")) {
            faults.add(choice, "'on-failure' is neither compensate nor stop");
        }
        return text.equals("compensate");
    }

    private Template part(Yaml object, Set<String> known, String name) {
        faults.allow(object, known, "it");
        return object.member(name).map(faults::filter).orElse(Template.SAME);
    }

    private List<EventFilter> triggers(Yaml schedule) {
        faults.allow(schedule, Set.of("on", "every", "cron"), "a schedule");
        List<EventFilter> triggers = new ArrayList<>();
        schedule.member("on").ifPresent(on -> {
            triggers.addAll(tasks.events(on));
            on.members().values().forEach(this::refuseExpressions);
        });
        return triggers;
    }

    /** Before an instance is there, nothing is known that could give a target or a path. */
    private void refuseExpressions(Yaml filters) {
        for (Yaml filter : filters.isList() ? filters.items() : List.of(filters)) {
            for (String name : List.of("target", "path")) {
                filter.member("with")
                        .flatMap(with -> with.member(name))
                        .filter(faults::isExpression)
                        .ifPresent(value -> faults.add(value, "the '" + name + "' of a trigger is no expression"));
            }
        }
    }

    private @Nullable Schedule schedule(Yaml schedule) {
        Yaml every = schedule.member("every").orElse(null);
        Yaml cron = schedule.member("cron").orElse(null);
        if (every != null && cron != null) {
            faults.add(cron, "there is 'every' already; a schedule has one of them");
        }
        if (cron != null) {
            try {
                return Schedule.At.parse(cron.text().orElse(""));
            } catch (IllegalArgumentException e) {
                faults.add(cron, String.valueOf(e.getMessage()));
            }
        }
        return every == null ? null : every(every);
    }

    private Schedule every(Yaml every) {
        Duration duration = faults.duration(every);
        if (duration.compareTo(Duration.ofSeconds(1)) < 0) {
            faults.add(every, "'every' is at least a second");
        }
        return new Schedule.Every(duration);
    }
}
