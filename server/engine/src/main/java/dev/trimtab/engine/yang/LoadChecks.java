package dev.trimtab.engine.yang;

/**
 * The checks that depend on whether a model is new. One that a server has accepted must load in every later release, with any settings.
 *
 * @param nodesMax most schema nodes of the implemented modules, with groupings expanded where they are used
 * @param isStrict whether a mistake that earlier releases accepted refuses the model; otherwise it is a warning
 */
public record LoadChecks(long nodesMax, boolean isStrict) {
    public static final int NODES_DEFAULT = 2_000_000;

    /** For a new model, with the default limit. */
    public static final LoadChecks NEW = new LoadChecks(NODES_DEFAULT, true);

    /** For a model that was accepted before. */
    public static final LoadChecks ACCEPTED = new LoadChecks(Integer.MAX_VALUE, false);
}
