// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/ctlrun.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QRegularExpression>

using namespace Testing;
using namespace Qt::StringLiterals;

class TstLabRedfish : public QObject
{
    Q_OBJECT
private slots:
    void aNodeIsPoweredOnOnceItsCertificateIsTrusted()
    {
        OpenLab lab;
        QVERIFY2(lab.lab({u"up"_s, u"--redfish"_s, u"--speed"_s, u"10"_s}),
                 lab.lastOutput().constData());
        const auto run = [&lab](const QString &command, const QStringList &words) {
            return ctl(QStringList{command, lab.folder() + u"/profile.json"_s, u"node2"_s} + words,
                       lab.folder() + u"/state"_s);
        };
        const CtlRun untrusted = run(u"bmc"_s, {u"show"_s});
        QCOMPARE(untrusted.exit, 77);
        static const QRegularExpression hint(u"trust node2 (SHA256:\\S+)"_s);
        const QString fingerprint = hint.match(QString::fromUtf8(untrusted.err)).captured(1);
        ENDED(run(u"bmc"_s, {u"trust"_s, fingerprint}), 0);

        QVERIFY2(lab.lab({u"do"_s, u"shutdown"_s, u"node2"_s}), lab.lastOutput().constData());
        QVERIFY(OpenLab::within(
            [&run] { return run(u"power"_s, {u"status"_s}).out.contains("computer: power off"); }));
        const CtlRun on = act(lab, {u"power"_s, u"node2"_s, u"on"_s});
        QVERIFY2(on.exit == 0 && !on.out.contains("Connecting through"),
                 on.outputTail().constData());

        const QJsonObject report = run(u"bmc"_s, {u"show"_s, u"--json"_s}).json();
        QCOMPARE(report[u"identity"].toString(), u"Binome Training node, LAB0002"_s);
        QCOMPARE(report[u"sensors"][0][u"health"].toString(), u"ok"_s);
        QCOMPARE(report[u"events"][0][u"text"].toString(), u"Host power is on"_s);
        QCOMPARE(report[u"events"][1][u"text"].toString(), u"Host power is off"_s);
    }
};

BINOME_TEST(TstLabRedfish)
#include "tst_labredfish.moc"
