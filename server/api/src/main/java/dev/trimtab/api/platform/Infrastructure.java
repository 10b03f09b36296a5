package dev.trimtab.api.platform;

import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.identity.Identities;
import dev.trimtab.api.instruments.Instruments;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.oidc.SignIns;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.backup.Backups;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.plugin.Plugins;
import dev.trimtab.core.southbound.Backends;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.workflow.runtime.Library;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a {@link Platform} is built on. A server has the real thing for each; a test may have it in memory.
 *
 * @param adapters the names of those that come with the program
 * @param logins reads credentials by their names
 * @param library is filled by the features; {@code transactions} checks definitions of workflows against it
 */
public record Infrastructure(
        ConfigStore store,
        Targets targets,
        Models models,
        Plugins plugins,
        Authorizer authorizer,
        AuditLog audit,
        TransactionService transactions,
        Backends backends,
        Set<String> adapters,
        Backups backups,
        Identities identities,
        Optional<SignIns> signIns,
        CredentialSource logins,
        Library library,
        RequestMemory memory,
        Supervisor supervisor,
        Supplier<ClusterStatus> cluster,
        Instruments instruments,
        int eventStreamsMax,
        InstantSource clock) {}
