package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.StepFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Collects the operations of one transaction of a rollout. Not thread-safe. */
final class VersionChange {
    private static final Set<String> OF_ROLLOUTS = Set.of("name", "version", "downgrade-to");

    private final String target;
    private final long revision;
    private final String deployment;
    private final List<Effect.Write> writes = new ArrayList<>();

    VersionChange(String target, long revision, String deployment) {
        this.target = target;
        this.revision = revision;
        this.deployment = deployment;
    }

    /** Gives a cluster a version of its own. */
    void pin(Cluster cluster, String version, boolean downgrade) {
        pin(cluster.name(), version, downgrade);
    }

    void pin(String cluster, String version, boolean downgrade) {
        update(own(cluster), version, downgrade);
    }

    void unpinVersion(String cluster) {
        delete(own(cluster).child("version"));
        delete(own(cluster).child("downgrade-to"));
    }

    /** Lets a cluster follow the deployment's version. Its values stay. */
    void unpin(Cluster cluster) {
        if (cluster.own().properties().stream().allMatch(member -> OF_ROLLOUTS.contains(member.getKey()))) {
            delete(own(cluster.name()));
        } else {
            unpinVersion(cluster.name());
        }
    }

    void setDeployment(String version, boolean downgrade) {
        update(Path.of(Deployment.named("deployment", deployment)), version, downgrade);
    }

    /** Removes the deployment's permission for a downgrade, which only clusters that catch up need. */
    void endDowngrade() {
        delete(Path.of(Deployment.named("deployment", deployment)).child("downgrade-to"));
    }

    Path own(String cluster) {
        return Path.of(Deployment.named("cluster", cluster)).child(Deployment.named("deployment", deployment));
    }

    private void update(Path path, String version, boolean downgrade) {
        ObjectNode value = JsonNodeFactory.instance.objectNode().put("version", version);
        if (downgrade) {
            value.put("downgrade-to", version);
        }
        writes.add(new Effect.Write("update", target, path.toString(), value));
    }

    private void delete(Path path) {
        writes.add(new Effect.Write("delete", target, path.toString(), null));
    }

    Effect.Change effect(String comment) {
        return new Effect.Change(writes, JsonNodeFactory.instance.objectNode().put(target, revision), comment, 0);
    }

    /** The step's result; there is no transaction if nothing was collected. */
    StepFunction.Result commit(String comment, ObjectNode answer, boolean isUndo) {
        return writes.isEmpty()
                ? new StepFunction.Done(answer, "no cluster has to change")
                : new StepFunction.Commit(effect(comment), answer, isUndo, null);
    }
}
