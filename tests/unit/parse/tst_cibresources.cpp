// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/pacemakerdependencies.h"
#include "core/parse/pacemakersimulation.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
PacemakerConfig configOf(const QByteArray &elements)
{
    return parsePacemakerConfig("== cib\n== configuration\n<configuration>" + elements
                                + "</configuration>")
        .value();
}

QString needsOf(const QString &id, const QByteArray &constraints)
{
    QStringList ids = dependenciesOf(
        id,
        configOf("<primitive id='a' type='T'/><primitive id='b' type='T'/>"
                 "<group id='g'><primitive id='c' type='T'/><primitive id='d' type='T'/></group>"
                 + constraints));
    ids.sort();
    return ids.join(u' ');
}
} // namespace

class TstCibResources : public QObject
{
    Q_OBJECT
private slots:
    void aMemberNeedsEarlierMembersAndTheNeedsOfItsGroup()
    {
        const QByteArray order = "<rsc_order first='a' then='g'/>";
        QCOMPARE(needsOf(u"c"_s, order), u"a"_s);
        QCOMPARE(needsOf(u"d"_s, order), u"a c"_s);
        QCOMPARE(needsOf(u"b"_s, order + "<rsc_colocation rsc='b' with-rsc='g' score='INFINITY'/>"),
                 u"a c d g"_s);
    }

    void onlyMandatoryConstraintsAreDependencies()
    {
        for (const char *constraint : {"<rsc_order first='a' then='b' kind='Optional'/>",
                                       "<rsc_order first='a' then='b' score='0'/>",
                                       "<rsc_order first='a' first-action='stop' then='b'/>",
                                       "<rsc_colocation rsc='b' with-rsc='a' score='100'/>",
                                       "<rsc_colocation rsc='b' with-rsc='a' score='-INFINITY'/>"})
            QCOMPARE(needsOf(u"b"_s, constraint), QString());
    }

    void orderedAndColocatedSetsPointInOppositeDirections()
    {
        const QByteArray sets = "<resource_set><resource_ref id='a'/></resource_set>"
                                "<resource_set><resource_ref id='b'/></resource_set>";
        QCOMPARE(needsOf(u"b"_s, "<rsc_order>" + sets + "</rsc_order>"), u"a"_s);
        QCOMPARE(needsOf(u"a"_s, "<rsc_colocation score='INFINITY'>" + sets + "</rsc_colocation>"),
                 u"b"_s);
    }

    void aCycleEnds()
    {
        QCOMPARE(needsOf(u"a"_s, "<rsc_order first='a' then='b'/><rsc_order first='b' then='a'/>"),
                 u"b"_s);
    }

    void allowMigrateIsInheritedUnlessOverridden()
    {
        const PacemakerConfig config = configOf(
            "<template id='t' type='Xen'><nvpair name='allow-migrate' value='no'/></template>"
            "<primitive id='a' type='Xen'/><primitive id='b' template='t'/>"
            "<nvpair name='allow-migrate' value='TRUE'/>");
        QVERIFY(config.resources.value(u"a"_s).allowsMigration);
        QVERIFY(!config.resources.value(u"b"_s).allowsMigration);
        QCOMPARE(config.resources.value(u"b"_s).agent, u"Xen"_s);
    }
};

BINOME_TEST(TstCibResources)
#include "tst_cibresources.moc"
