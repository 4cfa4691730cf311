// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/arch/sourcetree.h"
#include "tests/arch/toolwords.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QTest>

class TstToolWords : public QObject
{
    Q_OBJECT
private slots:
    void stackToolsAreNamedOnlyInTheirFolders()
    {
        QList<QString> complaints;
        int read = 0;
        for (const QString &file : Arch::cppSources()) {
            if (!file.startsWith(u"core/") && !file.startsWith(u"gui/"))
                continue;
            ++read;
            complaints += Arch::checkToolWords(file, Arch::contents(file));
        }
        QVERIFY2(read > 20, "the sources were not found");
        QVERIFY2(complaints.isEmpty(), qPrintable(complaints.join(u'\n')));
    }

    // Files may be removed from this list, but not added. New code uses ClusterKind instead of
    // reading stack-specific facts.
    void onlyKnownFilesReadTheFactsOfOneStack()
    {
        using namespace Qt::StringLiterals;
        const QList<QString> known{
            u"core/action/node/overrideplan.cpp"_s,  u"core/action/verbs/aftermath.cpp"_s,
            u"core/clusterconf/lintfacts.cpp"_s,     u"core/ctl/output/statusjson.cpp"_s,
            u"core/model/facts/membership.cpp"_s,    u"core/model/facts/pacemakerguests.cpp"_s,
            u"core/model/facts/patch.cpp"_s,         u"core/model/facts/patch.h"_s,
            u"core/model/health/dataproblems.cpp"_s, u"core/model/health/guestproblems.cpp"_s,
            u"core/model/health/nodeproblems.cpp"_s, u"core/model/health/replicationjob.cpp"_s};
        const QRegularExpression fact(
            uR"((\.|->|Machine::)(pacemaker|pveHa|pveModes|pveReplicationRuns|cibVersions)\b)"_s);
        QList<QString> readers;
        for (const QString &file : Arch::cppSources()) {
            const bool neutral = file.startsWith(u"gui/")
                || (file.startsWith(u"core/") && !file.startsWith(u"core/stack/"));
            if (neutral && Arch::contents(file).contains(fact))
                readers << file;
        }
        QCOMPARE(readers, known);
    }

    void aToolNameElsewhereIsRefused_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("refused");
        const auto row = [](const char *name, const char *file, const char *line, bool refused) {
            QTest::newRow(name) << QString::fromUtf8(file) << QString::fromUtf8(line) << refused;
        };
        row("a command", "core/action/guest/x.cpp", "run(\"clusvcadm\");", true);
        row("a name", "core/plan/x.h", "StopRgmanager,", true);
        row("a comment", "gui/tables/x.h", "// as cman counts", true);
        row("a file beside a room", "core/stack/pve/x.cpp", "// unlike rgmanager", true);
        row("a room", "core/stack/pve3/x.cpp", "run(\"clusvcadm\");", false);
        row("a source that is one", "core/stack/corosync/corosyncprobes.cpp", "// cman counts",
            false);
        row("a finding of before", "core/action/node/x.cpp", "block(\"votes.cman\");", false);
        row("more than that finding", "core/action/node/x.cpp", "\"votes.cman\" // cman", true);
        row("another kind's", "core/action/guest/x.cpp", "// as Pacemaker does", false);
    }
    void aToolNameElsewhereIsRefused()
    {
        QFETCH(QString, file);
        QFETCH(QString, line);
        QFETCH(bool, refused);
        QCOMPARE(Arch::checkToolWords(file, u'\n' + line).size(), refused ? 1 : 0);
    }
};

BINOME_TEST(TstToolWords)
#include "tst_toolwords.moc"
