package dev.trimtab.feature.links;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The devices and their links as one reader sees them. It reads each device once. For one request. */
final class Network {
    private final Directory directory;
    private final Function<TargetId, Optional<VisibleTarget>> reader;
    private final Map<TargetId, Optional<Device>> devices = new HashMap<>();

    Network(Directory directory, Function<TargetId, Optional<VisibleTarget>> reader) {
        this.directory = directory;
        this.reader = reader;
    }

    /** Returns empty for a target that is not there, or is hidden from the reader. */
    Optional<VisibleTarget> target(TargetId target) {
        return reader.apply(target).map(directory::fresh);
    }

    private Optional<Device> device(TargetId target) {
        return devices.computeIfAbsent(
                target,
                _ -> target(target).map(one -> directory.reader(one.model()).of(one)));
    }

    List<Device> devices(List<TargetId> targets) {
        directory.identify(targets);
        return targets.stream().flatMap(target -> device(target).stream()).toList();
    }

    /** Returns the links that some devices report. A link that both of its ends report is there once. */
    List<Link> links(List<Device> some) {
        Map<Set<List<String>>, Link> links = new LinkedHashMap<>();
        for (Device device : some) {
            for (Device.Neighbour heard : device.neighbours()) {
                Link.End far = farEnd(device, heard);
                // A neighbour outlives its cable until its time runs out.
                if (far.device() == null || !far.device().port(far.port()).isDown()) {
                    var link = new Link(new Link.End(device, heard.localPort(), true, null), far);
                    links.putIfAbsent(link.key(), link);
                }
            }
        }
        return List.copyOf(links.values());
    }

    private Link.End farEnd(Device near, Device.Neighbour heard) {
        Device far = identify(near, heard.identity()).orElse(null);
        Optional<String> port = far == null
                ? Optional.empty()
                : Names.port(heard.portId(), far.ports().keySet())
                        .or(() -> portThatHears(far, near, heard.localPort()))
                        .or(() ->
                                Names.port(heard.portDescription(), far.ports().keySet()));
        boolean isNumber = Names.isMac(heard.portId()) || heard.portId().matches("\\d*");
        String announced = isNumber && !heard.portDescription().isEmpty() ? heard.portDescription() : heard.portId();
        return new Link.End(far, port.orElse(announced), port.isPresent(), heard);
    }

    /** A port that announces only a MAC address or an index is known by what it hears itself. */
    private Optional<String> portThatHears(Device far, Device near, String nearPort) {
        List<Device.Neighbour> back = far.neighbours().stream()
                .filter(heard -> is(near, heard.identity()))
                .toList();
        Set<String> ports = near.ports().keySet();
        Function<Device.Neighbour, Optional<String>> named =
                heard -> Names.port(heard.portId(), ports).or(() -> Names.port(heard.portDescription(), ports));
        boolean isOnlyCable = back.size() == 1
                && near.neighbours().stream()
                                .filter(heard -> is(far, heard.identity()))
                                .count()
                        == 1;
        return Names.only(back.stream()
                .filter(heard -> named.apply(heard).map(nearPort::equals).orElse(isOnlyCable))
                .map(Device.Neighbour::localPort));
    }

    /** The chassis ID decides. Of several devices with one name, the one at the same site is the neighbour. */
    private Optional<Device> identify(Device near, Device.Identity heard) {
        String site = directory.site(near.target());
        Map<Boolean, List<TargetId>> candidates = directory.candidates(heard).stream()
                .collect(Collectors.partitioningBy(
                        target -> directory.site(target).equals(site)));
        List<Device> local = fitting(candidates.getOrDefault(true, List.of()), heard);
        return Names.only(local.stream().filter(one -> hasChassis(one, heard)).map(Device::target))
                .flatMap(this::device)
                .or(() -> {
                    List<Device> others = fitting(candidates.getOrDefault(false, List.of()), heard);
                    return Names.only(others.stream()
                                    .filter(one -> hasChassis(one, heard))
                                    .map(Device::target))
                            .or(() -> Names.only(
                                    (local.isEmpty() ? others : local).stream().map(Device::target)))
                            .flatMap(this::device);
                });
    }

    private List<Device> fitting(List<TargetId> targets, Device.Identity heard) {
        return targets.stream()
                .flatMap(target -> device(target).stream())
                .filter(one -> is(one, heard))
                .toList();
    }

    private static boolean hasChassis(Device device, Device.Identity heard) {
        return !heard.chassis().isEmpty()
                && heard.chassis().equals(device.identity().chassis());
    }

    private static boolean is(Device device, Device.Identity heard) {
        return (heard.chassis().isEmpty() || device.identity().chassis().isEmpty())
                ? Names.isSameHost(heard.name(), device.identity().name())
                        || Names.isSameHost(heard.name(), device.target().value())
                : hasChassis(device, heard);
    }
}
