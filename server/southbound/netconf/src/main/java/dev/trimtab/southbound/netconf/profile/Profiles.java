package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.Profile;
import java.util.List;

/** Chooses a device's profile. */
public final class Profiles {
    private static final List<Profile> ALL = List.of(
            new Junos(false),
            new IosXe(),
            new IosXr(),
            new NxOs(),
            new SrOs(),
            new Huawei(),
            new Netopeer2(),
            new Netconfd(),
            Profile.GENERIC);

    private Profiles() {}

    /** The one that the setting {@code profile} names, or else the one that the hello's capabilities show. */
    public static Profile choose(String setting, List<String> capabilities) {
        return ALL.stream()
                .filter(profile -> profile.name().equals(setting))
                .findFirst()
                .or(() -> ALL.stream()
                        .filter(profile -> capabilities.stream().anyMatch(profile::isShownBy))
                        .findFirst())
                .orElse(Profile.GENERIC);
    }
}
