package dev.trimtab.testing;

/** Generates modules in the shape of IOS XR's and Junos': groupings within groupings, of which the model is made. */
public final class VendorModel {
    private static final int LEAVES = 99;
    private static final int GROUPS = 10;
    private static final int LEVELS = 4;

    private VendorModel() {}

    /**
     * A module with the leaves {@code /hostname} and {@code /configuration/f0/g0/l0}, among others. It has no quotes.
     *
     * @param thousands it has 1,001 nodes for each, and two more
     */
    public static String yang(String name, int thousands) {
        var yang = new StringBuilder("module " + name + " { yang-version 1.1; namespace urn:" + name + "; prefix v;");
        yang.append(" grouping leaves {");
        for (int i = 0; i < LEAVES; i++) {
            yang.append(" leaf l" + i + " { type " + (i % 2 == 0 ? "string" : "uint32") + "; }");
        }
        yang.append(" } grouping feature {");
        for (int i = 0; i < GROUPS; i++) {
            yang.append(" container g" + i + " { uses leaves; }");
        }
        yang.append(" } grouping level0 {");
        for (int i = 0; i < thousands; i++) {
            yang.append(" container f" + i + " { uses feature; }");
        }
        yang.append(" }");
        for (int i = 1; i < LEVELS; i++) {
            yang.append(" grouping level" + i + " { uses level" + (i - 1) + "; }");
        }
        return yang + " leaf hostname { type string; } container configuration { uses level" + (LEVELS - 1) + "; } }";
    }
}
