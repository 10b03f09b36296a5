package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import dev.trimtab.document.edit.YamlText;

/** A server's iPXE script and user data for Ubuntu's installer. The model's types keep iPXE's syntax out of the URLs. */
final class Autoinstall {
    /** The boot gate replaces it by a URL with the token. */
    private static final String REPORT = "http://trimtab.invalid/report";

    /** Three seconds apart. */
    private static final int REPORT_TRIES = 40;

    /** Matches no disk until {@link #CHOOSE_DISK} has replaced it. Left to itself, the installer would take the largest. */
    private static final String NO_DISK = "/dev/trimtab-disk";

    /** Gets the named disk as its argument, if there is one. The installer reads its file again afterwards. */
    private static final String CHOOSE_DISK = """
            if [ $# = 0 ]; then
              for disk in /sys/block/*; do
                case ${disk##*/} in sr* | fd*) continue ;; esac
                if [ -e "$disk/device" ] && [ "$(cat "$disk/size")" != 0 ] && [ "$(cat "$disk/hidden")" != 1 ]; then
                  set -- "$@" "/dev/${disk##*/}"
                fi
              done
            fi
            [ $# = 1 ] || { echo "Not installed: the machine has $# disks. Set its install-disk." >&2; exit 1; }
            disk=$(readlink -f "$1") && [ -e "/sys/block/${disk##*/}" ] || { echo "Not installed: $1 is no disk." >&2; exit 1; }
            sed -i "s|/dev/trimtab[-]disk|$disk|" /autoinstall.yaml
            """;

    private Autoinstall() {}

    /** The boot gate sets {@code trimtab-seed}. With UEFI, older kernels need {@code initrd=}. */
    static String script(Site site) {
        ConfigNode settings = site.services().container("autoinstall");
        return "#!ipxe\n# " + Output.NOTICE
                + """
                isset ${trimtab-seed} || exit 1
                imgfree
                kernel %s initrd=initrd ip=dhcp BOOTIF=01-${netX/mac:hexhyp} url=%s \
                cloud-config-url=/dev/null autoinstall ds=nocloud-net;s=${trimtab-seed}
                initrd --name initrd %s
                boot
                """.formatted(settings.key("kernel"), settings.key("image"), settings.key("initrd"));
    }

    static String userData(Site site, Host host) {
        ObjectNode file = Members.object();
        ObjectNode install = file.putObject("autoinstall").put("version", 1);
        var choose = install.putArray("early-commands")
                .addArray()
                .add("sh")
                .add("-ec")
                .add(CHOOSE_DISK)
                .add("choose-disk");
        host.node().optionalText("install-disk").ifPresent(choose::add);
        install.putObject("storage")
                .putObject("layout")
                .put("name", "direct")
                .putObject("match")
                .put("path", NO_DISK);
        Netplan.of(site, host).ifPresent(install::setAll);
        install.putObject("ssh").put("install-server", true).put("allow-pw", false);
        install.set("user-data", firstBoot(site.services().container("autoinstall"), host));
        return "#cloud-config\n# " + Output.NOTICE + YamlText.of(file);
    }

    /** For cloud-init in the installed system. So a report shows that the machine has booted from its disk. */
    private static ObjectNode firstBoot(ConfigNode settings, Host host) {
        ObjectNode data = Members.object()
                .put("preserve_hostname", false)
                .put("hostname", host.name())
                .put("fqdn", host.fullName());
        data.putArray("users")
                .addObject()
                .put("name", settings.key("user"))
                .put("shell", "/bin/bash")
                .put("sudo", "ALL=(ALL) NOPASSWD:ALL")
                .set(
                        "ssh_authorized_keys",
                        Members.array(
                                settings.texts("ssh-key").stream().sorted().toList()));
        data.putObject("phone_home")
                .put("url", REPORT)
                .put("tries", REPORT_TRIES)
                .putArray("post")
                .add("hostname");
        return data;
    }
}
