package dev.trimtab.core.candidate;

import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Migration;
import dev.trimtab.model.MigrationPlan;
import dev.trimtab.model.MigrationRule;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.ValueSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The migrations that plugins bring, and those that models declare with {@code move} and {@code fill}. Thread-safe. Source: ADR 218. */
public final class KnownMigrations implements MigrationPath.Migrations {
    private final Plugins plugins;
    private final Function<ModelId, Optional<ModelSettings>> settings;

    public KnownMigrations(Plugins plugins, Function<ModelId, Optional<ModelSettings>> settings) {
        this.plugins = plugins;
        this.settings = settings;
    }

    /** A plugin's migration comes first. A declared one also leads back, if each of its moves can be reversed. */
    @Override
    public Optional<Migration> find(ModelId from, ModelId to) {
        return plugins.migration(from, to)
                .or(() -> forward(from, to)
                        .or(() -> forward(to, from).flatMap(_ -> reversed(declared(to, from))))
                        .map(rules -> Migration.declared(new MigrationPlan(from, to, rules))));
    }

    private Optional<List<MigrationRule>> forward(ModelId from, ModelId to) {
        Stream<MigrationRule> fills = entry(from, to)
                .flatMap(entry -> entry.fills().stream())
                .filter(fill -> fill.fromVersion().equals(from.version()))
                .map(KnownMigrations::parse);
        return Optional.of(Stream.concat(declared(from, to).stream(), fills).toList())
                .filter(rules -> !rules.isEmpty());
    }

    private Stream<ModelSettings> entry(ModelId from, ModelId to) {
        return settings.apply(to).filter(_ -> from.name().equals(to.name())).stream();
    }

    /** The moves on the way from one model to another, in the order of the migrations. */
    public List<MigrationRule.Move> moves(ServedModel from, ServedModel to, Models models) {
        return MigrationPath.find(from, to, models.all(), this).stream()
                .flatMap(way -> way.legs().stream())
                .flatMap(leg -> leg.migration().stream())
                .flatMap(migration -> migration.plan().rules().stream())
                .filter(MigrationRule.Move.class::isInstance)
                .map(MigrationRule.Move.class::cast)
                .toList();
    }

    private List<MigrationRule.Move> declared(ModelId from, ModelId to) {
        return entry(from, to)
                .flatMap(entry -> entry.moves().stream())
                .filter(move -> move.fromVersion().equals(from.version()))
                .map(KnownMigrations::parse)
                .toList();
    }

    private static MigrationRule.Move parse(ModelSettings.Move move) {
        try {
            return new MigrationRule.Move(Path.parse(move.from()), Path.parse(move.to()));
        } catch (IllegalArgumentException e) {
            throw new Failure.FailedPrecondition(
                            "the move from " + move.from() + " to " + move.to() + " is wrong: " + e.getMessage())
                    .asException();
        }
    }

    private static MigrationRule parse(ModelSettings.Fill fill) {
        try {
            return new MigrationRule.Default(
                    Path.parse(fill.path()),
                    fill.value().equals("{target}")
                            ? new ValueSource.TargetName()
                            : new ValueSource.Constant(fill.value()),
                    "the new version declares this value");
        } catch (IllegalArgumentException e) {
            throw new Failure.FailedPrecondition("the path " + fill.path() + " of a fill is wrong: " + e.getMessage())
                    .asException();
        }
    }

    /** Returns empty if a move invents a key, or if two lead to the same node. */
    private static Optional<List<MigrationRule>> reversed(List<MigrationRule.Move> moves) {
        boolean isReversible =
                moves.stream().map(MigrationRule.Move::to).distinct().count() == moves.size()
                        && moves.stream().allMatch(move -> hasOnlyVariables(move.to()));
        return Optional.of(moves.stream()
                        .<MigrationRule>map(move -> new MigrationRule.Move(move.to(), move.from()))
                        .toList())
                .filter(_ -> isReversible);
    }

    private static boolean hasOnlyVariables(Path path) {
        return path.elements().stream()
                .flatMap(element -> element.keys().values().stream())
                .allMatch(key -> key.matches("\\{.+}") && !key.equals("{target}"));
    }
}
