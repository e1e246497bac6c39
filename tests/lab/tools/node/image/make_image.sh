#!/usr/bin/env bash
# Makes a disk image of Talos from public packages: Debian's userland and kernel, and Talos' own programs as Go builds them.
# usage: make_image.sh TOOLS VERSION OUT     TOOLS has machined, init, containerd and its shim; VERSION is Talos' release, 1.13.0
# Into OUT go metal-amd64.raw.zst, as Talos' makers publish it; kernel; and kubelet_tools.tar, which the kubelet's image needs.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
tools=$(realpath "$1") version=$2 out=$3
mkdir -p "$out"
out=$(realpath "$out")
work=$(mktemp -d -p "$out")
trap 'rm -rf "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin

# --- Debian ---
# shellcheck disable=SC2016  # apt-get expands it
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | head -n 1)
packages=(udev kmod xfsprogs dosfstools e2fsprogs iptables nftables lvm2 cryptsetup-bin libseccomp2 util-linux mount procps
  busybox-static runc containernetworking-plugins)
mmdebstrap --quiet --variant=extract --include="$(IFS=,; echo "${packages[*]}")" bookworm root "deb $mirror bookworm main"

# Talos wants a kernel of 6.15 or newer, which Debian has among its backports.
mkdir -p apt/lists/partial apt/archives/partial
touch apt/status
echo "deb $mirror trixie-backports main" >apt/sources
backports=(-qq -o "Dir::Etc::SourceList=$work/apt/sources" -o Dir::Etc::SourceParts=/dev/null -o "Dir::State::Lists=$work/apt/lists"
  -o "Dir::State::Status=$work/apt/status" -o "Dir::Cache=$work/apt" -o APT::Sandbox::User=root)
apt-get "${backports[@]}" update
kernel=$(apt-cache "${backports[@]}" search --names-only '^linux-image-(6\.1[89]|[7-9]\.[0-9]+)\..*-cloud-amd64$' | cut -d' ' -f1 | sort -V | head -n 1)
apt-get "${backports[@]}" download "$kernel"
dpkg -x "$kernel"_*.deb kernel
release=$(ls kernel/usr/lib/modules)
ln -s usr/lib kernel/lib
depmod -b kernel "$release"
# Lists the files of the wanted kernel modules, each after the modules that it needs.
xargs -n 1 modprobe -d kernel -S "$release" --show-depends <"$here/modules.txt" 2>/dev/null |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' >modules

# --- the programs that the kubelet calls, and their libraries, for its image ---
mkdir -p kubelet/{etc,run,usr/bin,var}
printf 'root:x:0:0::/:/bin/false\nnobody:x:65534:65534::/:/bin/false\n' >kubelet/etc/passwd
ln -s usr/bin kubelet/bin
ln -s bin kubelet/usr/sbin
ln -s /run kubelet/var/run
for program in mount umount nsenter findmnt blkid lsblk; do
  file=$(find root/bin root/sbin root/usr/bin root/usr/sbin -name "$program" | head -n 1)
  cp "$file" kubelet/usr/bin/
done
cp root/bin/busybox kubelet/usr/bin/sh
cp -r --parents root/lib64 root/lib/x86_64-linux-gnu/{ld-*,lib{c,pthread,resolv,mount,blkid,selinux,pcre2-8,smartcols,tinfo,udev}.so*} kubelet/ 2>/dev/null || true
cp -r --parents root/usr/lib/x86_64-linux-gnu/lib{mount,blkid,selinux,pcre2-8,smartcols,udev}.so* kubelet/ 2>/dev/null || true
cp -r kubelet/root/. kubelet/ && rm -r kubelet/root
tar --owner=0 --group=0 -C kubelet -cf kubelet_tools.tar .

# --- Talos' root file system: what its Dockerfile lists (stage rootfs-base) ---
cd root
for folder in bin sbin lib lib64; do
  [[ -d $folder && ! -L $folder ]] || continue
  mkdir -p "usr/$folder"
  cp -a "$folder/." "usr/$folder/"
  rm -rf "$folder"
  ln -s "usr/$folder" "$folder"
done
rm -rf usr/share/{doc,man,info,locale,i18n,bash-completion,perl,perl5,common-licenses,lintian,zoneinfo} usr/lib/x86_64-linux-gnu/{perl*,gconv} \
  usr/lib/{python*,apt,modules,udev/hwdb.d} usr/bin/{perl*,apt*,dpkg*} usr/sbin/{init,poweroff,shutdown,reboot,halt} \
  var boot opt home srv media root etc/{resolv.conf,hosts,hostname,machine-id,localtime,os-release,ssl,nvme,cri,iscsi}
mkdir -p var boot/EFI etc/{iscsi,nvme,cri/conf.d/hosts,containerd,lvm,ssl/certs,kubernetes/manifests,cni/net.d} \
  etc/selinux/targeted/contexts/files usr/{etc,lib/firmware,local/share,share/spdx,share/zoneinfo/Etc,lib/systemd/network,libexec/kubernetes} \
  usr/local/lib/kubelet/credentialproviders opt/{containerd/{bin,lib},cni/bin} .extra {dev,mnt,proc,run,sys,system,tmp}
talos=$(cd "$here/.." && go list -m -f '{{.Dir}}' github.com/siderolabs/talos)
install -m 644 "$talos/hack/containerd.toml" etc/containerd/config.toml
install -m 644 "$talos/hack/cri-containerd.toml" etc/cri/containerd.toml
install -m 644 "$talos/hack/cri-plugin.part" etc/cri/conf.d/00-base.part
install -m 644 "$talos/hack/udevd/99-default.link" usr/lib/systemd/network/
install -m 644 "$talos/hack/udevd/40-vm-hotadd.rules" usr/lib/udev/rules.d/
install -m 644 "$talos/hack/nfsmount.conf" etc/nfsmount.conf
install -m 644 "$talos/hack/lvm.conf" etc/lvm/lvm.conf
install -m 644 "$talos/hack/zoneinfo/Etc/UTC" usr/share/zoneinfo/Etc/UTC
ln -s /usr/share/zoneinfo/Etc/UTC etc/localtime
touch etc/{extensions.yaml,resolv.conf,hosts,hostname,machine-id,iscsi/initiatorname.iscsi,nvme/hostid,nvme/hostnqn,ssl/certs/ca-certificates.crt} \
  etc/cri/conf.d/{cri.toml,01-registries.part,20-customization.part,base-spec.json} etc/selinux/targeted/contexts/files/file_contexts
ln -s ca-certificates.crt etc/ssl/certs/ca-certificates
printf 'NAME="Talos"\nID=talos\nVERSION_ID=v%s\nPRETTY_NAME="Talos (v%s)"\n' "$version" "$version" >etc/os-release
# Debian's mkfs.xfs is older than the profile that Talos names, and does not know one of its lines.
grep -v nrext64 usr/share/xfsprogs/mkfs/lts_6.1.conf >usr/share/xfsprogs/mkfs/lts_6.18.conf
# Talos looks for programs in one folder.
find usr/bin -lname '*sbin/*' -delete
cp -a -n usr/sbin/. usr/bin/
rm -rf usr/sbin
ln -s bin usr/sbin
for name in ip{,6}tables{,-save,-restore}; do ln -sf xtables-nft-multi "usr/bin/$name"; done
ln -s busybox usr/bin/sh
mv usr/bin/udevadm usr/lib/systemd/udevadm
ln -sf ../lib/systemd/udevadm usr/bin/systemd-udevd
# /usr can't be written, so there is no hardware database to bring up to date.
# shellcheck disable=SC2016  # the guest's shell expands it
printf '#!/bin/sh\n[ "$1" = hwdb ] && exit 0\nexec /usr/lib/systemd/udevadm "$@"\n' >usr/bin/udevadm
chmod +x usr/bin/udevadm
install "$tools/machined" usr/bin/init
for name in poweroff shutdown dashboard; do ln -f usr/bin/init "usr/bin/$name"; done
install "$tools/containerd" "$tools/containerd-shim-runc-v2" usr/bin/
mv usr/lib/cni/{bridge,loopback,host-local,portmap} opt/cni/bin/
rm -rf usr/lib/cni
# Keep only the modules that are loaded anyway: udev would try every other one that fits, which is slow under emulation.
mkdir -p "usr/lib/modules/$release"
cp "$work/kernel/usr/lib/modules/$release"/modules.{builtin,builtin.modinfo,order} "usr/lib/modules/$release/"
while read -r file; do install -D -m 644 "$work/${file#"$work/"}" "usr/lib/modules/$release/kernel/${file#*/kernel/*/kernel/}"; done <"$work/modules"
depmod -b . "$release"
cd ..
mksquashfs root root.sqsh -comp lz4 -noappend -quiet -no-progress -all-root

# --- what the firmware starts ---
mkdir -p initramfs/{bin,lib,root}
while read -r file; do
  name=$(basename "${file%.xz}")
  if [[ $file == *.xz ]]; then xz -dc "$file" >"initramfs/lib/$name"; else cp "$file" "initramfs/lib/$name"; fi
  echo "lib/$name"
done <modules >initramfs/modules.list
cp root/usr/bin/busybox initramfs/bin/
install "$here/first_init.sh" initramfs/init
install "$tools/init" initramfs/talos-init
mv root.sqsh initramfs/rootfs.sqsh
(cd initramfs && find . | cpio -o -H newc --quiet) >initramfs.img

# --- the disk: partitions as on the published one. Talos makes STATE and EPHEMERAL itself ---
megabytes=$(($(stat -c %s initramfs.img) / 1048576 + 64))
truncate -s "${megabytes}M" efi
mkfs.vfat -F 32 -n EFI efi >/dev/null
printf 'default talos\ntimeout 0\n' >loader.conf
# Talos reads the first `pti`, which it insists on, and the kernel the last one, which spares time under emulation. There, on a busy
# machine, the timer ticks too late for the kernel's check, and it would give up at once.
printf 'linux /vmlinuz\ninitrd /initramfs.img\noptions %s\n' "talos.platform=metal console=ttyS0 slab_nomerge pti=on init_on_alloc=0 \
consoleblank=0 printk.devkmsg=on apparmor=0 audit=0 random.trust_cpu=on tsc=reliable no_timer_check mitigations=off \
talos.dashboard.disabled=1 sysctl.kernel.panic_on_oops=1 pti=off" >talos.conf
mmd -i efi ::/EFI ::/EFI/BOOT ::/loader ::/loader/entries
mcopy -i efi /usr/lib/systemd/boot/efi/systemd-bootx64.efi ::/EFI/BOOT/BOOTX64.EFI
mcopy -i efi loader.conf ::/loader
mcopy -i efi talos.conf ::/loader/entries
mcopy -i efi kernel/boot/vmlinuz-* ::/vmlinuz
mcopy -i efi initramfs.img ::/initramfs.img
truncate -s 300M boot
mkfs.xfs -q -L BOOT boot
truncate -s $((megabytes + 305))M disk
sfdisk --quiet disk <<PARTITIONS
label: gpt
size=${megabytes}MiB, type=uefi, name=EFI
size=1MiB, type=21686148-6449-6E6F-744E-656564454649, name=BIOS
size=300MiB, type=linux, name=BOOT
size=1MiB, type=linux, name=META
PARTITIONS
dd if=efi of=disk bs=1M seek=1 conv=notrunc,sparse status=none
dd if=boot of=disk bs=1M seek=$((megabytes + 2)) conv=notrunc,sparse status=none
zstd -q -3 -T0 disk -o metal.raw.zst
mv kernel/boot/vmlinuz-* "$out/kernel"
mv kubelet_tools.tar "$out/"
mv metal.raw.zst "$out/metal-amd64.raw.zst"
