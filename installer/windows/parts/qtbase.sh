# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# sources: qt6-base/bookworm sqlite3/bookworm
# needs:
#
# Static Qt Core, Gui, Widgets, Network, Sql, PrintSupport (for QCustomPlot) and Test. The version matches the
# host's Qt, which provides moc, rcc and uic. This part takes most of the toolchain's build time.

# Debian removes the bundled SQLite and tablet header from Qt. SQLite's amalgamation is generated from Debian's
# source and placed where Qt expects it.
cp -a "$SOURCES/sqlite3" "$BUILD/sqlite3"
(cd "$BUILD/sqlite3" && ./configure --disable-tcl --disable-readline >configure.log && make sqlite3.c sqlite3.h >make.log)
mkdir -p "$SOURCES/qt6-base/src/3rdparty/sqlite"
cp "$BUILD/sqlite3/sqlite3.c" "$BUILD/sqlite3/sqlite3.h" "$SOURCES/qt6-base/src/3rdparty/sqlite/"

# Before its first window, Qt queries Direct3D for the graphics card, which takes a quarter of a second. It only
# does so to disable OpenGL on some cards, and this build has no OpenGL.
window=$SOURCES/qt6-base/src/plugins/platforms/windows/qwindowswindow.cpp
sed -i 's/GpuDescription::detect().gpuSuitableScreen/QString()/' "$window"
grep -q 'forceToScreen = QString();' "$window"

# Qt 6.4 decrypts the same data forever after an error that it has no branch for, such as SEC_E_DECRYPT_FAILURE with
# TLS 1.3, and treats SEC_E_INVALID_TOKEN as impossible. Both now take the branch that closes the connection.
schannel=$SOURCES/qt6-base/src/plugins/tls/schannel/qtls_schannel.cpp
sed -i -e 's/else if (status == SEC_E_INVALID_TOKEN) {/else if (false) {/' \
    -e 's/else if (status == SEC_E_MESSAGE_ALTERED) {/else if (FAILED(status)) {/' "$schannel"
grep -q 'else if (false) {' "$schannel"
grep -q 'else if (FAILED(status)) {' "$schannel"

off()
{
    local feature
    for feature in "$@"; do
        printf -- '-DFEATURE_%s=OFF\n' "$feature"
    done
}

# Keep direct2d enabled: otherwise the DirectWrite sources are omitted but their callers are not, and linking
# fails. Disabling direct2d1_1 omits the Direct2D platform plugin.
mapfile -t without < <(off direct2d1_1 tabletevent tuiotouch vulkan dbus icu glib pkg_config qmake \
    reduce_relocations zstd brotli libproxy gssapi openssl concurrent xml jpeg gif movie textodfwriter \
    sql_odbc sql_mysql sql_psql \
    system_zlib system_png system_freetype system_harfbuzz system_pcre2 system_doubleconversion \
    system_sqlite system_textmarkdownreader)

cmake_configure "$SOURCES/qt6-base" "$BUILD/qtbase" \
    -DQT_QMAKE_TARGET_MKSPEC=win32-g++ -DQT_HOST_PATH=/usr -DQT_HOST_PATH_CMAKE_DIR=/usr/lib/x86_64-linux-gnu/cmake \
    -DBUILD_SHARED_LIBS=OFF -DQT_BUILD_EXAMPLES=OFF -DQT_BUILD_TESTS=OFF -DQT_BUILD_BENCHMARKS=OFF \
    -DQT_BUILD_TOOLS_WHEN_CROSSCOMPILING=OFF -DINPUT_opengl=no -DFEATURE_direct2d=ON \
    -DFEATURE_sql_sqlite=ON -DFEATURE_printsupport=ON -DFEATURE_testlib=ON -DFEATURE_textmarkdownreader=ON \
    -DFEATURE_http=ON -DFEATURE_ssl=ON -DFEATURE_schannel=ON \
    "${without[@]}" -DCMAKE_PROJECT_INCLUDE="$here/parts/qtbase.together.cmake"
cmake_install "$BUILD/qtbase"
