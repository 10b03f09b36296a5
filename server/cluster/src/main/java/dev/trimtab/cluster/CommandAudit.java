package dev.trimtab.cluster;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.time.Duration;

/** Audits each command that changes a cluster, once its outcome is known, on the node that carries it out. Thread-safe. */
final class CommandAudit {
    private final NodeServices services;

    /** A node that is refused asks again twice a second. */
    private final Cache<AuditEvent, Boolean> repeated = CacheBuilder.newBuilder()
            .maximumSize(100)
            .expireAfterWrite(Duration.ofMinutes(10))
            .build();

    /** Carries a command out. */
    @FunctionalInterface
    interface Work {
        NodeCommand.Done run(Attempt attempt) throws IOException;
    }

    /** One command that is under way. One that changes nothing, and does not fail, has no event. */
    final class Attempt {
        private final Caller caller;
        private boolean isRecorded;

        private Attempt(Caller caller) {
            this.caller = caller;
        }

        Caller caller() {
            return caller;
        }

        /** Records what has happened. A failure after that has no event. */
        void done(String what) {
            isRecorded = true;
            services.audit(event(what, Outcome.DONE));
        }

        private AuditEvent event(String what, Outcome outcome) {
            String via = caller.via().isEmpty() ? "" : ", passed on by " + caller.via();
            return new AuditEvent(caller.principal(), AuditEvent.Action.ADMINISTER, what + via, outcome);
        }
    }

    CommandAudit(NodeServices services) {
        this.services = services;
    }

    NodeCommand.Done run(Caller caller, NodeCommand command, Work work) throws IOException {
        var attempt = new Attempt(caller);
        try {
            return work.run(attempt);
        } catch (IOException | RuntimeException e) {
            AuditEvent event = attempt.event(words(command).strip(), outcome(e));
            boolean isOfNode = command instanceof NodeCommand.Admit
                    || command instanceof NodeCommand.Add
                    || caller.equals(Caller.SELF);
            if (!attempt.isRecorded && !(isOfNode && repeated.asMap().putIfAbsent(event, true) != null)) {
                services.audit(event);
            }
            throw e;
        }
    }

    /** A change of the members that Raft has not answered may still be committed. */
    private static Outcome outcome(Exception failure) {
        return switch (failure) {
            case FailureException refusal -> Outcome.of(refusal.failure());
            case ClusterException refusal -> refusal.mayHaveRun() ? Outcome.UNKNOWN : Outcome.FAILED;
            case IOException _ -> Outcome.UNKNOWN;
            default -> Outcome.FAILED;
        };
    }

    private static String words(NodeCommand command) {
        return switch (command) {
            case NodeCommand.Init _ -> "cluster init";
            case NodeCommand.Join(String through) -> "cluster join " + through;
            case NodeCommand.Recover _ -> "cluster recover";
            case NodeCommand.Admit admit -> "cluster admit " + admit.address();
            case NodeCommand.Add add -> "cluster add " + add.name() + " at " + add.address();
            case NodeCommand.Remove(String member) -> "cluster remove " + member;
            case NodeCommand.TransferLeader(String member) -> "cluster transfer-leader " + member;
            case NodeCommand.ResetPassword(String user) -> "reset-password " + user;
            default -> throw new IllegalArgumentException(command + " changes nothing");
        };
    }
}
