package com.example.hosts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.List;

/** Makes a record of the name server of each host. */
final class HostsTranslation implements Translation {
    static final ObjectKind RECORD = new ObjectKind(1, "record", true);

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.list("hosts:host", "name");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode host, Wanted wanted) throws UntranslatableException {
        URI server = URI.create(configuration.text("hosts:name-server"));
        String name = host.text("name");
        if (name.contains("_")) {
            throw new UntranslatableException(host.path().child("name"), name, "the name server takes no underscores");
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("address", host.text("address"));
        wanted.add(new WantedObject(new ObjectKey(RECORD, server, name), server, host.path(), body));
    }
}
