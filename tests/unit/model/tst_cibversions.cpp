// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pacemaker.h"

#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// Dating a Pacemaker setting from the CIB versions that the nodes keep.
class TstCibVersions : public QObject
{
    Q_OBJECT
private slots:
    void aDisabledSettingIsIgnored();
    void unparsableOutputIsRefused();
    void aSettingDatesFromWhenItWasLastEnabled();
    void aSettingMayPredateTheFirstVersion();
    void anAbsentNodeDoesNotChangeTheStartTime();
};

namespace
{
const QString standby = u"nodes-2-standby"_s;

std::optional<Since> at(qint64 seconds, bool orEarlier = false)
{
    return Since{QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC), orEarlier};
}
} // namespace

void TstCibVersions::aDisabledSettingIsIgnored()
{
    const auto versions = parseCibVersions(R"(at 300 cib.xml
at 100 cib-1.raw
at 200 cib-2.raw
cib.xml:          <nvpair id="nodes-2-standby" name="standby" value="on"/>
cib.xml:      <rsc_location id="cli-ban-web-on-n1" rsc="web" role="Started" node="n1"/>
cib-2.raw:          <nvpair name="standby" value="off" id="nodes-2-standby"/>
cib-3.raw:          <nvpair id="nodes-1-standby" name="standby" value="on"/>
)");
    QVERIFY(versions);
    const QMap<qint64, QStringList> expected{
        {100, {}}, {200, {}}, {300, {standby, u"cli-ban-web-on-n1"_s}}};
    QCOMPARE(versions->set, expected);
}

void TstCibVersions::unparsableOutputIsRefused()
{
    QVERIFY(parseCibVersions("")->set.isEmpty());
    QVERIFY(!parseCibVersions("stat: invalid option\n"));
    QVERIFY(!parseCibVersions("at noon cib.xml\n"));
}

void TstCibVersions::aSettingDatesFromWhenItWasLastEnabled()
{
    const CibVersions versions{{{100, {standby}}, {200, {}}, {300, {standby}}, {400, {standby}}}};
    QCOMPARE(findSettingStart(standby, versions), at(300));
    QCOMPARE(findSettingStart(u"nodes-1-standby"_s, versions), std::optional<Since>());
}

void TstCibVersions::aSettingMayPredateTheFirstVersion()
{
    const CibVersions versions{{{100, {standby}}, {200, {standby}}}};
    QCOMPARE(findSettingStart(standby, versions), at(100, true));
}

void TstCibVersions::anAbsentNodeDoesNotChangeTheStartTime()
{
    const CibVersions stayed{{{100, {}}, {300, {standby}}}};
    const CibVersions away{{{50, {standby}}, {900, {standby}}}};
    QCOMPARE(findSettingStart(standby, mergedCibVersions(away, stayed)), at(300));
}

BINOME_TEST(TstCibVersions)
#include "tst_cibversions.moc"
