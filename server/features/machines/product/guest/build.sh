#!/bin/sh
# Builds the guests of NetworkBootTest in the folder that the playbook has filled: build.sh FOLDER_OF_QEMU
set -eu
qemu=$1
pack() { (cd guest && find . | bin/busybox cpio -o -H newc) > "$1"; }

mkdir -p guest/bin guest/dev guest/proc guest/sys guest/run guest/modules guest/etc guest/srv guest/var/lib/misc
cp "$qemu/bin/busybox" guest/bin
ln -s busybox guest/bin/sh
cp "$(dirname "$0")/init.sh" guest/init
find "$qemu/lib/modules" \( -name 'virtio*.ko' -o -name '*failover.ko' \) -exec cp {} guest/modules \;
cp "$qemu"/boot/vmlinuz-* srv/boot/vmlinuz
pack srv/boot/initrd

# The EFI partition of an installed system.
mkdir -p esp/EFI/ubuntu
echo 'echo Booting from Hard Disk' > installed.cfg
grub-mkstandalone -O x86_64-efi -o esp/EFI/ubuntu/grubx64.efi --locales= --fonts= --themes= boot/grub/grub.cfg=installed.cfg

cp "$(command -v dnsmasq)" guest/bin
ldd guest/bin/dnsmasq | grep -o '/[^ ]*' | xargs cp --parents -t guest
cp etc/dnsmasq.conf guest/etc
echo 'nobody:x:65534:65534::/:' > guest/etc/passwd
cp -R srv/tftp guest/srv
pack management.cpio
