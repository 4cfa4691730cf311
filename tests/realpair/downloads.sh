# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Downloads from the distribution's archive, and the machine images that are made from them.

images=${XDG_CACHE_HOME:-$HOME/.cache}/binome-ci

# with_retries COMMAND...: a mirror may fail for a moment.
with_retries()
{
    local pause
    for pause in ${BINOME_RETRY_PAUSES:-2 10 30}; do
        "$@" && return
        echo "failed, trying again in $pause s: $*" >&2
        sleep "$pause"
    done
    "$@"
}

# bootstrap SUITE FOLDER MMDEBSTRAP_OPTION...: a Debian root, from the mirror that this computer uses
bootstrap()
{
    local mirror line options=(--quiet --aptopt='Acquire::Languages "none"' --aptopt='Acquire::Retries "3"'
        --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*')
    # shellcheck disable=SC2016 # apt expands it
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
    # This computer's settings decide whether a mirror's index may be out of date.
    while read -r line; do options+=(--aptopt="$line"); done < <(apt-config dump | grep '^Acquire::Check-')
    rm -rf --one-file-system "$2"
    without_open_files mmdebstrap "${options[@]}" "${@:3}" "$1" "$2" \
        "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror:-http://deb.debian.org/debian} $1 main"
}

# ctest leaves descriptors open. mmdebstrap then opens one above 9, and passes it to dash, which cannot use it.
without_open_files()
(
    for descriptor in /proc/self/fd/*; do
        descriptor=${descriptor##*/}
        [ "$descriptor" -le 2 ] || exec {descriptor}>&-
    done
    exec "$@"
)

# cached_image FOLDER CONTENTS COMMAND...: COMMAND fills the folder, unless it already has these contents.
cached_image()
{
    mkdir -p "$images"
    (
        flock 8
        [ "$(cat "$1/complete" 2>/dev/null)" != "$2" ] || exit 0
        with_retries fill_empty_folder "$1" "${@:3}" && echo "$2" >"$1/complete"
    ) 8>"$1.lock"
}
fill_empty_folder() { rm -rf --one-file-system "$1" && mkdir "$1" && "${@:2}"; }
