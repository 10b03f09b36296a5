package dev.trimtab.model;

/**
 * One call of a YANG action or RPC. The caller has the right to it, and the input is valid.
 *
 * @param action one of {@link ModelPlugin#actionPaths}
 * @param node that the action is on, with keys; the root for an RPC
 * @param input the members of the input with their defaults: a JSON object with plain names
 * @param config the node's configuration as far as the caller may see it, likewise
 * @param caller the name of the user or workflow
 */
public record ActionRequest(TargetId target, Path action, Path node, String input, String config, String caller) {
    /** Without the input and the configuration, which may have secrets. */
    @Override
    public String toString() {
        return action + " at " + target + ":" + node;
    }
}
