package dev.trimtab.api.rest.http;

import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.identity.Identities;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.oidc.SignIns;
import dev.trimtab.app.start.Edges;
import dev.trimtab.core.approval.Approvals;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.backup.Backups;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.event.Events;
import dev.trimtab.core.history.History;
import dev.trimtab.core.past.PastService;
import dev.trimtab.core.pick.PickService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.southbound.BackendService;
import dev.trimtab.core.southbound.Backends;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.gitops.GitOps;
import dev.trimtab.feature.telemetry.Telemetry;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Optional;
import java.util.function.Supplier;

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
        Approvals approvals,
        Workflows workflows,
        GitOps gitOps,
        Models models,
        Authorizer authorizer,
        Backups backups,
        Backends backends,
        RequestMemory memory,
        Supervisor supervisor,
        Supplier<ClusterStatus> cluster,
        Telemetry telemetry) {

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
                core.approvals(),
                core.workflows(),
                core.gitOps(),
                core.models(),
                core.authorizer(),
                core.backups(),
                core.southbound(),
                core.memory(),
                core.supervisor(),
                core.cluster(),
                core.telemetry());
    }

    public BackendService backendService() {
        return new BackendService(backends, reads, transactions);
    }
}
