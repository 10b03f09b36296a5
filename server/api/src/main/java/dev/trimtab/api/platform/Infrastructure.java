package dev.trimtab.api.platform;

import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.oidc.SignIns;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.store.backup.Backups;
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
        ServerCredentials logins,
        Proxies proxies,
        Library library,
        RequestMemory memory,
        Supervisor supervisor,
        Supplier<ClusterStatus> cluster,
        Instruments instruments,
        int eventStreamsMax,
        InstantSource clock) {}
