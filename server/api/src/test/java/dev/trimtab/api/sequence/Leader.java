package dev.trimtab.api.sequence;

import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.access.audit.AuditSettings;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.identity.Tokens;
import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.feature.Features;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.platform.Infrastructure;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.connections.Loop;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.TelemetrySettings;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.control.UnrestoredTargets;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.testing.Timeouts;
import dev.trimtab.workflow.runtime.CrashGuard;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The services and features of a server, on a store in memory. Its periodic controllers run only at a {@link #tick}. */
public final class Leader implements AutoCloseable {
    private static final ServedModel SYSTEM = ServedModel.of(SystemModel.load());

    private final CloseStack parts = new CloseStack();
    private final List<Controller> periodic = new ArrayList<>();
    private final Platform platform;
    private final Features features;

    /** Gives the makers of the features, which keep their files in a folder. */
    @FunctionalInterface
    public interface FeatureMakers {
        List<Function<Platform, Feature>> of(java.nio.file.Path folder, UnrestoredTargets unrestored);
    }

    Leader(
            ConfigStore store,
            List<ServedModel> served,
            FeatureMakers makers,
            Connector connector,
            InstantSource time,
            java.nio.file.Path folder) {
        Clock clock = time.withZone(ZoneOffset.UTC);
        var models = new Models(SYSTEM, served);
        var targets = new Targets(new ChangeFeed(1000));
        var library = new Library();
        var supervisor = new Supervisor();
        Authorizer authorizer = PolicyAuthorizer.inProcess(targets);
        AuditLog audit = parts.keep(audit(folder, authorizer, clock));
        var southbound = new Southbound(store, targets, connector, clock, "test");
        var transactions = parts.keep(new TransactionService(
                store,
                models,
                Workflows.checked(Plugins.NONE, store, models, targets, authorizer, library),
                targets,
                authorizer,
                clock,
                TransactionSettings.DEFAULT.withCommitTimeout(Timeouts.COMMIT)));
        transactions.start();

        features = parts.keep(new Features(
                new Infrastructure(
                        store,
                        targets,
                        models,
                        Plugins.NONE,
                        authorizer,
                        audit,
                        transactions,
                        southbound,
                        Set.of(),
                        new Backups(authorizer, targets, TestKey.RING, List.of()),
                        Identities.of(
                                store,
                                authorizer,
                                Tokens.open(store, Tokens.Settings.DEFAULT, clock),
                                List.of(),
                                Optional::empty,
                                audit,
                                clock),
                        Optional.empty(),
                        new ServerCredentials(java.nio.file.Path.of("no-credentials"), targets),
                        Proxies.NONE,
                        library,
                        new RequestMemory(160 << 20, _ -> true),
                        supervisor,
                        () -> ClusterStatus.SINGLE_NODE,
                        new Instruments(TelemetrySettings.DEFAULT),
                        1,
                        clock),
                makers.of(folder, southbound.unrestored())));
        platform = features.platform();
        parts.keep(southbound).start(supervisor, transactions);
        parts.keep(platform.workflows()).start(supervisor, CrashGuard.NONE);
        periodic.add(transactions.confirmedCommits().timer());
        features.all().stream()
                .flatMap(feature -> feature.controllers().stream())
                .filter(Periodic.class::isInstance)
                .forEach(periodic::add);
    }

    private static AuditLog audit(java.nio.file.Path folder, Authorizer authorizer, Clock clock) {
        try {
            return AuditLog.open(folder.resolve("audit"), new AuditSettings(1, 32 << 20), authorizer, clock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Platform platform() {
        return platform;
    }

    public <T extends Feature> T feature(Class<T> type) {
        return features.all().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Whether the source of a type of alarm finds one now. */
    boolean raises(String type) {
        List<Finding> found = new ArrayList<>();
        Findings findings = new Findings() {
            @Override
            public void raise(Finding finding) {
                found.add(finding);
            }

            @Override
            public void explain(AlarmId cause, AlarmId effects) {}

            @Override
            public void keep(Predicate<AlarmId> unknown) {}

            @Override
            public void keepBriefly(Predicate<AlarmId> unknown) {}

            @Override
            public boolean isRaised(AlarmId id) {
                return false;
            }
        };
        AlarmSource source = features.all().stream()
                .flatMap(feature -> feature.alarms().stream())
                .filter(one ->
                        one.types().stream().anyMatch(known -> known.name().equals(type)))
                .findFirst()
                .orElseThrow();
        try {
            source.check(findings);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return found.stream().anyMatch(finding -> finding.id().type().equals(type));
    }

    /** Has each periodic controller do its work once, on this thread. */
    public void tick() {
        for (Controller controller : periodic) {
            try {
                controller.run(new Once());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static final class Once implements Controller.Context {
        private final Loop loop = new Loop();

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public boolean sleep(Duration time) {
            return !isStopping();
        }

        @Override
        public void succeeded() {
            loop.stop();
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
