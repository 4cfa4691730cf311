// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/recipes.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/quorumdisk.h"
#include "tests/testmain.h"

#include <QFile>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// Activates fencing and then the quorum disk from the command line, on the simulated cluster.
class TstLabQuorumDisk : public QObject
{
    Q_OBJECT
private slots:
    void activatesFencingThenTheQuorumDisk();

private:
    static Document committed(const OpenLab &lab);
    static CtlRun activate(const OpenLab &lab, const Expected<Recipe> &recipe);
};

Document TstLabQuorumDisk::committed(const OpenLab &lab)
{
    QFile file(lab.folder() + u"/nodes/node1/etc/pve/cluster.conf"_s);
    const auto document = Document::fromBytes(
        file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("<cluster/>"));
    return *document;
}

CtlRun TstLabQuorumDisk::activate(const OpenLab &lab, const Expected<Recipe> &recipe)
{
    const QString name = lab.folder() + u"/wanted.conf"_s;
    QFile file(name);
    if (!recipe)
        return {-1, {}, rendered(recipe.error().what).toUtf8()};
    if (!file.open(QIODevice::WriteOnly) || file.write(recipe->text) != recipe->text.size())
        return {};
    file.close();
    return ctl({u"conf"_s, u"activate"_s, lab.folder() + u"/profile.json"_s, name, u"--yes"_s,
                u"--reason"_s, u"the cluster is to survive a failure"_s, u"--lang"_s, u"en"_s},
               lab.folder() + u"/state"_s);
}

void TstLabQuorumDisk::activatesFencingThenTheQuorumDisk()
{
    OpenLab lab;
    QVERIFY2(startWithoutQuorumDisk(lab) && lab.open(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const PowerStrip strip{u"pdu1"_s, u"fence_apc_snmp"_s, u"127.0.0.1"_s, {}, u"public"_s};
    const CtlRun fencing
        = activate(lab,
                   withSecondMethod(committed(lab), {strip},
                                    {{NodeName(u"node1"_s), {{u"pdu1"_s, u"1"_s}}},
                                     {NodeName(u"node2"_s), {{u"pdu1"_s, u"2"_s}}}}));
    QVERIFY2(fencing.exit == 0, fencing.outputTail().constData());
    const CtlRun disk
        = activate(lab, withQuorumDisk(committed(lab), {labQuorumDiskLabel(), 54'000ms, true}));
    QVERIFY2(disk.exit == 0, disk.outputTail().constData());
    QVERIFY(startQdiskdAndAwaitVote(lab));
    QVERIFY(restartNodesMasterLast(lab));
    QVERIFY(clustatShowsTheDisk(lab));
    QVERIFY(!lab.machine(u"node1"_s).quorum.value->flags.contains(u"2node"_s));
}

BINOME_TEST(TstLabQuorumDisk)
#include "tst_labquorumdisk.moc"
