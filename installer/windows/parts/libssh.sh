# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# sources: libssh/trixie
# needs: openssl
# packages: libz-mingw-w64-dev
#
# Version 0.11 is the first that can use an SSH agent on Windows. The tests use its server API.
# zlib is Debian's build for MinGW.

crypto=$PREFIXES/lib/libcrypto.a
without=()
for feature in EXAMPLES GSSAPI NACL PCAP PKCS11_URI SYMBOL_VERSIONING INTERNAL_DOC DEBUG_CALLTRACE; do
    without+=("-DWITH_$feature=OFF")
done
cmake_configure "$SOURCES/libssh" "$BUILD/libssh" -DBUILD_SHARED_LIBS=OFF -DWITH_ZLIB=ON -DWITH_SERVER=ON \
    "${without[@]}" -DCMAKE_C_FLAGS=-D_WIN32_WINNT=0x0A00 -DOPENSSL_ROOT_DIR="$PREFIXES" \
    -DOPENSSL_INCLUDE_DIR="$PREFIXES/include" -DOPENSSL_CRYPTO_LIBRARY="$crypto" -DOPENSSL_SSL_LIBRARY="$crypto" \
    -DCMAKE_REQUIRED_LIBRARIES="ws2_32;crypt32;gdi32"
cmake_install "$BUILD/libssh"
# Copy the static zlib to where the linker searches first. In Debian's folder it would choose the DLL, which
# Windows lacks.
cp /usr/x86_64-w64-mingw32/lib/libz.a "$PREFIX/lib/"
write_pc libssh 0.11.5 "-DLIBSSH_STATIC" \
    "-lssh -L$PREFIXES/lib -lcrypto -lz -liphlpapi -lshlwapi -lws2_32 -lcrypt32 -lgdi32 -lbcrypt"
