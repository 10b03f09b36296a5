package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangResources;

/** The model of the tests. */
final class Shop {
    static final LoadedModel MODEL = AdapterModel.load(new ModelDescription(
            new ModelId("shop", "1.0.0"),
            "Shop",
            new YangResources(Shop.class.getClassLoader())
                    .implemented("yang/shop", "shop")
                    .sources()));

    private Shop() {}
}
