package dev.trimtab.app.start;

import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.identity.Identities;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.oidc.SignIns;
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
import dev.trimtab.core.southbound.Southbound;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.gitops.GitOps;
import dev.trimtab.feature.telemetry.Telemetry;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Optional;
import java.util.function.Supplier;

/** What every edge calls; the edges share nothing else. */
public record Edges(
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
        Southbound southbound,
        Models models,
        Authorizer authorizer,
        Backups backups,
        Identities identities,
        Optional<SignIns> signIns,
        AuditLog audit,
        RequestMemory memory,
        Supervisor supervisor,
        Supplier<ClusterStatus> cluster,
        Telemetry telemetry) {}
