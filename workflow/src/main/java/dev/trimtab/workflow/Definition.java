package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A workflow as its author wrote it, checked. Immutable and thread-safe. */
public final class Definition {
    /** Most characters of the text of a definition. */
    public static final int CHARS_MAX = 100_000;

    /** No larger input fits into a record of the store. */
    private static final int INPUT_CHARS_MAX = 1 << 20;

    private final Document document;
    private final Map<String, List<Task>> lists;
    private final List<Named> places;
    private final Source source;
    private volatile @Nullable Definition inOtherDialect;

    /**
     * What a definition says of itself.
     *
     * @param title for people; the name if there is none
     * @param summary for people; empty for none
     * @param undoesFailures whether what was done is undone at once when a step fails and nothing catches it
     * @param key names the object that an instance is about
     */
    record Document(
            String name,
            String version,
            String title,
            String summary,
            boolean undoesFailures,
            @Nullable Query key,
            InputForm form,
            Template input,
            Template output,
            List<EventFilter> triggers,
            @Nullable Schedule schedule) {}

    /**
     * A node of a model that a definition names, as far as it is known without an input.
     *
     * @param target null if that is only known later
     */
    public record Named(int line, @Nullable String target, String path) {}

    /**
     * The text of a definition, and what was noticed while it was read.
     *
     * @param variables that its expressions use; an instance stores only what these need
     * @param namesTimeMembers whether {@code $workflow.startedAt} is an object rather than a text
     */
    record Source(
            String text,
            JsonNode json,
            Dialect dialect,
            Set<String> variables,
            boolean namesTimeMembers,
            List<Fault> warnings) {}

    Definition(Document document, Map<String, List<Task>> lists, List<Named> places, Source source) {
        this.source = source;
        this.document = document;
        this.lists = Map.copyOf(lists);
        this.places = List.copyOf(places);
    }

    /**
     * Reads and checks a definition.
     *
     * @param functions what it may call beside the functions of the engine
     * @throws FaultyDefinitionException with everything that is wrong, each with its line
     */
    public static Definition parse(String yaml, Map<String, Signature> functions) throws FaultyDefinitionException {
        return DefinitionReader.readNew(yaml, functions);
    }

    /** Reads a definition that was accepted earlier; what would refuse it today is in {@link #warnings}. */
    public static Definition load(String yaml) throws FaultyDefinitionException {
        try {
            return DefinitionReader.readStored(yaml, Dialect.STANDARD);
        } catch (FaultyDefinitionException e) { // such as a block of text that only looks like an expression
            Definition original = DefinitionReader.readStored(yaml, Dialect.ORIGINAL);
            Source read = original.source;
            var source = new Source(yaml, read.json(), read.dialect(), read.variables(), false, e.faults());
            return new Definition(original.document, original.lists, original.places, source);
        }
    }

    /** Why the same text would be refused as a new definition. */
    public List<Fault> warnings() {
        return source.warnings();
    }

    /** The same text as it runs in a dialect. */
    public Definition in(Dialect dialect) {
        if (dialect == dialect()) {
            return this;
        }
        Definition other = inOtherDialect;
        if (other == null) {
            try {
                other = DefinitionReader.readStored(source.text(), dialect);
            } catch (FaultyDefinitionException e) {
                throw new IllegalStateException(name() + " has never run in the dialect " + dialect, e);
            }
            inOtherDialect = other;
        }
        return other;
    }

    /** The dialect of new instances. */
    public Dialect dialect() {
        return source.dialect();
    }

    Source source() {
        return source;
    }

    /** Whether a variable that only the standard dialect has must be provided. */
    boolean needs(String variable) {
        return dialect() == Dialect.STANDARD && source.variables().contains(variable);
    }

    /** The definition as it was written. */
    public String text() {
        return source.text();
    }

    public String name() {
        return document.name();
    }

    public String version() {
        return document.version();
    }

    public String title() {
        return document.title();
    }

    public String summary() {
        return document.summary();
    }

    /** What it wants to be given. */
    public InputForm form() {
        return document.form();
    }

    /**
     * Refuses an input that does not fit what the definition says of it.
     *
     * @throws ProblemException that says all that is wrong with it
     */
    public void requireInput(JsonNode input) throws ProblemException {
        Optional<String> excess = JsonSize.excess(input, INPUT_CHARS_MAX);
        if (excess.isPresent()) {
            throw new ProblemException(Problem.validation("the input has " + excess.get()));
        }
        document.form().require(input);
    }

    /** The events that start an instance, each by itself. */
    public List<EventFilter> triggers() {
        return document.triggers();
    }

    /** When an instance is started by time; null if time starts none. */
    public @Nullable Schedule schedule() {
        return document.schedule();
    }

    public List<Named> places() {
        return places;
    }

    /**
     * Names the object that an instance is about: while there is an instance for it, no other one is started.
     *
     * @param input of the instance
     * @return empty if the definition has no key, or it gives nothing
     */
    public String key(JsonNode input, Map<String, JsonNode> variables) throws ProblemException {
        Query key = document.key();
        return key == null ? "" : key.of(new Query.Data(input, variables)).asText("");
    }

    Document document() {
        return document;
    }

    List<Task> tasks(String list) {
        return list.equals(Compensation.AUTOMATIC) ? Compensation.TASKS : Objects.requireNonNull(lists.get(list), list);
    }

    Stream<Task> allTasks() {
        return lists.values().stream().flatMap(List::stream);
    }

    /** For a drawing: the tasks with those that can follow each. */
    public List<Outline> outline() {
        return Outline.of(this, DefinitionReader.DO);
    }
}
