# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# sources:
# needs:
# packages: libexpected-dev
#
# A header-only library, unchanged from Debian's package. It is copied because its folder also contains the host's
# headers.

mkdir -p "$PREFIX/include" "$PREFIX/share/cmake"
cp -r /usr/include/tl "$PREFIX/include/"
cp -r /usr/share/cmake/tl-expected "$PREFIX/share/cmake/"
