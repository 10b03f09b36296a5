package dev.trimtab.feature.ci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.git.TaggedSource;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Done;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.semver4j.Semver;

/**
 * The function {@code source.check}: a chart's source repository has the tag of a version, the tag's version file has the same number, and
 * no tag before it in the history has a higher one. A higher version on another branch is no obstacle.
 *
 * @param access what a target's {@code adapter-access} allows
 */
public record SourceCheck(Function<TargetId, Access> access) implements StepFunction {
    @Override
    public Result poll(Invocation call) throws ProblemException {
        String chart = call.text("chart");
        String version = call.text("version");
        Path path = Path.of(new PathElement("chart", Map.of("name", chart))).child("source");
        JsonNode source = Configurations.value(call.targets().apply(call.text("target")), path, Content.ALL);
        if (source.isNull()) {
            throw problem(404, "there is no chart '" + chart + "' with a source repository");
        }
        if (!Semver.isValid(version)) {
            throw problem(400, "'" + version + "' is no semantic version");
        }
        String prefix = source.path("tag-prefix").asText();
        String file = source.path("version-file").asText();
        String where = "the tag " + prefix + version + " of "
                + source.path("repository").asText();
        TaggedSource tagged =
                read(call, source, prefix + version, file).orElseThrow(() -> problem(404, where + " does not exist"));
        String written = tagged.file()
                .orElseThrow(() -> problem(422, where + " has no file " + file))
                .strip();
        if (!written.equals(version)) {
            // Only a version is quoted: the file's name is the caller's choice.
            throw problem(
                    422, where + " has " + (Semver.isValid(written) ? written : "no version") + " in its file " + file);
        }
        Optional<Semver> higher = tagged.earlierTags().stream()
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> Semver.parse(tag.substring(prefix.length())))
                .filter(earlier -> earlier != null && earlier.isGreaterThan(version))
                .max(Comparator.naturalOrder());
        if (higher.isPresent()) {
            throw problem(422, where + " goes backwards: it comes after the tag " + prefix + higher.get());
        }
        return new Done(
                JsonNodeFactory.instance.objectNode().put("commit", tagged.commit()),
                where + " is commit " + tagged.commit());
    }

    private Optional<TaggedSource> read(Invocation call, JsonNode source, String tag, String file)
            throws ProblemException {
        String repository = source.path("repository").asText();
        try {
            var settings = new GitSettings(
                    repository, tag, "", source.path("credentials").asText());
            return TaggedSource.read(settings, file, access.apply(Configurations.target(call.text("target"))));
        } catch (IllegalArgumentException e) {
            throw problem(400, String.valueOf(e.getMessage()));
        } catch (BackendRefusedException e) {
            throw new ProblemException(Problem.standard("authorization", 403, e.reason()));
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.standard("communication", 503, repository + " cannot be read: " + e.getMessage()));
        }
    }

    private static ProblemException problem(int status, String detail) {
        return new ProblemException(Problem.standard("validation", status, detail));
    }
}
