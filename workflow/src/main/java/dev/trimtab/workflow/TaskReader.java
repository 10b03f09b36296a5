package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.workflow.Task.Flow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the tasks of a definition. */
final class TaskReader {
    private static final List<String> KINDS =
            List.of("set", "switch", "do", "for", "try", "wait", "listen", "call", "run", "raise");
    private static final Set<String> COMMON = Set.of("if", "input", "output", "export", "then", "metadata");
    /** What tasks of a kind have beside the kind itself. */
    private static final Map<String, Set<String>> MORE = Map.of(
            "for", Set.of("while", "do"),
            "try", Set.of("catch"),
            "listen", Set.of("timeout"),
            "call", Set.of("with"));

    private static final int TASKS_MAX = 500;
    private static final List<String> VARIABLES = List.of("settings", "workflow", "runtime", "context", "task");
    private static final List<String> INPUT = List.of("input");

    private final Faults faults;
    private final Map<String, List<Task>> lists = new HashMap<>();
    private final List<Definition.Named> places = new ArrayList<>();
    private int count;

    TaskReader(Faults faults) {
        this.faults = faults;
    }

    /** The lists of tasks by their places. */
    Map<String, List<Task>> lists() {
        return lists;
    }

    List<Definition.Named> places() {
        return places;
    }

    /** Reads a list of tasks that runs within no other task. */
    void outermost(Yaml list, String place) {
        lists.put(place, faults.only(VARIABLES, () -> tasks(list, place)));
    }

    /** Reads a list of tasks whose expressions have more variables. */
    private void list(Yaml list, String place, List<String> variables) {
        lists.put(place, faults.with(variables, () -> tasks(list, place)));
    }

    private void list(Yaml list, String place) {
        list(list, place, List.of());
    }

    private List<Task> tasks(Yaml list, String place) {
        if (!list.isList() || list.items().isEmpty()) {
            faults.add(list, "this is no list of tasks");
        }
        List<Task> tasks = new ArrayList<>();
        for (Yaml item : list.items()) {
            if (item.members().size() != 1) {
                faults.add(item, "a task is one name with what to do");
                continue;
            }
            var entry = item.members().entrySet().iterator().next();
            task(entry.getKey(), entry.getValue(), place + "/" + tasks.size() + "/" + escaped(entry.getKey()))
                    .ifPresent(tasks::add);
        }
        new Reachability(faults, tasks).check(list);
        return List.copyOf(tasks);
    }

    /** As in a JSON pointer. */
    private static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    private Optional<Task> task(String name, Yaml task, String place) {
        count++;
        if (count > TASKS_MAX) {
            faults.add(task, "a workflow has at most " + TASKS_MAX + " tasks");
            return Optional.empty();
        }
        Set<String> has = task.members().keySet();
        Optional<String> kind = has.contains("for")
                ? Optional.of("for")
                : KINDS.stream().filter(has::contains).findFirst();
        if (kind.isEmpty()) {
            faults.add(task, "task '" + name + "' does nothing that is supported; known are " + KINDS);
            return Optional.empty();
        }
        Set<String> allowed = new HashSet<>(COMMON);
        allowed.add(kind.get());
        allowed.addAll(MORE.getOrDefault(kind.get(), Set.of()));
        faults.allow(task, allowed, "a task with '" + kind.get() + "'");
        return Optional.of(of(kind.get(), head(name, task, place), task));
    }

    private Task.Head head(String name, Yaml task, String place) {
        Optional<Yaml> undo = task.member("metadata").flatMap(metadata -> metadata.member("compensate"));
        var head = new Task.Head(
                name,
                place,
                task.line(),
                faults.query(task, "if"),
                part(task, "input", "from").orElse(Template.SAME),
                faults.with(INPUT, () -> part(task, "output", "as")).orElse(Template.SAME),
                faults.with(List.of("input", "output"), () -> part(task, "export", "as"))
                        .orElse(null),
                task.member("then").map(this::flow).orElse(Flow.NEXT),
                task.json(),
                undo.isPresent());
        undo.ifPresent(tasks -> outermost(tasks, head.undo()));
        return head;
    }

    private Optional<Template> part(Yaml task, String member, String name) {
        return task.member(member).flatMap(object -> {
            faults.allow(object, Set.of(name), "'" + member + "'");
            return object.member(name).map(faults::filter);
        });
    }

    private Flow flow(Yaml then) {
        return switch (then.text().orElse("")) {
            case "" -> {
                faults.add(then, "'then' is no name of a task");
                yield Flow.NEXT;
            }
            case "continue" -> Flow.NEXT;
            case "exit" -> new Flow.Exit();
            case "end" -> new Flow.End();
            case String name -> new Flow.To(name);
        };
    }

    private Task of(String kind, Task.Head head, Yaml task) {
        Yaml body = faults.require(task, kind);
        return switch (kind) {
            case "do" -> group(head, body);
            case "for" -> loop(head, body, task);
            case "try" -> attempt(head, body, faults.require(task, "catch"));
            default -> faults.with(INPUT, () -> single(kind, head, body, task));
        };
    }

    /** A task that holds no other tasks. */
    private Task single(String kind, Task.Head head, Yaml body, Yaml task) {
        return switch (kind) {
            case "set" -> new Task.Assign(head, faults.filter(body));
            case "switch" -> new Task.Choose(head, cases(body));
            case "wait" -> {
                checkDuration(body);
                yield new Task.Pause(head, faults.template(body));
            }
            case "listen" -> listen(head, body, task);
            case "call" -> call(head, body, task);
            case "run" -> run(head, faults.require(body, "workflow"), body);
            default -> raise(head, body);
        };
    }

    private Task raise(Task.Head head, Yaml raise) {
        faults.allowForNew(raise, Set.of("error"), "'raise'");
        Yaml error = faults.require(raise, "error");
        if (!faults.isExpression(error)) {
            faults.allowForNew(error, Set.of("type", "status", "title", "detail"), "an error");
        }
        return new Task.Raise(head, faults.template(error));
    }

    private Task listen(Task.Head head, Yaml listen, Yaml task) {
        faults.allowForNew(listen, Set.of("to", "read"), "'listen'");
        faults.requireOneOf(listen, "read", List.of("data"));
        Yaml to = faults.require(listen, "to");
        List<EventFilter> events = events(to);
        if (events.stream().anyMatch(EventFilter::isOfState)) {
            faults.add(to, "'listen' waits for changes only; to wait for a state, call trimtab.require");
        }
        return new Task.Listen(head, events, timeout(task));
    }

    /** What an expression gives is only known later. */
    private void checkDuration(Yaml value) {
        if (!faults.isExpression(value) && value.members().values().stream().noneMatch(faults::isExpression)) {
            faults.duration(value);
        }
    }

    private List<Task.Case> cases(Yaml list) {
        List<Task.Case> cases = new ArrayList<>();
        for (Yaml item : list.items()) {
            item.members().forEach((name, one) -> {
                faults.allow(one, Set.of("when", "then"), "a case");
                cases.add(new Task.Case(name, faults.query(one, "when"), flow(faults.require(one, "then"))));
            });
        }
        if (cases.isEmpty()) {
            faults.add(list, "a switch has a list of cases");
        }
        return List.copyOf(cases);
    }

    private Task group(Task.Head head, Yaml body) {
        var group = new Task.Group(head);
        list(body, group.body());
        return group;
    }

    private Task loop(Task.Head head, Yaml loop, Yaml task) {
        faults.allow(loop, Set.of("each", "in", "at"), "'for'");
        String each = variable(loop, "each", "item");
        String at = variable(loop, "at", "index");
        var repeat = new Task.Repeat(
                head,
                each,
                at,
                faults.with(INPUT, () -> faults.query(faults.require(loop, "in"))),
                task.member("while")
                        .map(condition -> faults.with(List.of("input", each, at), () -> faults.query(condition)))
                        .orElse(null));
        if (each.equals(at)) {
            faults.addForNew(loop, "'each' and 'at' name the same variable");
        }
        list(faults.require(task, "do"), repeat.body(), List.of(each, at));
        return repeat;
    }

    private String variable(Yaml object, String member, String otherwise) {
        object.member(member)
                .filter(name -> !name.text().orElse("").matches("[a-zA-Z_]\\w*"))
                .ifPresent(name ->
                        faults.addForNew(name, "'" + member + "' is no name of a variable, such as " + otherwise));
        return object.member(member).flatMap(Yaml::text).orElse(otherwise);
    }

    private Task attempt(Task.Head head, Yaml body, Yaml handler) {
        faults.allow(handler, Set.of("errors", "as", "when", "exceptWhen", "retry", "do"), "'catch'");
        handler.member("errors").ifPresent(errors -> faults.allow(errors, Set.of("with"), "'errors'"));
        String as = variable(handler, "as", "error");
        var attempt = faults.with(
                List.of("input", as),
                () -> new Task.Attempt(
                        head,
                        handler.member("errors")
                                .flatMap(errors -> errors.member("with"))
                                .map(this::errorFilter)
                                .orElse(new Template.Members(Map.of())),
                        as,
                        faults.query(handler, "when"),
                        faults.query(handler, "exceptWhen"),
                        handler.member("retry")
                                .map(new RetryReader(faults)::read)
                                .orElse(null),
                        handler.member("do").isPresent()));
        list(body, attempt.body());
        handler.member("do").ifPresent(tasks -> list(tasks, attempt.recovery(), List.of(as)));
        return attempt;
    }

    private Template errorFilter(Yaml with) {
        if (!faults.isExpression(with)) {
            faults.allowForNew(with, Set.of("type", "status", "title", "detail", "details", "instance"), "an error");
        }
        return faults.template(with);
    }

    private Duration timeout(Yaml task) {
        task.member("timeout").ifPresent(timeout -> faults.allowForNew(timeout, Set.of("after"), "'timeout'"));
        Optional<Yaml> after = task.member("timeout").flatMap(timeout -> timeout.member("after"));
        if (after.isEmpty()) {
            faults.add(task, "this waits without an end; say for how long: 'timeout: {after: PT1H}'");
        }
        return after.map(faults::duration).orElse(Duration.ZERO);
    }

    /** The events of a trigger or a listener, of which each is enough. */
    List<EventFilter> events(Yaml strategy) {
        faults.allow(strategy, Set.of("one", "any"), "events");
        if (strategy.members().size() > 1) {
            faults.addForNew(strategy, "events are either 'one' or 'any'");
        }
        List<EventFilter> filters = new ArrayList<>();
        strategy.member("one").ifPresent(one -> filters.add(event(one)));
        strategy.member("any").ifPresent(any -> any.items().forEach(one -> filters.add(event(one))));
        if (filters.isEmpty()) {
            faults.add(strategy, "'one' event, or a list of 'any', is missing");
        }
        return List.copyOf(filters);
    }

    private EventFilter event(Yaml filter) {
        faults.allow(filter, Set.of("with"), "an event");
        Yaml with = faults.require(filter, "with");
        faults.allow(with, Set.of("type", "target", "path", "data"), "an event's 'with'");
        String type = faults.text(with, "type");
        if (!Set.of(EventFilter.CHANGE, EventFilter.STATE).contains(type)) {
            faults.add(with, "'type' is neither " + EventFilter.CHANGE + " nor " + EventFilter.STATE);
        }
        faults.text(with, "path");
        named(with);
        return new EventFilter(
                type.equals(EventFilter.STATE),
                with.member("target").map(faults::template).orElse(new Template.Literal(Yaml.text("*"))),
                faults.template(faults.require(with, "path")),
                faults.query(with, "data"));
    }

    private Task call(Task.Head head, Yaml function, Yaml task) {
        String name = function.text().orElse("");
        Yaml with = faults.require(task, "with");
        Functions.check(name, function, with, faults);
        with.member("within").ifPresent(this::checkDuration);
        with.member("steady-for").ifPresent(this::checkDuration);
        with.member("places").ifPresent(list -> list.items().forEach(this::named));
        named(with);
        with.member("operations").ifPresent(operations -> operations.items().forEach(this::named));
        return new Task.Call(head, name, Functions.arguments(with, faults));
    }

    /** Notes a path that the model can be asked for. */
    private void named(Yaml with) {
        Optional<String> target = with.member("target")
                .flatMap(Yaml::text)
                .filter(text -> !faults.dialect().isExpression(text));
        for (String name : Functions.PATHS) {
            with.member(name)
                    .ifPresent(path -> path.text()
                            .flatMap(text -> faults.dialect().isExpression(text)
                                    ? KnownPath.of(text.strip())
                                    : Optional.of(text))
                            .ifPresent(known ->
                                    places.add(new Definition.Named(path.line(), target.orElse(null), known))));
        }
    }

    private Task run(Task.Head head, Yaml workflow, Yaml run) {
        faults.allow(run, Set.of("workflow", "await"), "'run'; only workflows can be run");
        faults.allow(workflow, Set.of("namespace", "name", "version", "input"), "a workflow to run");
        String version = workflow.member("version").flatMap(Yaml::text).orElse("latest");
        return new Task.Run(
                head,
                faults.text(workflow, "name"),
                version.equals("latest") ? null : version,
                workflow.member("input").map(faults::template).orElse(Template.SAME),
                run.member("await").map(this::isAwaited).orElse(true));
    }

    private boolean isAwaited(Yaml await) {
        JsonNode value = await.json();
        if (!value.isBoolean() && !value.asText().matches("true|True|TRUE|false|False|FALSE")) {
            faults.addForNew(await, "'await' is neither true nor false");
        }
        boolean isCapitalFalse =
                faults.dialect() == Dialect.STANDARD && value.asText().matches("False|FALSE");
        return !isCapitalFalse && value.asBoolean(true);
    }
}
