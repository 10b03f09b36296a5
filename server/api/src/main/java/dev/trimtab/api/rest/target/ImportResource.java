package dev.trimtab.api.rest.target;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.raw;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.targets.ForeignNodeDto;
import dev.trimtab.contract.targets.ImportPreviewDto;
import dev.trimtab.contract.targets.ImportProgressDto;
import dev.trimtab.contract.targets.ImportViolationDto;
import dev.trimtab.contract.targets.ImportWaiverDto;
import dev.trimtab.core.vendor.StandardPlaces;
import dev.trimtab.core.vendor.VendorMisfits;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.service.BackendImports;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Previews the import of a backend's configuration: {@code /api/v1/targets/{target}/import}. */
public record ImportResource(BackendImports backends) {
    /** A comma inside a key does not end a path. */
    private static final Pattern PATH = Pattern.compile("(?:\\[(?:\\\\.|[^\\]\\\\])*+]|[^,])++");

    public ImportPreviewDto preview(Call<?> call) {
        BackendImports.ImportPreview found =
                backends.previewImport(call.principal(), call.target(), backend(call), paths(call));
        return new ImportPreviewDto(
                        Objects.requireNonNull(raw(found.json())),
                        each(
                                found.foreign(),
                                one -> new ForeignNodeDto(one.path().toString(), one.rule(), one.message())))
                .withDeleted(Dtos.nullIfEmpty(each(found.deleted(), Path::toString)))
                .withViolations(Dtos.nullIfEmpty(each(
                        found.notices().brokenAt(call.target()).violations(),
                        one -> new ImportViolationDto(one.path().toString(), one.rule(), one.message()))))
                .withWarnings(Dtos.nullIfEmpty(found.notices().warnings()))
                .withWaivers(Dtos.nullIfEmpty(each(
                        found.wrongRules(),
                        rule -> new ImportWaiverDto(
                                rule, "the device " + call.target() + " breaks it wherever it applies"))))
                .withWatched(Dtos.nullIfEmpty(StandardPlaces.subjects(found.model())))
                .withVendorMisfits(Dtos.nullIfEmpty(Vendors.ownOf(found.model())
                        .map(own -> VendorMisfits.of(own, found.model()))
                        .orElse(List.of())))
                .withRefusal(found.refusal().isEmpty() ? null : found.refusal());
    }

    public ImportProgressDto progress(Call<?> call) {
        return new ImportProgressDto(backends.importProgress(call.principal(), call.target(), backend(call)));
    }

    /** An empty parameter is refused, since it would import everything. */
    static List<Path> paths(Call<?> call) {
        List<Path> paths = PATH.matcher(call.query().text("paths", "/"))
                .results()
                .map(one -> one.group().strip())
                .filter(text -> !text.isEmpty())
                .map(text -> Query.path("paths", text))
                .toList();
        if (paths.isEmpty()) {
            throw new Failure.Malformed(Path.ROOT, "the parameter paths names no path").asException();
        }
        return paths;
    }

    static String backend(Call<?> call) {
        return call.query().text("backend", "");
    }
}
