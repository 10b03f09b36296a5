package dev.trimtab.api.platform;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.model.TargetId;
import java.util.List;

/** What the services and other features ask of all features together. Complete before the first request. */
public interface FeaturePorts {
    List<OwnerSource> owners();

    List<AlarmSource> alarms();

    UnfinishedWork unfinishedWork();

    void beforeRead(TargetId target);
}
