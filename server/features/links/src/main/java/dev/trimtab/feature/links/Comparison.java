package dev.trimtab.feature.links;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.feature.links.Outcome.Kind;
import dev.trimtab.feature.links.Outcome.Place;
import dev.trimtab.feature.links.Outcome.Verdict;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares some devices with their plan. What was not heard is missing only if both ends listen. See ADR 164. Used once. */
final class Comparison {
    private final Plan plan;
    private final List<Device> devices;
    private final List<Link> links;
    private final Map<Plan.Unit, Device> paired = new HashMap<>();
    private final Set<TargetId> inPlan = new HashSet<>();

    /** Has each link from both of its ends, by the id of the device at {@code a}, and by its names if it is not in the plan. */
    private final ListMultimap<String, Link> from = ArrayListMultimap.create();

    private Comparison(Plan plan, List<Device> devices, List<Link> links) {
        this.plan = plan;
        this.devices = devices;
        this.links = links;
        pair();
        links.stream().flatMap(link -> Stream.of(link, link.reversed())).forEach(link -> {
            Device device = link.a().device();
            if (device != null && inPlan.contains(device.target())) {
                from.put("=" + device.target(), link);
            } else {
                names(link.a()).map(Names::host).distinct().forEach(name -> from.put("?" + name, link));
            }
        });
    }

    static List<Outcome> of(Plan plan, List<Device> devices, Network network) {
        var comparison = new Comparison(plan, devices, network.links(devices));
        return Stream.concat(comparison.cables().stream(), comparison.serials()).toList();
    }

    /** A device is a unit by its target's name, or else by the name that it announces. Neither may be ambiguous. */
    private void pair() {
        ListMultimap<String, Plan.Unit> units = ArrayListMultimap.create();
        plan.units()
                .forEach(unit ->
                        Stream.of(unit.name(), unit.otherName()).forEach(name -> units.put(Names.host(name), unit)));
        for (Function<Device, String> naming : List.<Function<Device, String>>of(
                device -> device.target().value(), device -> device.identity().name())) {
            ListMultimap<Plan.Unit, Device> claims = ArrayListMultimap.create();
            for (Device device : devices) {
                String name = naming.apply(device);
                Names.only(units.get(Names.host(name)).stream().filter(unit -> unit.isCalled(name)))
                        .filter(unit -> !paired.containsKey(unit) && !inPlan.contains(device.target()))
                        .ifPresent(unit -> claims.put(unit, device));
            }
            claims.keySet().stream()
                    .filter(unit -> claims.get(unit).size() == 1)
                    .forEach(unit -> {
                        paired.put(unit, claims.get(unit).getFirst());
                        inPlan.add(claims.get(unit).getFirst().target());
                    });
        }
    }

    private static Stream<String> names(Link.End end) {
        return Stream.of(end.name(), end.identity().name());
    }

    private Place place(Plan.End end) {
        Device device = paired.get(end.unit());
        return device == null
                ? new Place(end.unit().name(), null, end.port())
                : new Place(
                        device.target().value(),
                        device,
                        Names.port(end.port(), device.ports().keySet()).orElse(end.port()));
    }

    private boolean isDevice(Link.End seen, Plan.Unit unit) {
        Device device = paired.get(unit);
        return device != null
                ? seen.id().equals(device.target().value())
                : names(seen).anyMatch(unit::isCalled);
    }

    private boolean is(Link.End seen, Plan.End end) {
        if (!isDevice(seen, end.unit())) {
            return false;
        }
        Device.Neighbour heard = seen.heard();
        if (seen.isPortKnown() && paired.containsKey(end.unit())) {
            return seen.port().equals(place(end).port());
        }
        return Names.isSamePort(seen.port(), end.port())
                || (heard != null && !seen.isPortKnown() && Names.isSamePort(heard.portId(), end.port()));
    }

    /** Returns the links at an end, each with that end as its {@code a}. */
    private List<Link> at(Plan.End end) {
        Device device = paired.get(end.unit());
        Stream<String> keys = device != null
                ? Stream.of("=" + device.target())
                : Stream.of(end.unit().name(), end.unit().otherName())
                        .map(name -> "?" + Names.host(name))
                        .distinct();
        return keys.flatMap(key -> from.get(key).stream())
                .filter(link -> is(link.a(), end))
                .toList();
    }

    private List<Outcome> cables() {
        Map<Plan.Cable, Outcome> outcomes = new LinkedHashMap<>();
        plan.cables().stream()
                .filter(cable -> cable.ends().anyMatch(end -> paired.containsKey(end.unit())))
                .forEach(cable -> outcomes.put(cable, compare(cable)));
        List<Plan.Cable> misplaced = outcomes.entrySet().stream()
                .filter(one -> one.getValue().verdict() == Verdict.MISPLACED)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ArrayList::new));
        while (!misplaced.isEmpty()) {
            Plan.Cable one = misplaced.removeFirst();
            List<Link> atA = at(one.a());
            for (Plan.Cable other : misplaced) {
                Optional<Outcome> swap = swap(one, atA, other).or(() -> swap(one, atA, other.reversed()));
                if (swap.isPresent()) {
                    outcomes.put(one, swap.get());
                    outcomes.remove(other);
                    misplaced.remove(other);
                    break;
                }
            }
        }
        List<Outcome> all = new ArrayList<>(outcomes.values());
        Set<Set<List<String>>> explained = all.stream()
                .flatMap(outcome -> outcome.links().stream())
                .map(Link::key)
                .collect(Collectors.toSet());
        links.stream()
                .filter(link -> !explained.contains(link.key()))
                .map(this::unplanned)
                .forEach(all::add);
        return all;
    }

    private Outcome compare(Plan.Cable cable) {
        Place a = place(cable.a());
        Place b = place(cable.b());
        List<Link> atA = at(cable.a());
        List<Link> atB = at(cable.b());
        List<Link> seen = Stream.concat(atA.stream(), atB.stream()).toList();
        Function<Verdict, Function<String, Outcome>> as =
                verdict -> text -> new Outcome(Kind.CABLE, verdict, text, cable.awaitsBuilding(), List.of(a, b), seen);
        String should = a + " should lead to " + b;
        Function<String, Outcome> unknown = why -> as.apply(Verdict.UNKNOWN).apply(should + ", and " + why + ".");
        List<Link> elsewhere = Stream.concat(
                        atA.stream().filter(link -> !is(link.b(), cable.b()) && isSurelyNot(link.b(), cable.b())),
                        atB.stream().filter(link -> !is(link.b(), cable.a()) && isSurelyNot(link.b(), cable.a())))
                .toList();
        if (atA.stream().anyMatch(link -> is(link.b(), cable.b()))) {
            // The planned neighbour may be left over from before a device fell silent, or a cable was moved.
            return Stream.concat(
                            Stream.of(a, b).filter(Comparison::hasLldp).flatMap(end -> deafness(end).stream()),
                            elsewhere.stream()
                                    .filter(link -> link.b().isPortKnown())
                                    .map(link -> link.a().text() + " also hears "
                                            + link.b().text()))
                    .findFirst()
                    .map(unknown)
                    .orElseGet(() -> as.apply(Verdict.AS_PLANNED).apply(a + " leads to " + b + "."));
        }
        if (!elsewhere.isEmpty()) {
            Link.End far = elsewhere.getFirst().b();
            boolean isNamesake = far.device() == null
                    && cable.ends()
                            .anyMatch(end ->
                                    !isDevice(far, end.unit()) && end.unit().isCalled(far.name()));
            return as.apply(Verdict.MISPLACED)
                    .apply(should + ", but " + elsewhere.getFirst().a().text() + " leads to " + far.text()
                            + (isNamesake
                                    ? ", which has another chassis ID ("
                                            + far.identity().chassis() + ")."
                                    : "."));
        }
        Optional<String> doubt = seen.isEmpty()
                ? deafness(a).or(() -> deafness(b))
                : Optional.of("the neighbour does not announce enough to tell");
        String lack = Stream.of(a, b)
                .filter(Place::isDown)
                .findFirst()
                .map(end -> end + " is down")
                .orElse("neither port has a neighbour");
        return doubt.map(unknown).orElseGet(() -> as.apply(Verdict.MISSING).apply(should + ", but " + lack + "."));
    }

    /** A neighbour without a name, or with only a number for its port, may be the planned one. */
    private boolean isSurelyNot(Link.End seen, Plan.End end) {
        if (!isDevice(seen, end.unit())) {
            return seen.device() != null || !seen.identity().name().isEmpty();
        }
        Device.Neighbour heard = seen.heard();
        return seen.isPortKnown()
                || heard == null
                || !(Names.isMac(heard.portId()) || heard.portId().matches("\\d*"));
    }

    private static boolean hasLldp(Place place) {
        Device device = place.device();
        return device != null && !device.gap().equals(Device.NO_LLDP);
    }

    /** Says why a port would not report its neighbour; empty if it would. */
    private static Optional<String> deafness(Place place) {
        Device device = place.device();
        if (device == null) {
            return Optional.of(place.name() + " is not among the compared targets");
        }
        return device.port(place.port()).listens()
                ? Optional.empty()
                : Optional.of(
                        device.gap().isEmpty()
                                ? place + " is not known to run LLDP"
                                : "the neighbours of " + place.name() + " are not known: " + device.gap());
    }

    /** Finds that each of two cables has the other's {@code b}. */
    private Optional<Outcome> swap(Plan.Cable one, List<Link> atA, Plan.Cable other) {
        if (atA.stream().noneMatch(link -> is(link.b(), other.b()))
                || at(other.a()).stream().noneMatch(link -> is(link.b(), one.b()))) {
            return Optional.empty();
        }
        // Either pair of plugs mends it. Two at one device are within reach of one hand.
        boolean isAtA = one.a().unit().equals(other.a().unit());
        Plan.Cable first = isAtA ? one : one.reversed();
        Plan.Cable second = isAtA ? other : other.reversed();
        List<Plan.End> ends = List.of(first.a(), first.b(), second.a(), second.b());
        List<Place> places = ends.stream().map(this::place).toList();
        return Optional.of(new Outcome(
                Kind.CABLE,
                Verdict.MISPLACED,
                "Two cables are swapped. Exchange the plugs in %1$s and %3$s, so that %1$s leads to %2$s, and %3$s to %4$s."
                        .formatted(places.get(0), places.get(1), places.get(2), places.get(3)),
                one.awaitsBuilding() && other.awaitsBuilding(),
                places,
                ends.stream().flatMap(end -> at(end).stream()).toList()));
    }

    private Outcome unplanned(Link link) {
        boolean isPlanned = plan.units().stream()
                .anyMatch(unit -> unit.isPlanned() && link.ends().anyMatch(end -> isDevice(end, unit)));
        return new Outcome(
                Kind.CABLE,
                Verdict.UNPLANNED,
                link.a().text() + " leads to " + link.b().text() + ", and the plan has no such cable.",
                isPlanned,
                link.ends()
                        .map(end -> new Place(end.name(), end.device(), end.port()))
                        .toList(),
                List.of(link));
    }

    private Stream<Outcome> serials() {
        return Stream.concat(
                plan.units().stream()
                        .filter(unit -> !unit.serial().isEmpty())
                        .flatMap(unit -> Stream.ofNullable(paired.get(unit)).map(device -> serial(unit, device))),
                devices.stream()
                        .filter(device -> !inPlan.contains(device.target()))
                        .map(device ->
                                device.gap().isEmpty() || !device.serials().isEmpty()
                                        ? serial(
                                                device,
                                                Verdict.UNPLANNED,
                                                "is not in the plan, or its name there is ambiguous",
                                                false)
                                        : serial(
                                                device,
                                                Verdict.UNKNOWN,
                                                "was not found in the plan, and " + device.gap(),
                                                false)));
    }

    private Outcome serial(Plan.Unit unit, Device device) {
        Predicate<Plan.Unit> fits =
                some -> device.serials().stream().anyMatch(some.serial().strip()::equalsIgnoreCase);
        if (fits.test(unit)) {
            return serial(device, Verdict.AS_PLANNED, "has the serial number " + unit.serial(), unit.isPlanned());
        }
        String should = "should have the serial number " + unit.serial();
        if (device.serials().isEmpty()) {
            return serial(device, Verdict.UNKNOWN, should + ", and its own is not known", unit.isPlanned());
        }
        String has = should + ", but has " + String.join(" and ", device.serials());
        return plan.units().stream()
                .filter(fits)
                .findFirst()
                .map(other -> serial(
                        device, Verdict.MISPLACED, has + ", which is planned for " + other.name(), unit.isPlanned()))
                .orElseGet(() -> serial(device, Verdict.MISSING, has, unit.isPlanned()));
    }

    private static Outcome serial(Device device, Verdict verdict, String text, boolean isPlanned) {
        var place = new Place(device.target().value(), device, "");
        return new Outcome(Kind.SERIAL, verdict, place + " " + text + ".", isPlanned, List.of(place), List.of());
    }
}
