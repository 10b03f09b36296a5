package dev.trimtab.app.doctor;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.platform.Advice;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of the server that the checklist and the bundle read.
 *
 * @param targetStatus gives a target's entry in the state of {@code /system/targets}
 * @param metrics gives the metrics in the text format of Prometheus
 */
public record ServerParts(
        ServerConfig config,
        Kernel kernel,
        People people,
        Supervisor supervisor,
        Supplier<ClusterStatus> cluster,
        Collection<String> adapters,
        Function<TargetId, DataNode> targetStatus,
        Supplier<byte[]> metrics,
        Supplier<List<Advice>> advice,
        Alarms alarms) {

    /** These sources of alarms are not those of the alarm list, so a check changes no state of that list. */
    public record Alarms(AlarmSource keyFiles, Supplier<AlarmSource> server, Supplier<AlarmSource> nodes) {}
}
