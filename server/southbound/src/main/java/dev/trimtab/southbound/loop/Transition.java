package dev.trimtab.southbound.loop;

import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.records.LateSets;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.SentRevisions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The next state and its commands, while one step makes them. It does not outlive that step. */
final class Transition {
    final BackendState.Settings settings;
    final Instant now;
    final StatusSteps status;
    final RoundSteps rounds;
    final ComparisonSteps comparisons;

    Backlog backlog;
    SentRevisions sent;
    LateSets late;
    Hold hold;

    private final List<Command> commands = new ArrayList<>();

    Transition(BackendState state, Instant now) {
        this.now = now;
        settings = state.settings();
        backlog = state.backlog();
        sent = state.sent();
        late = state.late().at(now);
        hold = state.hold();
        status = new StatusSteps(state.status(), now);
        rounds = new RoundSteps(this, state.delivery());
        comparisons = new ComparisonSteps(this, state.watch());
    }

    ManagementPolicy policy() {
        return settings.policy();
    }

    void run(Command command) {
        commands.add(command);
    }

    /** Changes the hold, and has it stored before anything else happens. */
    void changeHold(Hold next) {
        if (!next.record().equals(hold.record())) {
            run(new Command.StoreHold(hold.record(), next.record()));
        }
        hold = next;
    }

    /** Changes the configurations that the backend may hold, and has their revisions stored before anything else happens. */
    void changeSent(SentRevisions next) {
        if (!next.revisions().equals(sent.revisions())) {
            run(new Command.StoreRevisions(next.revisions()));
        }
        sent = next;
    }

    /** Takes what a comparison has found out about who the device is. */
    void identify(Event.Check check) {
        if (check.asked() != null) {
            changeHold(hold.identify(check.asked()));
        }
    }

    BackendLoop.Step result() {
        return new BackendLoop.Step(
                new BackendState(settings, backlog, sent, late, hold, rounds.get(), comparisons.get(), status.get()),
                List.copyOf(commands));
    }
}
