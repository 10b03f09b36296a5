package dev.trimtab.app.rest.http;

import dev.trimtab.app.audit.AuditLog;
import dev.trimtab.app.identity.Identities;
import dev.trimtab.app.oidc.SignIns;
import dev.trimtab.app.start.Edges;
import dev.trimtab.app.start.RequestMemory;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.backup.Backups;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.event.Events;
import dev.trimtab.core.history.History;
import dev.trimtab.core.past.PastService;
import dev.trimtab.core.pick.PickService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.southbound.Southbound;
import dev.trimtab.core.southbound.backend.Remark;
import dev.trimtab.core.southbound.drift.DeviceConfiguration;
import dev.trimtab.core.southbound.drift.Drift;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the handlers call. */
public record RestServices(
        Identities identities,
        Optional<SignIns> signIns,
        AuditLog audit,
        TransactionService transactions,
        ReadService reads,
        History history,
        PastService past,
        Events events,
        PickService picks,
        ChangeSets changeSets,
        Workflows workflows,
        Models models,
        Authorizer authorizer,
        Backups backups,
        Backends backends,
        RequestMemory memory,
        Supervisor supervisor) {

    public static RestServices of(Edges core) {
        return new RestServices(
                core.identities(),
                core.signIns(),
                core.audit(),
                core.transactions(),
                core.reads(),
                core.history(),
                core.past(),
                core.events(),
                core.picks(),
                core.changeSets(),
                core.workflows(),
                core.models(),
                core.authorizer(),
                core.backups(),
                Backends.of(core.southbound()),
                core.memory(),
                core.supervisor());
    }

    /** What is known of the targets' backends. */
    public interface Backends {
        /** Whether the target has one. */
        boolean has(TargetId target);

        /** Whether there is a connection to it. */
        boolean reaches(TargetId target);

        /** What it has that differs from its configuration; empty where that is not known. */
        Optional<Drift> drift(TargetId target);

        /** What it says is not sent as it is written; empty unless it is an adapter that has answered. */
        default Optional<List<Remark>> remarks(TargetId target) {
            return Optional.empty();
        }

        /** All that it has configured. */
        DeviceConfiguration read(TargetId target);

        /** Gives it the configuration again. */
        void correct(TargetId target);

        /** What the backends answered to transaction {@code index} once all did, or what there is after {@code wait}. */
        List<TargetResult> await(long index, Map<TargetId, Revision> revisions, Duration wait)
                throws InterruptedException;

        static Backends of(Southbound southbound) {
            return new Backends() {
                @Override
                public boolean has(TargetId target) {
                    return southbound.drives(target);
                }

                @Override
                public boolean reaches(TargetId target) {
                    return southbound.reaches(target);
                }

                @Override
                public Optional<Drift> drift(TargetId target) {
                    return southbound.drift(target);
                }

                @Override
                public Optional<List<Remark>> remarks(TargetId target) {
                    return southbound.remarks(target);
                }

                @Override
                public DeviceConfiguration read(TargetId target) {
                    return southbound.read(target);
                }

                @Override
                public void correct(TargetId target) {
                    southbound.correct(target);
                }

                @Override
                public List<TargetResult> await(long index, Map<TargetId, Revision> revisions, Duration wait)
                        throws InterruptedException {
                    return southbound.awaitResults(index, revisions, wait);
                }
            };
        }
    }
}
