package dev.trimtab.feature.gitops.authority;

import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.model.TargetId;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The authority of each target, by the committed settings. Thread-safe. */
public final class Authorities {
    private final Targets targets;
    private final Repositories.Reader reader;
    private final Overrides overrides;

    public Authorities(Targets targets, Models models, Overrides overrides) {
        this.targets = targets;
        this.reader = new Repositories.Reader(models.system().model());
        this.overrides = overrides;
    }

    public Repositories repositories() {
        return repositories(targets.find(TargetId.SYSTEM)
                .flatMap(view -> view.snapshot().read(YangInstanceIdentifier.of()))
                .orElse(null));
    }

    /** Those in any configuration of {@code system}. */
    public Repositories repositories(@Nullable NormalizedNode system) {
        return reader.of(system);
    }

    public Overrides overrides() {
        return overrides;
    }

    public Authority of(TargetId target) {
        return new Authority(target, repositories(), overrides.active());
    }
}
