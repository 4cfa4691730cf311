// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "core/transport/hostkeys.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

class TstLabAdd : public QObject
{
    Q_OBJECT
private slots:
    void fingerprintsApplyToTheDiscoveredMachines()
    {
        OpenLab lab;
        QVERIFY2(lab.started(), lab.lastOutput().constData());
        const auto loaded = loadProfile(lab.folder() + u"/profile.json"_s);
        QVERIFY(loaded);
        const ProfileMachine first = loaded->profile.machines.first();
        const QString address = u"%1@%2:%3"_s.arg(first.user, first.address).arg(first.port);
        QStringList add{u"add"_s, u"new"_s, address, u"--identity"_s, first.identityFile};
        const Expected<QByteArray> knownHosts = readKnownHosts(first.knownHostsFile);
        QVERIFY(knownHosts);
        for (const QByteArray &line : knownHosts->trimmed().split('\n'))
            add << u"--host-key"_s
                << HostKey{QByteArray::fromBase64(line.split(' ').value(2))}.sha256();

        const QString state = lab.folder() + u"/state"_s;
        ENDED(ctl(add, state), 0);
        ENDED(ctl({u"status"_s, u"new"_s}, state), 0);
    }
};

BINOME_TEST(TstLabAdd)
#include "tst_labadd.moc"
