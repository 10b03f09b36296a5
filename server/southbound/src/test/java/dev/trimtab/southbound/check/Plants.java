package dev.trimtab.southbound.check;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Basis;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.loop.BackendLoop;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Status;
import dev.trimtab.southbound.loop.Verdict;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.BackendHistory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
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

    /** A branch of {@link Verdict#of} gives a proof in place of its doubt. */
    static Plant proof(Predicate<Observed.Unknown> isForgotten) {
        return new Plant() {
            @Override
            public BackendLoop.Step stepped(BackendState state, Event event, Instant now) {
                BackendLoop.Step step = BackendLoop.step(state, event, now);
                Status status = step.state().status();
                if (!(event instanceof Event.Recorded recorded
                        && status.verdict() instanceof Verdict.Doubt(Observed.Unknown why)
                        && isForgotten.test(why))) {
                    return step;
                }
                var proof = new Verdict.Proof(
                        new Basis.Acknowledged(
                                recorded.command().noted().attempt().to().revision()),
                        true);
                return new BackendLoop.Step(with(step.state(), with(status, proof)), step.commands());
            }
        };
    }

    /** The loop takes the result of a comparison as if nothing had been written meanwhile. */
    static Plant unnoticedOverlap() {
        return new Plant() {
            @Override
            public BackendLoop.Step stepped(BackendState state, Event event, Instant now) {
                var fresh = new Watch.Run(
                        true, state.status().doubts(), state.sent().snapshots(), Watch.Overlap.NONE);
                return BackendLoop.step(
                        event instanceof Event.Compared
                                        && requireNonNull(state.watch().running())
                                                .appliesPolicy()
                                ? with(state, with(state.watch(), fresh))
                                : state,
                        event,
                        now);
            }
        };
    }

    /** Copies a record, with another value for its only member of that type. */
    private static <R extends Record> R with(R record, Object member) {
        @SuppressWarnings("unchecked")
        var type = (Class<R>) record.getClass();
        RecordComponent[] members = type.getRecordComponents();
        try {
            Object[] values = new Object[members.length];
            for (int i = 0; i < members.length; i++) {
                values[i] = members[i].getType().isInstance(member)
                        ? member
                        : members[i].getAccessor().invoke(record);
            }
            return type.getConstructor(
                            Stream.of(members).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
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
