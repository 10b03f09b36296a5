package dev.trimtab.feature.alarms;

import com.google.common.base.Suppliers;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.access.policy.AlarmRights;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Faults;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.Disk;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.contract.alarms.AlarmsApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.feature.alarms.compliance.ComplianceAlarms;
import dev.trimtab.feature.alarms.compliance.ComplianceResource;
import dev.trimtab.feature.alarms.compliance.ComplianceWarnings;
import dev.trimtab.feature.alarms.compliance.Violations;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmGroup;
import dev.trimtab.feature.alarms.list.AlarmHistory;
import dev.trimtab.feature.alarms.list.AlarmList;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.list.Sources;
import dev.trimtab.feature.alarms.route.Routes;
import dev.trimtab.feature.alarms.site.DeviceAlarms;
import dev.trimtab.feature.alarms.site.NetworkSettings;
import dev.trimtab.feature.alarms.site.PoolAlarms;
import dev.trimtab.feature.alarms.site.ProbeAlarms;
import dev.trimtab.feature.alarms.site.SessionAlarms;
import dev.trimtab.feature.alarms.site.SiteAlarms;
import dev.trimtab.feature.alarms.source.ArchiveAlarms;
import dev.trimtab.feature.alarms.source.BackendAlarms;
import dev.trimtab.feature.alarms.source.EffectAlarms;
import dev.trimtab.feature.alarms.source.NodeAlarms;
import dev.trimtab.feature.alarms.source.RuleAlarms;
import dev.trimtab.feature.alarms.source.SecretKeyAlarms;
import dev.trimtab.feature.alarms.source.ServerAlarms;
import dev.trimtab.feature.alarms.source.SubscriptionAlarms;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.timeline.PastAlarms;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One list of all that needs somebody, and the routes that tell people. See ADR 103. */
public final class AlarmsFeature implements Feature {
    private final Kernel kernel;
    private final Backends backends;
    private final Supplier<List<AlarmSource>> sources;
    private final SystemSection<AlarmSettings> section;
    private final BackendAlarms backendAlarms;
    private final ProbeAlarms probes;
    private final Routes routes;
    private final ServerCredentials logins;
    private final RouteTrial trial;
    private final Violations violations;
    private final List<AlarmSource> own;
    /** Made when all features have named their sources. */
    private final Supplier<Running> running = Suppliers.memoize(this::begin);

    private volatile @Nullable Configured configured;

    private record Configured(Revision revision, AlarmSettings settings) {}

    private record Running(SortedMap<String, AlarmType> types, AlarmList list, AlarmHistory history, Sources sources) {
        String advice(String type) {
            return Optional.ofNullable(types.get(type)).map(AlarmType::advice).orElse("");
        }
    }

    /**
     * @param sources those of all features
     * @param access says which hosts a target's probes may be read from
     */
    public AlarmsFeature(
            Kernel kernel,
            ServerCredentials logins,
            Proxies proxies,
            ChangeSets changeSets,
            ChangeRequests changeRequests,
            Workflows workflows,
            Backends backends,
            Supervisor supervisor,
            Supplier<ClusterStatus> cluster,
            Supplier<List<AlarmSource>> sources,
            Supplier<Disk> disk,
            Function<TargetId, Access> access) {
        Targets targets = kernel.targets();
        this.kernel = kernel;
        this.backends = backends;
        this.sources = sources;
        section = AlarmSettings.section(targets);
        Supplier<NetworkSettings> network = () -> configured().network();
        probes = new ProbeAlarms(targets, network, access, proxies, kernel.clock());
        routes = new Routes(
                kernel,
                logins,
                proxies.outbound(),
                changeRequests,
                workflows,
                () -> configured().routes());
        this.logins = logins;
        trial = new RouteTrial(kernel, changeSets, logins, routes);
        backendAlarms = new BackendAlarms(targets, kernel.clock());
        violations = new Violations(kernel.store());
        var compliance =
                new ComplianceAlarms(kernel, backends, () -> configured().compliance(), violations);
        own = List.of(
                backendAlarms,
                new EffectAlarms(targets, backends),
                new ArchiveAlarms(kernel, backends::archiveStatus),
                new ServerAlarms(kernel, supervisor, workflows, disk),
                new NodeAlarms(cluster, kernel.clock()),
                new RuleAlarms(targets, () -> configured().rules()),
                new SubscriptionAlarms(targets, backends::hasTooMuchState, this::stateOfRules),
                compliance,
                new SecretRuleAlarms(
                        targets,
                        kernel.transactions().admission(),
                        () -> configured().compliance()),
                new SecretKeyAlarms(targets),
                new SettingsAlarms(targets, kernel.models(), this::configured, compliance),
                new PoolAlarms(targets, network),
                new DeviceAlarms(targets, network),
                new SessionAlarms(targets),
                probes,
                new SiteAlarms(targets, probes),
                routes);
        targets.needs().declare("alarm and compliance rules", this::stateOfRules);
        targets.needs().declareModel("aether");
    }

    /** The paths of a target's state that its rules read. */
    private Stream<Path> stateOfRules(TargetView view) {
        AlarmSettings now = configured();
        return Stream.concat(
                now.rules().stream()
                        .filter(rule -> rule.isFor(
                                        view.snapshot().target(), view.model().id())
                                && rule.leaf(view.model())
                                        .filter(leaf -> !leaf.config())
                                        .isPresent())
                        .map(rule -> rule.leaves().path()),
                now.compliance().stream().flatMap(rule -> rule.stateOf(view)));
    }

    private AlarmSettings configured() {
        TargetSnapshot system = kernel.targets().require(TargetId.SYSTEM).snapshot();
        Configured known = configured;
        if (known == null || !known.revision().equals(system.revision())) {
            known = new Configured(system.revision(), section.in(system.root()).in(new TargetLabels(system)));
            configured = known;
        }
        return known.settings();
    }

    private Running begin() {
        SortedMap<String, AlarmType> types = Sources.types(sources.get());
        var tree = new AlarmTree(kernel.targets(), kernel.clock());
        var history = new AlarmHistory(kernel);
        var list = new AlarmList(
                kernel.store(),
                history,
                tree,
                types.values(),
                () -> configured().shelves());
        return new Running(types, list, history, new Sources(sources.get(), list, tree));
    }

    @Override
    public String name() {
        return "alarms";
    }

    @Override
    public List<String> settings() {
        return List.of("alarms");
    }

    @Override
    public List<AlarmSource> alarms() {
        return own;
    }

    @Override
    public Optional<Map<TargetId, Long>> openAlarms(Principal principal) {
        var rights = new AlarmRights(kernel.authorizer(), principal);
        return Optional.of(running.get().list().all().stream()
                .filter(alarm ->
                        alarm.needsSomebody() && rights.mayRead(alarm.id().resource()))
                .collect(Collectors.groupingBy(alarm -> alarm.id().target(), Collectors.counting())));
    }

    @Override
    public List<TargetId> troubled(Principal principal) {
        var rights = new AlarmRights(kernel.authorizer(), principal);
        List<String> ofSync = List.of(AlarmType.BACKEND_DRIFTED.name(), AlarmType.BACKEND_REFUSED.name());
        return running.get().list().all().stream()
                .filter(alarm -> alarm.isRaised()
                        && !alarm.isClosed()
                        && !ofSync.contains(alarm.id().type())
                        && rights.mayRead(alarm.id().resource()))
                .map(alarm -> alarm.id().target())
                .toList();
    }

    @Override
    public Optional<PastAlarms> pastAlarms() {
        return Optional.of(running.get().history());
    }

    @Override
    public Optional<Faults> faults() {
        Running now = running.get();
        return Optional.of(new TargetFaults(
                kernel.targets(),
                now.list(),
                now.sources(),
                now.types().keySet(),
                configured().compliance()));
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(
                new SettingsCheck(
                        section,
                        kernel.models(),
                        kernel.authorizer(),
                        logins,
                        () -> Sources.types(sources.get()).keySet()),
                new ComplianceWarnings(kernel.reads(), () -> configured().compliance(), kernel.clock()));
    }

    @Override
    public List<Controller> controllers() {
        Running now = running.get();
        List<Controller> all = new ArrayList<>(now.sources().controllers());
        all.add(routes.sender(now.list()::all, now::advice));
        return all;
    }

    @Override
    public void routes(RestApi api) {
        Running now = running.get();
        var resource = new AlarmResource(kernel, now.list(), now.sources(), backendAlarms, backends, now::advice);
        api.routes().answer(AlarmsApi.LIST_ALARMS, resource::list);
        api.routes().answer(AlarmsApi.GET_ALARM, resource::get);
        api.routes().answer(AlarmsApi.TEST_ALARM_ROUTE, trial::post);
        var compliance =
                new ComplianceResource(kernel, backends, () -> configured().compliance(), violations);
        api.routes().answer(AlarmsApi.LIST_COMPLIANCE_RULES, compliance::list);
        api.routes().handle(AlarmsApi.LIST_VIOLATIONS, compliance::report);
    }

    @Override
    public void actions(Actions actions) {
        new AlarmActions(() -> running.get().list(), routes, kernel.authorizer()).addTo(actions);
    }

    @Override
    public void metrics(Samples samples) {
        Running now = running.get();
        samples.gauge("alarms_fresh", "1 if every source of alarms has been checked lately")
                .add(now.sources().unchecked().isEmpty() ? 1 : 0);
        samples.gauge("backends_not_in_sync", "Backends that are neither in sync nor unverifiable by design")
                .add(backendAlarms.notInSync().size());
        Samples.Family alarms = samples.gauge(
                "alarms",
                "Raised alarms that are not closed, shelved or beneath another one",
                "target",
                "type",
                "severity");
        AlarmGroup.of(now.list().all().stream().filter(Alarm::isRaised).toList()).stream()
                .map(AlarmGroup::top)
                .filter(Alarm::needsSomebody)
                .collect(Collectors.groupingBy(
                        alarm -> List.of(
                                alarm.id().target().value(),
                                alarm.id().type(),
                                alarm.severity().word()),
                        Collectors.counting()))
                .forEach((labels, count) -> alarms.add(count, labels.toArray(String[]::new)));
    }

    @Override
    public void close() {
        probes.close();
        routes.close();
    }
}
