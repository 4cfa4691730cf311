# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# For rpmbuild; installer/linux/rpm.sh provides the version and the sources. With `built`, an
# existing build is packaged without compiling, to test the packaging. Build dependencies use
# Fedora's pkg-config and CMake package names. rpm detects the runtime libraries itself.
%{!?built: %global _with_sources 1}
%global debug_package %{nil}
%global _build_id_links none

Name:           binome
Version:        %{binome_version}
Release:        1
Summary:        Console for two-node high-availability clusters
License:        GPL-3.0-or-later
%{?home_page:URL:            %{home_page}}
Source0:        binome-%{version}.tar.gz
%if 0%{?_with_sources}
BuildRequires:  cmake >= 4.4, ninja-build, gcc-c++ >= 16
BuildRequires:  cmake(Qt6Core) >= 6.4, cmake(Qt6Svg), cmake(Qt6LinguistTools), cmake(Qt6Keychain)
BuildRequires:  cmake(tl-expected), pkgconfig(libssh), pkgconfig(OpenIPMI), pkgconfig(libcurl), pkgconfig(openssl)
BuildRequires:  qcustomplot-qt6-devel, qscintilla-qt6-devel
%endif
Recommends:     openssh-clients
Suggests:       binome-lab
Suggests:       virt-viewer

%description
Binôme monitors and operates two-node clusters that run Proxmox VE 3 to 9 or Pacemaker. It connects
over SSH, IPMI and Redfish, and needs no agent on the nodes. This package contains the console, the
command binomectl, and the optional service binome-watch, which sends alerts.

%package lab
Summary:        Training cluster for Binôme
Requires:       openssh-server, openssh-clients, ipmitool, OpenIPMI-lanserv
Enhances:       binome

%description lab
binome-lab simulates two Proxmox VE 3 or 9 nodes, a quorum server and their BMCs on this computer,
with real sshd and ipmi_sim processes. It needs no privileges and listens on loopback addresses only.

%prep
%setup -q

%build
%if 0%{?_with_sources}
cmake -S . -B build -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX=/usr -DBINOME_TOGETHER=ON \
    -DBINOME_STATIC_RUNTIME=OFF
cmake --build build --target binome binomectl binome-lab binome-lab-command
%endif

%install
DESTDIR=%{buildroot} cmake --install %{?built}%{!?built:build} --prefix /usr --strip

# systemd's macros are missing where the package is only built, as on Debian.
%post
if [ "$1" -gt 1 ] && [ -d /run/systemd/system ]; then
    systemctl daemon-reload || :
    if systemctl is-active --quiet binome-watch.service; then
        # systemd reports a successful start before the watcher has read its configuration.
        systemctl try-restart binome-watch.service && sleep 3
        if ! systemctl is-active --quiet binome-watch.service; then
            echo "binome-watch did not restart after the upgrade, so no alerts are sent. Read 'journalctl -u binome-watch'." >&2
            exit 1
        fi
    fi
fi

%preun
if [ "$1" -eq 0 ] && [ -d /run/systemd/system ]; then
    systemctl stop binome-watch.service || :
fi

%files
/usr/bin/binome
/usr/bin/binomectl
/usr/lib/systemd/system/binome-watch.service
/usr/share/binome
/usr/share/applications/binome.desktop
/usr/share/icons/hicolor/scalable/apps/binome.svg
/usr/share/metainfo/example.binome.Binome.metainfo.xml
/usr/share/man/man1/binome.1*
/usr/share/man/man1/binomectl*.1*
/usr/share/bash-completion/completions/binome
/usr/share/bash-completion/completions/binomectl
/usr/share/doc/binome

%files lab
/usr/bin/binome-lab
/usr/libexec/binome
/usr/share/man/man1/binome-lab.1*
/usr/share/bash-completion/completions/binome-lab
