package dev.trimtab.core.target.catalog;

import dev.trimtab.engine.yang.LoadChecks;

/**
 * Bounds of what is added under {@code /system/models}.
 *
 * @param modelsMax most models; default 100
 * @param charactersMax most characters of YANG in one model; default 32 Mi
 * @param sourcesMax most modules and submodules in one model; default 10,000
 * @param nodesMax most schema nodes in one model; default 2,000,000, or what the heap can load if that is less
 */
public record ModelBounds(int modelsMax, int charactersMax, int sourcesMax, int nodesMax) {
    public static final ModelBounds DEFAULT = new ModelBounds(100, 32 << 20, 10_000, nodesOfHeap());

    /** A node takes some 750 bytes, and twice that while its model is being loaded. */
    private static int nodesOfHeap() {
        return (int) Math.min(LoadChecks.NODES_DEFAULT, Runtime.getRuntime().maxMemory() / 1500);
    }

    public ModelBounds {
        if (modelsMax < 0 || charactersMax < 1 || sourcesMax < 1 || nodesMax < 1) {
            throw new IllegalArgumentException("a bound of the models is below its least value");
        }
    }
}
