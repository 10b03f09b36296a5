package dev.trimtab.queries.list;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks targets of any model which of their entries match a filter. For one thread.
 *
 * <p>The path names a list, or a container or the root. Each entry of the list is a row. A container is a row also where nothing is
 * stored in it.
 */
public final class RowQuestion {
    private static final int PATH_MAX = 1024;
    private static final int FIELDS_MAX = 50;
    private static final int REASONS_MAX = 5;

    private final Path path;
    private final String filter;
    private final List<String> fields;
    private final Use use;
    private final Map<LoadedModel, ModelQuestion> byModel = new HashMap<>();
    private final Map<LoadedModel, String> misfits = new HashMap<>();

    /**
     * The matches of one target.
     *
     * @param gap why the rows may be incomplete; empty if they are complete
     * @param isGapOfData whether the rows are complete for the data, which itself may lack something
     */
    public record Result(List<Row> rows, String gap, boolean isGapOfData) {
        public Result(List<Row> rows, String gap) {
            this(rows, gap, false);
        }

        public static Result unknown(String reason) {
            return new Result(List.of(), reason);
        }
    }

    /** One match. Its texts are made when they are asked for, since most matches are only counted. */
    public interface Row {
        String path();

        /** Returns the values by the names of their columns. A leaf without a value is left out. */
        Map<String, String> values();

        /** Returns the list that has it, if users decide the order of that. */
        default Optional<String> orderedList() {
            return Optional.empty();
        }

        /** Returns the value of one column. */
        default @Nullable String value(String column) {
            return values().get(column);
        }
    }

    /**
     * Checks what does not depend on a model.
     *
     * @param filter a {@link Filter}; empty for all entries
     * @param fields the leaves to show, with commas between them; empty for those of the filter. One that ends
     *     with ? stays empty in a model that lacks it
     * @throws FailureException with {@code Malformed}
     */
    public RowQuestion(String path, String filter, String fields) {
        this(path, filter, fields, Use.PLAIN);
    }

    /** Asks for all entries of a list, also those that are reported and not configured. */
    public static RowQuestion withReported(String path, String fields) {
        return new RowQuestion(path, "", fields, Use.WITH_REPORTED);
    }

    /** Asks for rows whose columns have no defaults. */
    public static RowQuestion withoutDefaults(String path, String filter, String fields) {
        return new RowQuestion(path, filter, fields, Use.WITHOUT_DEFAULTS);
    }

    /** The question of a stored rule. Its filter goes on testing a leaf that has become secret, and no row shows the value. */
    public static RowQuestion ofRule(String path, String filter, String fields) {
        return new RowQuestion(path, filter, fields, Use.OF_RULE);
    }

    enum Use {
        PLAIN,
        WITH_REPORTED,
        WITHOUT_DEFAULTS,
        OF_RULE
    }

    private RowQuestion(String path, String filter, String fields, Use use) {
        this.use = use;
        this.path = parse(path);
        this.filter = filter;
        this.fields =
                fields.isEmpty() ? List.of() : Splitter.on(',').trimResults().splitToList(fields);
        if (this.fields.size() > FIELDS_MAX) {
            throw malformed("a question has at most " + FIELDS_MAX + " fields");
        }
    }

    private static Path parse(String text) {
        if (text.length() > PATH_MAX) {
            throw malformed("the path has more than " + PATH_MAX + " characters");
        }
        try {
            return Path.parse(text);
        } catch (IllegalArgumentException e) {
            throw malformed("'" + text + "' is no path: " + e.getMessage());
        }
    }

    static FailureException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }

    /** Why the question does not fit a model; empty if it does. */
    public Optional<String> misfit(LoadedModel model) {
        if (!byModel.containsKey(model) && !misfits.containsKey(model)) {
            try {
                byModel.put(model, new ModelQuestion(model, path, filter, fields, use));
            } catch (FailureException e) {
                misfits.put(
                        model, "in the model " + model.id() + ", " + e.failure().message());
            }
        }
        return Optional.ofNullable(misfits.get(model));
    }

    /** Why it fits none of the models that it has met; empty if it fits one, or has met none. */
    public Optional<String> misfitOfAll() {
        Map<LoadedModel, String> withPath = Maps.filterKeys(misfits, model -> !lacksPath(model));
        Map<LoadedModel, String> causes = withPath.isEmpty() ? misfits : withPath;
        return byModel.isEmpty() && !misfits.isEmpty()
                ? Optional.of(
                        causes.values().stream().sorted().limit(REASONS_MAX).collect(Collectors.joining("; ")))
                : Optional.empty();
    }

    /** The gaps of the models that it has met and that lack its path. A model with an ambiguous name there does not lack it. */
    List<String> gapsOfOtherModels() {
        return List.copyOf(Maps.filterKeys(misfits, this::lacksPath).values());
    }

    private boolean lacksPath(LoadedModel model) {
        SchemaNode node = model.root();
        for (PathElement element : path.elements()) {
            SchemaNode child = node.child(element.name());
            if (child == null) {
                return node.ambiguity(element.name()).isEmpty();
            }
            node = child;
        }
        return false;
    }

    /** The names of the columns; none before a model was found that it fits. */
    public List<String> columns() {
        return fields.isEmpty()
                ? byModel.values().stream()
                        .findAny()
                        .map(ModelQuestion::columns)
                        .orElse(fields)
                : fields.stream().map(ModelQuestion::nameOf).distinct().toList();
    }

    /** From the stored configuration and the state that was reported last. No device is asked. */
    public Result ask(VisibleTarget target) {
        return ask(target, Set.of());
    }

    private Result ask(VisibleTarget target, Set<Path> unreadable) {
        return misfit(target.model())
                .map(Result::unknown)
                .orElseGet(() ->
                        Objects.requireNonNull(byModel.get(target.model())).ask(target, unreadable));
    }

    /** Answers the question from other data, with the same rights. */
    public Result ask(VisibleTarget target, AnswerSource.Data data) {
        TargetSnapshot configuration = data.configuration();
        if (configuration == null) {
            return Result.unknown(data.gap());
        }
        Result result =
                ask(new VisibleTarget(target.view().with(configuration), target.visibility()), data.unreadable());
        return result.gap().isEmpty() ? new Result(result.rows(), data.gap(), true) : result;
    }

    /** How to get the data for one target. Any thread may call the result. */
    public Supplier<AnswerSource.Data> data(TargetSnapshot stored, AnswerSource source, AnswerSource.From from) {
        List<Path> nodes = in(stored.model()).map(ModelQuestion::configNodes).orElse(List.of());
        return () -> nodes.isEmpty() ? AnswerSource.Data.of(stored, "") : source.data(stored, nodes, from);
    }

    /** Returns the paths of the state that decides which rows there are. */
    public List<Path> decidingState(LoadedModel model) {
        return in(model).map(ModelQuestion::decidingState).orElse(List.of());
    }

    /** The same, with the state that the rows show. */
    List<Path> state(LoadedModel model) {
        return in(model).map(ModelQuestion::state).orElse(List.of());
    }

    private Optional<ModelQuestion> in(LoadedModel model) {
        return misfit(model).isPresent() ? Optional.empty() : Optional.ofNullable(byModel.get(model));
    }
}
