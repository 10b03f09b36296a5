package dev.trimtab.app;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.controller.Controller;
import dev.trimtab.core.controller.Periodic;
import dev.trimtab.core.credentials.CredentialReport;
import dev.trimtab.core.credentials.CredentialValidation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Checks the credentials that are written to the store, and tells their state.
 *
 * @param folders has the folders of credentials
 */
record CredentialsFeature(Platform platform, Path folders) implements Feature {
    /** Nothing announces a new folder. */
    private static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(new CredentialValidation(folders, platform.authorizer()));
    }

    @Override
    public List<Controller> controllers() {
        var report = new CredentialReport(folders, platform.targets(), platform.clock());
        return List.of(Periodic.onLeader("credentials", POLL, report::update).startingNow());
    }
}
