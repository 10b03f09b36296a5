package dev.trimtab.feature.gitops.authority;

import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.model.TargetId;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The authority of each target, by the committed settings. Thread-safe. */
public final class Authorities {
    private final Targets targets;
    private final SystemSection<Repositories> settings;
    private final Ownership ownership;

    public Authorities(Targets targets, Models models, Ownership ownership) {
        this.targets = targets;
        this.settings = SystemSection.of(models.system().model(), "git", Repositories.class);
        this.ownership = ownership;
    }

    public Repositories repositories() {
        return repositories(targets.find(TargetId.SYSTEM)
                .flatMap(view -> view.snapshot().read(YangInstanceIdentifier.of()))
                .orElse(null));
    }

    /** Those in any configuration of {@code system}. */
    public Repositories repositories(@Nullable NormalizedNode system) {
        return settings.in(system);
    }

    public Overrides overrides() {
        return ownership.overrides();
    }

    public Ownership ownership() {
        return ownership;
    }

    /** What people have set in a configuration, as files. */
    public LiveFiles files(VisibleTarget target) {
        return new LiveFiles(target, ownership.claims(target.view().snapshot()));
    }

    /** The same with nothing hidden. */
    public LiveFiles files(TargetSnapshot snapshot) {
        return files(new VisibleTarget(TargetView.of(snapshot), Visibility.ALL));
    }

    public AllocatedLeaves allocated(TargetId target) {
        return new AllocatedLeaves(ownership.allocated(target));
    }

    public Authority of(TargetId target) {
        return new Authority(target, repositories(), overrides().active());
    }
}
