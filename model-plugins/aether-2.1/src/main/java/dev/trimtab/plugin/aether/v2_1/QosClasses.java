package dev.trimtab.plugin.aether.v2_1;

/** What the standard says of a 5QI. Source: 3GPP TS 23.501, table 5.7.4-1. */
public final class QosClasses {
    private QosClasses() {}

    /** Whether its flows need a guaranteed bit rate, as the delay-critical classes from 82 on do too. */
    public static boolean isGuaranteed(int qci) {
        return qci <= 4 || (qci >= 65 && qci <= 67) || (qci >= 71 && qci <= 76) || (qci >= 82 && qci <= 90);
    }
}
