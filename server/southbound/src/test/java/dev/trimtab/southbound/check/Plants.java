package dev.trimtab.southbound.check;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.loop.BackendLoop;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.records.BackendHistory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** The wrappers that planted faults are made of. */
final class Plants {
    private Plants() {}

    /** The device gets something else than it is sent, and the server says {@code applied} all the same. */
    static Plant hidden(BinaryOperator<Values> write) {
        return new Plant() {
            private boolean isWrong;

            @Override
            public Values written(Values before, Values after) {
                Values other = write.apply(before, after);
                isWrong |= !other.equals(after);
                return other;
            }

            @Override
            public Told told(Told told) {
                boolean hides = isWrong && told.isConfirmed();
                isWrong = false;
                return hides ? told.withStatus("applied") : told;
            }
        };
    }

    /** As {@link #hidden}: a Set that brings some values also makes some edits. */
    static Plant at(String values, String edits) {
        return hidden((before, after) ->
                after.edited(values).equals(after) && !before.edited(values).equals(before)
                        ? after.edited(edits)
                        : after);
    }

    /** Nothing reaches the device, and the server reports what it then reads. */
    static Plant unsent() {
        return new Plant() {
            @Override
            public BackendChange sent(BackendChange change) {
                return new BackendChange(change.term(), List.of(), List.of(), List.of());
            }
        };
    }

    /** The loop gets another event in place of each one of a kind. */
    static <E extends Event> Plant event(Class<E> kind, Function<E, Event> replacement) {
        return new Plant() {
            @Override
            public BackendLoop.Step stepped(BackendState state, Event event, Instant now) {
                return BackendLoop.step(
                        state, kind.isInstance(event) ? replacement.apply(kind.cast(event)) : event, now);
            }
        };
    }

    /** The loop's commands of one kind are lost. */
    static Plant without(Class<? extends Command> kind) {
        return new Plant() {
            @Override
            public BackendLoop.Step stepped(BackendState state, Event event, Instant now) {
                BackendLoop.Step step = BackendLoop.step(state, event, now);
                return new BackendLoop.Step(
                        step.state(),
                        step.commands().stream()
                                .filter(one -> !kind.isInstance(one))
                                .toList());
            }
        };
    }

    static Plant status(String real, String shown) {
        return new Plant() {
            @Override
            public Told told(Told told) {
                return told.status().equals(real) ? told.withStatus(shown) : told;
            }
        };
    }

    static Plant state(String real, Told.State shown) {
        return new Plant() {
            @Override
            public Told.State shown(Told.State state) {
                return state.sync().equals(real) ? shown : state;
            }
        };
    }

    /** Replaces each statement from one source. */
    static Plant statements(Statement.Source source, Function<Statement, Stream<Statement>> replacement) {
        return new Plant() {
            @Override
            public Told told(Told told) {
                return told.with(told.statements().stream()
                        .flatMap(one -> one.source() == source ? replacement.apply(one) : Stream.of(one))
                        .toList());
            }
        };
    }

    /** The store keeps nothing of what the device has made of its values, or had before a service. */
    static Plant withoutRecords() {
        return new Plant() {
            @Override
            public boolean stores(String key) {
                return false;
            }
        };
    }

    /** Replaces or drops each value that a transaction has saved. */
    static Plant saved(Function<Overwritten.Node, Optional<Overwritten.Node>> replacement) {
        return new Plant() {
            @Override
            public BackendHistory recalled(BackendHistory history) {
                return new AlteredHistory(history, replacement);
            }
        };
    }

    private record AlteredHistory(
            BackendHistory real, Function<Overwritten.Node, Optional<Overwritten.Node>> replacement)
            implements BackendHistory {
        @Override
        public Optional<List<Overwritten.Node>> overwritten(Revision revision) {
            return real.overwritten(revision)
                    .map(nodes -> nodes.stream()
                            .flatMap(node -> replacement.apply(node).stream())
                            .toList());
        }

        @Override
        public Stream<LoggedChange> before(long transaction) {
            return real.before(transaction);
        }

        @Override
        public List<LoggedChange> after(TargetSnapshot configuration) {
            return real.after(configuration);
        }

        @Override
        public boolean mayBeUnsaved(Revision revision) {
            return real.mayBeUnsaved(revision);
        }

        @Override
        public boolean wasApplied(long transaction) {
            return real.wasApplied(transaction);
        }

        @Override
        public boolean hasDiffered(long transaction) {
            return real.hasDiffered(transaction);
        }

        @Override
        public boolean hasForgottenUndo(Revision from, List<LoggedChange> changes, TargetSnapshot to) {
            return real.hasForgottenUndo(from, changes, to);
        }
    }
}
