package dev.trimtab.app.keys;

import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.store.keys.DataKeys;
import dev.trimtab.store.keys.NodeKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The key files of all nodes. */
public record KeyFileAlarms(DataKeys data) implements AlarmSource {
    private static final AlarmType BROKEN =
            new AlarmType("key-file-broken", "Put the right key file back before the node stops.");
    private static final AlarmType UNUSED = new AlarmType("key-file-unused", "Give every node the newest key file.");
    private static final String PAGE = "/nodes";
    /** Nodes get a new file one after the other. */
    private static final Duration HANDING_OUT = Duration.ofMinutes(5);

    @Override
    public String name() {
        return "key files";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(BROKEN, UNUSED);
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void check(Findings findings) {
        Map<String, Optional<NodeKeys>> members = data.members();
        members.forEach((node, keys) -> keys.map(NodeKeys::file)
                .ifPresentOrElse(
                        file -> check(node, file, findings),
                        () -> findings.keep(id -> id.qualifier().equals(node))));
        data.whyNoSwitch(members)
                .ifPresent(why -> findings.raise(
                        new Finding(UNUSED.at(Resource.SERVER, "cluster"), Severity.MAJOR, "In the cluster, " + why)
                                .mendedAt(PAGE)
                                .after(HANDING_OUT)));
    }

    private static void check(String node, NodeKeys.KeyFile file, Findings findings) {
        if (!file.problem().isEmpty()) {
            findings.raise(new Finding(
                            (file.opens() ? UNUSED : BROKEN).at(Resource.SERVER, node),
                            file.opens() ? Severity.MAJOR : Severity.CRITICAL,
                            "On " + node + ", " + file.problem())
                    .mendedAt(PAGE));
        }
    }
}
