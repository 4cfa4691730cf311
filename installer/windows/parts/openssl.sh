# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# sources: openssl/trixie
# needs:
#
# Only libcrypto, for libssh and OpenIPMI. libssh needs the engine API. Debian 13 has the version with the
# longest security support.

mkdir -p "$BUILD/openssl"
cd "$BUILD/openssl"
mapfile -t without < <(printf 'no-%s\n' shared tests legacy dso async module dtls ssl3 comp cms ts ct ocsp srp psk gost \
    idea seed camellia aria bf cast rc2 rc4 mdc2 rmd160 whirlpool sm2 sm3 sm4 siphash cmp uplink apps docs quic http slh-dsa ml-dsa)
CC=gcc-posix "$SOURCES/openssl/Configure" mingw64 --cross-compile-prefix=x86_64-w64-mingw32- \
    --prefix="$PREFIX" --libdir=lib "${without[@]}"
make -s build_generated
make -s -j "$jobs" libcrypto.a
mkdir -p "$PREFIX/lib" "$PREFIX/include"
cp libcrypto.a "$PREFIX/lib/"
cp -r "$SOURCES/openssl/include/openssl" include/openssl "$PREFIX/include/"
rm -f "$PREFIX"/include/openssl/*.in
