// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshconfigfile.h"
#include "tests/testmain.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstSshMutations : public QObject
{
    Q_OBJECT
private slots:
    // The output of `ssh -G` is also a valid configuration file.
    void aDamagedSshConfigKeepsItsProxyOrIsRejected()
    {
        const QByteArray original
            = "host lyon\nuser ops\nhostname 192.0.2.1\nport 22\nidentityfile ~/%h-${KEY}\n"
              "identityagent $AGENT\nuserknownhostsfile /a b ~/c\nproxyjump me@[::1]:23,gate\n";
        const QByteArrayList pieces{"\n", " ", "%",    "\"",          "${",
                                    "[",  "@", "\xFF", "99999999999", ""};
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"config"_s));
        QRandomGenerator random(20'261'228);
        int proxied = 0;
        for (int round = 0; round < 1000; ++round) {
            QByteArray text = original;
            for (int edits = random.bounded(1, 4); edits > 0; --edits)
                text.replace(random.bounded(int(text.size()) + 1), random.bounded(12),
                             pieces.at(random.bounded(int(pieces.size()))));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
            file.close();
            for (const Expected<SshSettings> &settings :
                 {parseSshSettings(text),
                  readSshConfig(file.fileName(), {.host = u"lyon"_s}, u"root"_s)}) {
                if (!settings)
                    continue;
                QVERIFY(settings->port >= 1 && settings->port <= 65535);
                const Expected<SshEndpoint> endpoint
                    = withSshSettings({.host = u"lyon"_s, .configName = u"lyon"_s}, *settings);
                if (endpoint && settings->hasProxy()) {
                    QVERIFY(endpoint->jump);
                    ++proxied;
                }
            }
        }
        QVERIFY(proxied > 0);
    }
};

BINOME_TEST(TstSshMutations)
#include "tst_sshmutations.moc"
