package dev.trimtab.feature.ci;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Signature;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;
import java.util.function.Function;

/**
 * Gates of workflows that ask other systems: a build in Jenkins, a chart in its repository, an endpoint.
 *
 * @param access what the adapter of a target may reach
 */
public record CiFeature(Workflows workflows, Function<TargetId, Access> access) implements Feature {
    @Override
    public String name() {
        return "ci";
    }

    @Override
    public void workflows(Library library) {
        library.add(
                "jenkins.build",
                new Signature(
                        List.of("url", "job", "within"),
                        List.of("credentials", "parameters", "optional-parameters", "run")),
                new JenkinsBuild(workflows.requests()));
        library.add("source.check", Signature.of("target", "chart", "version"), new SourceCheck(access));
        library.add("trimtab.probe", Signature.of("target", "url", "within"), new EndpointProbe(access));
    }
}
