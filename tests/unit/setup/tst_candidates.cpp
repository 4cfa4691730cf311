// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/candidates.h"
#include "core/setup/surveyscript.h"
#include "tests/testmain.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A line for each candidate; an unusable one starts with a minus sign.
QString candidateLines(const QString &key, QByteArrayView facts)
{
    const SetupNode node = setupSpecOf(SetupSample::profile())->nodes[0];
    QStringList lines;
    for (const Candidate &one : candidateFinderFor(key)({.facts = parseSurveyFacts(facts)}, node))
        lines << u"%1%2 %3"_s.arg(one.isUsable ? u""_s : u"-"_s, one.value, logText(one.detail))
                     .trimmed();
    return lines.join(u'\n');
}
} // namespace

class TstCandidates : public QObject
{
    Q_OBJECT
private slots:
    void aDiskInUseIsListedWithTheReason()
    {
        const QStringList lines
            = candidateLines(u"disk"_s,
                             "disk-listed sda 1024\ndisk-listed-serial sda\n"
                             "disk-listed-use sda partition sda1\n"
                             "disk-listed sdaa 1024\ndisk-listed-serial sdaa S2\n")
                  .split(u'\n');
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines[0].startsWith(u"-/dev/sda ") && lines[0].endsWith(u"partition sda1"));
        QVERIFY(lines[1].startsWith(u"/dev/sdaa ") && lines[1].endsWith(u"serial number S2"));
    }

    void disksAreStillListedAfterOneWasChosen()
    {
        const Command survey = surveyCommand(SetupSample::drbdPair("disks").spec, SetupSample::n1);
        QVERIFY(shellLine(survey).contains("disk-listed"));
    }

    void anInterfaceInUseIsListedWithTheReason()
    {
        QCOMPARE(
            candidateLines(u"replicationInterface"_s,
                           "interface lo\ninterface lan\ninterface port\ninterface cross\n"
                           "enslaved port\naddress 192.0.2.1 lan\naddress 198.51.100.1 cross"),
            u"-lan already has the address 192.0.2.1\n-port part of a bridge or bond\ncross"_s);
    }

    void aBmcIsOfferedWithEachUser()
    {
        QCOMPARE(candidateLines(u"bmc"_s,
                                "program ipmitool\nbmc-address 192.0.2.11\nbmc-user 1\n"
                                "bmc-user 2   root\nbmc-user 3   view\nbmc-unprivileged 3"),
                 u"root@192.0.2.11\n-view@192.0.2.11 no operator privilege"_s);
        QVERIFY(candidateLines(u"bmc"_s, "program ipmitool\nbmc-address 0.0.0.0\nbmc-user 2 root")
                    .endsWith(u"has no IP address."));
        QVERIFY(candidateLines(u"bmc"_s, "").endsWith(u"has ipmitool."));
    }
};

BINOME_TEST(TstCandidates)
#include "tst_candidates.moc"
