package com.example;

import dev.trimtab.aether.api.SiteSliceApi;
import dev.trimtab.aether.api.SiteSliceApi.APIUpdateSiteSliceRequest;
import dev.trimtab.aether.model.ApiChange;
import dev.trimtab.aether.model.ApiTargetChange;
import dev.trimtab.aether.model.SiteSliceMbrPatch;
import dev.trimtab.aether.model.SiteSlicePatch;
import dev.trimtab.typed.ApiException;
import dev.trimtab.typed.Connections;

/** Sets the downlink rate of a slice with the typed client, and prints what the core says. */
public final class SliceRate {
    private SliceRate() {}

    public static void main(String[] arguments) {
        if (arguments.length != 4) {
            System.err.println("arguments: TARGET SITE SLICE BITS_PER_SECOND");
            System.exit(2);
        }
        var request = APIUpdateSiteSliceRequest.newBuilder()
                .target(arguments[0])
                .siteId(arguments[1])
                .sliceId(arguments[2])
                .siteSlicePatch(new SiteSlicePatch().mbr(new SiteSliceMbrPatch().downlink(arguments[3])))
                .prefer("wait=60")
                .build();
        try {
            ApiChange change = new SiteSliceApi(Connections.fromEnvironment()).updateSiteSlice(request);
            System.out.println(change.getChanged() ? "transaction " + change.getTransaction() : "no change");
            for (ApiTargetChange target : change.getTargets()) {
                System.out.println(
                        target.getTarget() + ": " + (target.getStatus() == null ? "no backend" : target.getStatus()));
            }
        } catch (ApiException e) {
            System.err.println(Connections.explain(e));
            System.exit(1);
        }
    }
}
