package dev.trimtab.feature.alarms.site;

import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.feature.alarms.source.TargetFindings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Devices that have lost their service and are still on the network, or may be. See ADR 83. */
public final class SessionAlarms implements AlarmSource {
    private static final AlarmType NOT_ENDED = new AlarmType(
            "session-not-ended",
            "With Open5GS, a session lasts until the device is switched off or attaches again."
                    + " With SD-Core, set amf-endpoint at the site's 5G core to that core's AMF: Trimtab then ends the sessions of suspended cards."
                    + " If a card is deleted, add it again as suspended; the history has its IMSI."
                    + " Otherwise end the session at the core or at the base station."
                    + " If the site is deleted, Trimtab no longer asks its core, so close this alarm then.");
    static final AlarmType NOT_KNOWN = new AlarmType(
            "session-not-known",
            "Let the core say who is attached: a device's page says why it does not."
                    + " With SD-Core, amf-endpoint at the site's 5G core helps too. With Open5GS, name the metrics of the AMF or MME.");
    /** An AMF ends a session within 6 s, and the adapter asks every 5 s. */
    private static final Duration ENDING = Duration.ofSeconds(15);

    private static final Duration REPORTING = Duration.ofSeconds(30);

    private final Targets targets;
    private final TargetFindings found;

    /** For each site with sessions that its deletion would not end, the alarms that it then leaves behind. */
    private final Map<TargetId, Map<Path, List<Finding>>> ifDeleted = new HashMap<>();

    public SessionAlarms(Targets targets) {
        this.targets = targets;
        this.found = new TargetFindings(targets, Aspect.STATE);
    }

    @Override
    public String name() {
        return "sessions";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NOT_ENDED, NOT_KNOWN);
    }

    @Override
    public void check(Findings findings) {
        found.check("", (view, own) -> check(view, own).forEach(findings::raise), findings);
        findings.keepUntilClosed(id -> id.type().equals(NOT_ENDED.name()) && isSiteDeleted(id));
        ifDeleted.keySet().removeIf(target -> targets.backends(target).isEmpty());
    }

    /** Returns what the sites leave behind that were deleted since the last check. That is raised once, and then kept. */
    private List<Finding> check(TargetView view, Findings findings) {
        TargetId target = view.snapshot().target();
        Map<Path, List<Finding>> gone = Objects.requireNonNullElseGet(ifDeleted.remove(target), HashMap::new);
        if (targets.backends(target).isEmpty()) {
            return List.of();
        }
        for (Site site : Site.of(view)) {
            gone.remove(site.path());
            check(site, findings);
        }
        return gone.values().stream().flatMap(List::stream).toList();
    }

    /** Deleting a site ends no session, and nobody reports the end of one afterwards. */
    private boolean isSiteDeleted(AlarmId id) {
        return targets.findLoaded(id.target())
                .filter(view -> Site.of(view).stream()
                        .noneMatch(one -> one.path().contains(id.resource().path())))
                .isPresent();
    }

    private void check(Site site, Findings findings) {
        DataNode cores = site.config().at("connectivity-service");
        boolean hasAmf = cores.at("core-5g", "amf-endpoint").exists();
        Duration delay = hasAmf ? ENDING : Duration.ZERO;
        Set<String> unknown = new HashSet<>();
        Set<String> lasting = new HashSet<>();
        site.config().entries("sim-card").stream()
                .filter(SessionAlarms::isWithdrawn)
                .forEach(card -> unknown.add(card.text("sim-id")));
        for (DataNode card : site.state().entries("sim-card")) {
            unknown.remove(card.text("sim-id"));
            if (card.text("session").equals("lasts")) {
                lasting.add(card.text("sim-id"));
            }
        }
        if (!unknown.isEmpty()) { // an adapter that does not have a suspension yet reports nothing of the card
            attached(site).filter(unknown::contains).forEach(lasting::add);
        }
        unknown.removeAll(lasting);

        for (String id : lasting) {
            DataNode card = site.config().entry("sim-card", "sim-id", id);
            findings.raise(new Finding(
                            NOT_ENDED.at(site.entry("sim-card", id)),
                            Severity.MAJOR,
                            "The SIM card " + id + " at " + site.name() + " " + loss(card)
                                    + ", but its device is still on the network"
                                    + (hasAmf ? ". The AMF at amf-endpoint has not ended its session" : ""))
                    .mendedAt(page(site.target(), site.path().child("connectivity-service")))
                    .after(delay));
        }
        long deleted = site.state().at("sessions").number("without-card");
        if (deleted > 0) {
            findings.raise(new Finding(
                            NOT_ENDED.at(site.resource()),
                            Severity.MAJOR,
                            "Devices with deleted SIM cards are still on the network at " + site.name() + ": "
                                    + deleted)
                    .after(delay));
        }
        if (!hasAmf) {
            noteDeletion(site, lasting, deleted > 0);
        }
        boolean hasCore = Stream.of("core-4g", "core-5g")
                .anyMatch(core -> cores.at(core, "endpoint").exists());
        if (!unknown.isEmpty() && hasCore && !site.servedGroups().isEmpty()) {
            findings.raise(new Finding(
                            NOT_KNOWN.at(site.resource()),
                            Severity.WARNING,
                            "Devices with suspended, retired or disabled SIM cards may still be on the network at "
                                    + site.name() + ". The core has not said that their sessions have ended.")
                    .after(REPORTING));
        }
        Set<AlarmId> untold = unknown.stream()
                .map(id -> NOT_ENDED.at(site.entry("sim-card", id)))
                .collect(Collectors.toCollection(HashSet::new));
        if (hasCore && !site.state().at("sessions").exists()) {
            untold.add(NOT_ENDED.at(site.resource()));
        }
        untold.removeIf(id -> !findings.isRaised(id));
        if (!untold.isEmpty()) {
            findings.keep(untold::contains);
        }
    }

    private void noteDeletion(Site site, Set<String> lasting, boolean hasOthers) {
        String page = page(site.target(), Path.ROOT);
        List<Finding> left = new ArrayList<>();
        lasting.forEach(id -> left.add(new Finding(
                        NOT_ENDED.at(site.entry("sim-card", id)),
                        Severity.MAJOR,
                        "The SIM card " + id + " was deleted with " + site.name()
                                + ", but its device may still be on the network")
                .mendedAt(page)));
        if (hasOthers || attached(site).anyMatch(card -> !lasting.contains(card))) {
            left.add(new Finding(
                            NOT_ENDED.at(site.resource()),
                            Severity.MAJOR,
                            "Devices were attached when " + site.name()
                                    + " was deleted, and may still be on the network")
                    .mendedAt(page));
        }
        if (!left.isEmpty()) {
            ifDeleted.computeIfAbsent(site.target(), _ -> new HashMap<>()).put(site.path(), left);
        }
    }

    private static String page(TargetId target, Path path) {
        return "/targets/" + target + "?path=" + Urls.encode(path.toString());
    }

    /** The cards of the attached devices. */
    private static Stream<String> attached(Site site) {
        return site.state().entries("device").stream()
                .filter(device ->
                        Set.of("Yes", "Idle").contains(device.at("state").text("connected")))
                .map(device -> site.config()
                        .entry("device", "device-id", device.text("device-id"))
                        .text("sim-card"));
    }

    private static boolean isWithdrawn(DataNode card) {
        String status = card.text("status");
        return status.equals("suspended")
                || status.equals("retired")
                || (!Site.isEnabled(card) && !status.equals("in-stock"));
    }

    private static String loss(DataNode card) {
        return switch (card.text("status")) {
            case "suspended", "retired" -> "is " + card.text("status");
            default -> Site.isEnabled(card) ? "has lost its service" : "is disabled";
        };
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
