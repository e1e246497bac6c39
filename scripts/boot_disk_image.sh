#!/usr/bin/env bash
# Checks that a machine boots from a virtual disk that tbx has made. Tests can't download Talos' own disk image, so this
# script builds a similar one: GPT, a system partition with systemd-boot and Debian's kernel, and 1.2 GiB that are
# mostly empty.
# usage: scripts/boot_disk_image.sh FOLDER_OF_TBX_TESTS
set -euo pipefail
cd "$(dirname "$0")/.."
tests=$1/tbx_tests
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
scripts/install_packages.sh boot

kernel=$(apt-cache depends linux-image-cloud-amd64 | sed -n 's/.*Depends: \(linux-image-.*\)/\1/p' | head -n 1)
(cd "$work" && apt-get -qq download "$kernel" 2>/dev/null && dpkg -x "$kernel"_*.deb kernel)

disk=$work/disk.raw
truncate -s 1246M "$disk"
printf 'label: gpt\nstart=2048, size=100MiB, type=uefi\nsize=1000MiB, type=linux\n' | /sbin/sfdisk --quiet "$disk"
truncate -s 100M "$work/system"
/sbin/mkfs.vfat "$work/system" >/dev/null
system=$work/system
printf 'default tbx\ntimeout 0\n' >"$work/loader.conf"
printf 'linux /vmlinuz\noptions console=ttyS0 tbx.came_up\n' >"$work/tbx.conf"
mmd -i "$system" ::/EFI ::/EFI/BOOT ::/loader ::/loader/entries
mcopy -i "$system" /usr/lib/systemd/boot/efi/systemd-bootx64.efi ::/EFI/BOOT/BOOTX64.EFI
mcopy -i "$system" "$work/loader.conf" ::/loader
mcopy -i "$system" "$work/tbx.conf" ::/loader/entries
mcopy -i "$system" "$work"/kernel/boot/vmlinuz-* ::/vmlinuz
dd if="$system" of="$disk" bs=1M seek=1 conv=notrunc status=none
zstd -q -3 "$disk" -o "$work/disk.raw.zst"

TBX_PACKED_DISK=$work/disk.raw.zst TBX_VIRTUAL_DISK=$work/disk.vhdx /usr/bin/time -f '%e s, %M KiB' \
  "$tests" --gtest_also_run_disabled_tests \
  --gtest_filter=VhdxDisk.DISABLED_UnpacksTheDiskImageNamedByEnvironmentVariables | tail -n 1
qemu-img check -q "$work/disk.vhdx"
qemu-img compare -q -f vhdx -F raw "$work/disk.vhdx" "$disk"

# Patch the disk's size in place, as disk-create.ps1 does for a node.
printf '%016x' $((20 << 30)) | fold -w 2 | tac | tr -d '\n' | xxd -r -p |
  dd of="$work/disk.vhdx" bs=1 seek=$((0x210008)) conv=notrunc status=none
[[ $(qemu-img info --output=json "$work/disk.vhdx") == *"\"virtual-size\": $((20 << 30))"* ]]

timeout 180 qemu-system-x86_64 -machine q35 -cpu max -m 512 -display none -no-reboot -nic none -serial "file:$work/console" \
  -drive if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE.fd -snapshot \
  -drive "file=$work/disk.vhdx,format=vhdx,if=virtio" &
machine=$!
until grep -aq 'Command line:.*tbx.came_up' "$work/console" 2>/dev/null; do
  kill -0 $machine 2>/dev/null || { cat "$work/console" >&2; echo "$0: nothing came up from the disk" >&2; exit 1; }
  sleep 1
done
kill $machine
echo "Debian's kernel came up from the virtual disk."
