#!/usr/bin/env bash
# Unpacks Debian's Docker and Podman into target/containers, where only a sandbox finds them. The packages aren't
# installed, because that would start their daemons.
#
# Usage: tools/setup/containers/install.sh
set -euo pipefail
cache=$(realpath -m "$(dirname "$0")/../../../target/containers")
mkdir -p "$cache"
cd "$cache"

# Several tests may start this script at once.
exec 9>packages.lock
flock 9
if [ -e packages.installed ]; then
    exit
fi

rm -rf archives packages
mkdir -p archives/partial packages/{etc,opt,usr/{bin,lib,sbin},var/lib}
ln -s usr/{bin,lib,sbin} packages

apt-cache show podman &>/dev/null || apt-get update -qq
apt-get install -qq --download-only --reinstall --no-install-recommends \
    -o Dir::Cache::archives="$PWD/archives" -o APT::Sandbox::User=root \
    busybox-static conntrack containerd containernetworking-plugins debootstrap docker.io iproute2 iptables podman \
    runc socat
for archive in archives/*.deb; do
    dpkg --fsys-tarfile "$archive" | tar -x --keep-directory-symlink -C packages
done
rm -r archives

# The package's installation script would create these links.
for name in ip{,6}tables{,-save,-restore}; do
    ln -s xtables-nft-multi "packages/usr/sbin/$name"
done

touch packages.installed
