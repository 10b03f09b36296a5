package dev.trimtab.feature.telemetry;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.telemetry.UsageDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** {@code /api/v1/targets/{target}/usage}: finds the devices that a reader may ask about. See ADR 166. */
record UsageResource(Kernel kernel, Dials dials) {
    private static final int DEVICES_MAX = 50_000;
    private static final String WITHOUT_DEVICE = "card-without-device";
    private static final RulePattern MONTH = RulePattern.parse("/site/device/usage/this-month");
    private static final List<RulePattern> PLACES = Stream.of("/site", "/site/device", "/site/device-group")
            .map(RulePattern::parse)
            .toList();

    UsageDto get(Call<?> call) {
        VisibleTarget target = kernel.reads().read(call.principal(), Action.READ, call.target());
        boolean isLastMonth = call.query().truth("last-month", false);
        int limit = (int) call.query().number("limit", 1, DEVICES_MAX, 10);
        Path place = place(target, call.query().path("path"));
        String site = key(place.elements().getFirst());
        DataNode state = DataNode.root(target.view(), Content.STATE).entry("site", "site-id", site);
        String core = state.at("usage").text("core");
        if (core.isEmpty()) {
            return UsageReport.notMeasured(
                    "It needs an Open5GS core whose SMF the site names. SD-Core counts bytes only by address and between two scrapes, which gives no totals for a device.");
        }
        DataNode configured = DataNode.root(target.view(), Content.CONFIG).entry("site", "site-id", site);
        List<UsageReport.Card> cards = new ArrayList<>();
        for (String device : new TreeSet<>(devices(target, place, state))) {
            String imsi = state.entry("device", "device-id", device).at("usage").text("imsi");
            Path entry = new Path(
                    List.of(place.elements().getFirst(), new PathElement("device", Map.of("device-id", device))));
            if (imsi.matches("\\d+")
                    && target.visibility().visible(MONTH.beside(entry).path())) {
                cards.add(new UsageReport.Card(
                        imsi, configured.entry("device", "device-id", device).text("sim-card"), device));
            }
        }
        if (place.elements().size() == 1) {
            cards.addAll(withoutDevice(target, place, state));
        }
        if (cards.isEmpty()) {
            return UsageReport.notMeasured("The core has no SIM card of this enterprise for it.");
        }
        if (cards.size() > DEVICES_MAX) {
            throw new Failure.FailedPrecondition("it has more than " + DEVICES_MAX + " devices; ask for a group")
                    .asException();
        }
        return dials.inquire(
                        target,
                        MONTH.beside(place).path(),
                        (prometheus, server) -> new UsageReport(prometheus, server, core, cards)
                                .of(isLastMonth, kernel.clock().instant(), limit))
                .orElseGet(
                        () -> UsageReport.notMeasured("The server's administrator has not added the dials for usage."));
    }

    /** They count for the site, so that its past totals stay when a device is deleted or gets another card. */
    private static List<UsageReport.Card> withoutDevice(VisibleTarget target, Path site, DataNode state) {
        List<UsageReport.Card> cards = new ArrayList<>();
        new TreeMap<>(state.at("usage").entries(WITHOUT_DEVICE, "sim-id")).forEach((name, card) -> {
            Path entry = site.child("usage").child(new PathElement(WITHOUT_DEVICE, Map.of("sim-id", name)));
            if (target.visibility().visible(entry.child("sim-id"))) {
                card.texts("imsi").stream()
                        .filter(imsi -> imsi.matches("\\d+"))
                        .forEach(imsi -> cards.add(new UsageReport.Card(imsi, name, "")));
            }
        });
        return cards;
    }

    private static Path place(VisibleTarget target, Path asked) {
        if (MONTH.in(target.model()).isEmpty()
                || PLACES.stream().noneMatch(kind -> kind.matches(asked))
                || asked.elements().stream().anyMatch(one -> one.keys().size() != 1 || one.hasWildcard())
                || target.find(asked, Content.CONFIG, false).isEmpty()) {
            throw new Failure.NotFound("there is no site, device group or device at " + asked).asException();
        }
        return target.resolve(asked).path();
    }

    private static Collection<String> devices(VisibleTarget target, Path place, DataNode site) {
        PathElement last = place.elements().getLast();
        return switch (last.name()) {
            case "site" -> site.entries("device", "device-id").keySet();
            case "device" -> List.of(key(last));
            default ->
                LeafValues.of(new RulePattern(place.child("device").child("device-id")), target).stream()
                        .map(LeafValues.Found::text)
                        .toList();
        };
    }

    private static String key(PathElement entry) {
        return Objects.requireNonNull(entry.keys().get(entry.name() + "-id"));
    }
}
