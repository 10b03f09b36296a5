package dev.trimtab.feature.links;

import static dev.trimtab.contract.Dtos.each;

import com.google.common.base.Strings;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.contract.links.CabledLinkDto;
import dev.trimtab.contract.links.LinkCheckDto;
import dev.trimtab.contract.links.LinkDeviceDto;
import dev.trimtab.contract.links.LinkEndDto;
import dev.trimtab.contract.links.LinkMapDto;
import dev.trimtab.contract.links.LinkPlanDto;
import dev.trimtab.contract.links.LinkSiteDto;
import dev.trimtab.contract.links.LinkSitesDto;
import dev.trimtab.contract.links.LostLinkDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Sync;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sites and their maps, with the rights of one reader. For one request. */
final class MapResource {
    private static final int SITES_MAX = 100_000;

    private final Directory directory;
    private final DeviceOverlay overlay;
    private final Plans plans;
    private final Call<?> call;
    private final Network network;
    private final Optional<VisibleTarget> system;
    private final Map<TargetId, Long> alarms;
    private final Map<LoadedModel, ListHealth> ports = new HashMap<>();

    MapResource(Kernel kernel, FeaturePorts features, Directory directory, Plans plans, Call<?> call) {
        ReadService reads = kernel.reads();
        this.overlay = new DeviceOverlay(kernel);
        this.directory = directory;
        this.plans = plans;
        this.call = call;
        Set<TargetId> loading = Set.copyOf(reads.loading(call.principal()));
        network = new Network(
                directory,
                target -> loading.contains(target)
                        ? Optional.empty()
                        : reads.find(call.principal(), Action.READ, target));
        system = network.target(TargetId.SYSTEM);
        alarms = features.openAlarms(call.principal()).orElse(Map.of());
    }

    LinkSitesDto sites(Map<LinkSettings.Pairing, List<List<TargetId>>> differences) {
        Map<String, Integer> findings = new HashMap<>();
        differences.forEach((pairing, all) -> {
            if (plans.all().contains(pairing) && plans.isVisible(pairing, network)) {
                all.stream()
                        .filter(targets -> targets.stream().allMatch(network::seesAll))
                        .flatMap(
                                targets -> targets.stream().map(directory::site).distinct())
                        .forEach(site -> findings.merge(site, 1, Integer::sum));
            }
        });
        return new LinkSitesDto(directory.sites().entrySet().stream()
                .map(site -> site(site.getKey(), site.getValue(), findings.getOrDefault(site.getKey(), 0)))
                .filter(site -> site.devices() > 0)
                .limit(call.query().number("limit", 1, SITES_MAX, SITES_MAX))
                .toList());
    }

    private LinkSiteDto site(String name, List<TargetId> targets, int findings) {
        List<VisibleTarget> seen = targets.stream()
                .flatMap(target -> network.target(target).stream())
                .toList();
        List<TargetId> names = each(seen, target -> target.view().snapshot().target());
        return new LinkSiteDto(
                name,
                seen.size(),
                (int) seen.stream()
                        .filter(target -> target.view().reported().isEmpty())
                        .count(),
                seen.stream().mapToInt(this::portsDown).sum(),
                (int) names.stream().filter(this::hasDrifted).count(),
                names.stream().mapToInt(this::alarms).sum(),
                findings);
    }

    private int portsDown(VisibleTarget target) {
        return ports.computeIfAbsent(
                        target.model(), model -> directory.reader(model).portHealth())
                .count(target, overlay)
                .of(ListHealth.Tone.BAD);
    }

    private int alarms(TargetId target) {
        return alarms.getOrDefault(target, 0L).intValue();
    }

    private boolean hasDrifted(TargetId target) {
        return system.stream().anyMatch(one -> Directory.hasState(one, target, "sync", Sync.DRIFTED.word()));
    }

    LinkMapDto map(LostLinks memory) {
        String site = call.query().text("site", "");
        List<Device> devices = network.devices(directory.sites().getOrDefault(site, List.of()));
        if (devices.isEmpty()) {
            throw new Failure.NotFound("you may read no device with LLDP "
                            + (site.isEmpty() ? "without a site" : "at site " + site))
                    .asException();
        }
        List<LinkPlanDto> read = new ArrayList<>();
        List<LinkCheckDto> checks = new ArrayList<>();
        Map<Set<List<String>>, Outcome.Verdict> verdicts = new HashMap<>();
        for (LinkSettings.Pairing pairing : plans.all()) {
            Selector selector = Selector.parse(pairing.selector());
            if (devices.stream().anyMatch(one -> selector.matches(directory.labels(one.target())))
                    && plans.isVisible(pairing, network)) {
                Plans.Reading reading = plans.of(pairing);
                CablingPlan plan = reading.plan();
                read.add(new LinkPlanDto(pairing.name()).withProblem(plan == null ? reading.problem() : null));
                List<Outcome> outcomes = plan == null
                        ? List.of()
                        : CableComparison.of(plan, network.devices(directory.matching(pairing.selector())), network);
                for (Outcome outcome : outcomes) {
                    if (outcome.targets()
                            .anyMatch(target -> directory.site(target).equals(site))) {
                        checks.add(check(pairing.name(), outcome));
                        outcome.links()
                                .forEach(link -> verdicts.merge(link.key(), outcome.verdict(), MapResource::telling));
                    }
                }
            }
        }
        read.addAll(withoutTargets(site, read.isEmpty()));
        List<Link> links = network.links(devices);
        Map<String, LinkDeviceDto> shown = new LinkedHashMap<>();
        devices.forEach(device -> shown.put(device.target().value(), device(device)));
        List<Link> lost = memory.of(network, devices, links);
        Stream.concat(links.stream(), lost.stream())
                .forEach(link -> shown.computeIfAbsent(link.b().id(), _ -> neighbour(link.b())));
        List<CabledLinkDto> cabled = each(
                links,
                link -> new CabledLinkDto(end(link.a()), end(link.b()))
                        .withVerdict(Optional.ofNullable(verdicts.get(link.key()))
                                .map(Outcome.Verdict::word)
                                .orElse(null)));
        return new LinkMapDto(site, List.copyOf(shown.values()), cabled, read, checks)
                .withLost(each(lost, link -> new LostLinkDto(end(link.a()), end(link.b()))));
    }

    /** Whoever may change a target may say that its link is gone for good. */
    void dismiss(LostLinks memory, Authorizer authorizer) {
        String target = call.query().text("target", "");
        String port = call.query().text("port", "");
        List<Device> devices = network.devices(directory.sites().values().stream()
                .flatMap(List::stream)
                .filter(one -> one.value().equals(target))
                .toList());
        Link link = memory.of(network, devices, network.links(devices)).stream()
                .filter(one -> one.a().port().equals(port))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("that port has no lost link").asException());
        if (!authorizer
                .decide(call.principal(), Action.WRITE, new TargetId(target))
                .allowsAnything()) {
            throw new Failure.Denied("to dismiss a lost link, you must be able to change " + target).asException();
        }
        memory.dismiss(link);
    }

    /** A plan whose selector matches nothing may be meant for the site that it names, or for any that has no plan. */
    private List<LinkPlanDto> withoutTargets(String site, boolean hasNoPlan) {
        return plans.all().stream()
                .filter(pairing -> hasNoPlan || pairing.site().equals(site))
                .filter(pairing ->
                        system.stream().anyMatch(one -> one.visibility().seesAllOf(pairing.entry())))
                .filter(pairing -> directory.matching(pairing.selector()).isEmpty())
                .map(pairing -> new LinkPlanDto(pairing.name())
                        .withProblem("its selector " + pairing.selector() + " matches no target"))
                .toList();
    }

    /** A link that is at the ends of two planned cables shows the verdict that needs somebody. */
    private static Outcome.Verdict telling(Outcome.Verdict one, Outcome.Verdict other) {
        return other == Outcome.Verdict.MISPLACED || one.isUnknown() ? other : one;
    }

    private LinkDeviceDto device(Device device) {
        TargetId target = device.target();
        return new LinkDeviceDto(target.value(), target.value(), true, device.serials())
                .withSite(directory.site(target))
                .withRole(directory.labels(target).get("role"))
                .withGap(Strings.emptyToNull(device.gap()))
                .withDrifted(hasDrifted(target))
                .withPortsDown((int) device.ports().values().stream()
                        .filter(Device.Port::isDown)
                        .count())
                .withAlarms(alarms(target));
    }

    private LinkDeviceDto neighbour(Link.End end) {
        Device device = end.device();
        return device != null
                ? device(device)
                : new LinkDeviceDto(end.id(), end.name(), false, List.of())
                        .withAddress(Strings.emptyToNull(
                                Objects.requireNonNull(end.heard()).address()));
    }

    private static LinkCheckDto check(String plan, Outcome outcome) {
        return new LinkCheckDto(
                plan,
                outcome.kind().name().toLowerCase(Locale.ROOT),
                outcome.verdict().word(),
                outcome.text(),
                outcome.isPlanned(),
                each(
                        outcome.places(),
                        place -> end(
                                place.device() == null ? "?" + place.name() : place.name(),
                                place.device(),
                                place.port())));
    }

    private static LinkEndDto end(Link.End end) {
        return end(end.id(), end.device(), end.port());
    }

    private static LinkEndDto end(String id, @Nullable Device device, String name) {
        Device.Port port = device == null ? Device.Port.UNKNOWN : device.port(name);
        return new LinkEndDto(id, name)
                .withPath(Strings.emptyToNull(port.path()))
                .withState(Strings.emptyToNull(port.state()));
    }
}
