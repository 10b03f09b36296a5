package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.changes.view.DeviceTexts;
import dev.trimtab.changes.view.DoubtedVersions;
import dev.trimtab.contract.targets.AcceptedVersionDto;
import dev.trimtab.contract.targets.DeviceTextDto;
import dev.trimtab.core.log.archive.DeviceText;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A device's own text, and the acceptance of a doubted version: below {@code /api/v1/targets/{target}}. */
public record ArchiveResource(DeviceTexts texts, DoubtedVersions doubted) {
    public DeviceTextDto text(Call<?> call) {
        Instant from = call.query().optionalTime("from");
        DeviceText text = at(call, call.query().optionalTime("at"));
        var answer = new DeviceTextDto(text.time(), text.source());
        if (from == null) {
            return answer.withText(text.text());
        }
        DeviceText earlier = at(call, from);
        return answer.withFrom(earlier.time()).withDifference(DeviceTexts.difference(earlier, text));
    }

    private DeviceText at(Call<?> call, @Nullable Instant time) {
        return call.query().truth("removed", false)
                ? texts.ofRemoved(call.principal(), call.target(), time)
                : texts.at(call.principal(), call.target(), time);
    }

    public AcceptedVersionDto accept(Call<?> call) {
        Instant time = doubted.accept(call.principal(), call.target());
        RequestAudit.note(call.ctx(), "the version of " + time);
        return new AcceptedVersionDto(time);
    }
}
