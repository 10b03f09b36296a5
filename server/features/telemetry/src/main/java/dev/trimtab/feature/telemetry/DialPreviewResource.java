package dev.trimtab.feature.telemetry;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.data.TriedSettings;
import dev.trimtab.contract.telemetry.DialPreviewDto;
import dev.trimtab.contract.telemetry.PreviewedSeriesDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.List;

/** Shows an administrator what a dial's query gives, before the dial is committed: {@code POST /api/v1/dials/{name}/preview}. */
record DialPreviewResource(Kernel kernel, ChangeSets changeSets, Dials dials) {

    DialPreviewDto post(Call<?> call) {
        TriedSettings.requireAdministrator(kernel.authorizer(), call.principal(), "try out queries");
        var tried = TriedSettings.of(kernel.transactions(), changeSets, call);
        Dials.Sample sample = dials.preview(tried.system(), call.param("name"), !tried.needsOthers());
        List<PreviewedSeriesDto> series =
                each(sample.values().entrySet(), one -> new PreviewedSeriesDto(one.getKey(), one.getValue()));
        return new DialPreviewDto(sample.query(), sample.series(), nullIfEmpty(sample.problem()), series);
    }
}
