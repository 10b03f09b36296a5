package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** The kinds of objects of cores and user planes, and where they are. */
final class Kinds {
    /** Named by the IMSI; see {@link KeyWriter}. */
    static final ObjectKind SIM_KEYS = new ObjectKind(0, "SIM keys", true);

    static final ObjectKind DEVICE_GROUP = new ObjectKind(1, "device group", true);
    static final ObjectKind NETWORK_SLICE = new ObjectKind(2, "network slice", true);

    /** A user plane can only be told. */
    static final ObjectKind USER_PLANE_SLICE = new ObjectKind(3, "user plane slice", false);

    /** Who may be registered at an AMF; see {@link Registrations}. */
    static final ObjectKind REGISTRATIONS = new ObjectKind(4, "registrations", false);

    static final List<ObjectKind> ALL = List.of(SIM_KEYS, DEVICE_GROUP, NETWORK_SLICE, USER_PLANE_SLICE, REGISTRATIONS);

    private static final Map<ObjectKind, String> PATHS = Map.of(
            DEVICE_GROUP, "/v1/device-group",
            NETWORK_SLICE, "/v1/network-slice",
            USER_PLANE_SLICE, "/v1/config/network-slices",
            REGISTRATIONS, "/namf-oam/v1/purge-ue-context");

    private Kinds() {}

    /** Where all objects of a kind are. */
    static URI uri(URI endpoint, ObjectKind kind) {
        return URI.create(endpoint + PATHS.get(kind));
    }

    /** Where an object is; of a user plane, where it is posted to. */
    static URI uri(ObjectKey key) {
        URI all = uri(key.endpoint(), key.kind());
        return key.kind().isReadable() ? URI.create(all + "/" + key.name()) : all;
    }
}
