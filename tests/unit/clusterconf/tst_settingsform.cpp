// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"
#include "core/clusterconf/form/fieldinput.h"
#include "core/clusterconf/form/formreview.h"
#include "tests/testmain.h"
#include "tests/unit/wholeconf.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray pair
    = QByteArray("totem {;version: 2;cluster_name: duo;config_version: 3;token: 3000;"
                 "consensus: 3600;key: c2VjcmV0;};nodelist {;"
                 "node {;name: a;nodeid: 1;ring0_addr: 10.0.0.1;};"
                 "node {;name: b;nodeid: 2;ring0_addr: 10.0.0.2;};};"
                 "quorum {;provider: corosync_votequorum;two_node: 1;};")
          .replace(';', '\n');

ConfSyntax syntaxOf(const QByteArray &file)
{
    return looksLikeCorosync(file) ? ConfSyntax::Corosync : ConfSyntax::Cman;
}

FormReview reviewOf(const QByteArray &draft, const QByteArray &opened)
{
    const LintResult result = looksLikeCorosync(draft) ? lintCorosync(draft) : lint(draft);
    return reviewDraft(ConfText::fromBytes(draft), ConfText::fromBytes(opened), syntaxOf(draft), {},
                       result.findings);
}

FieldEdit entered(const QByteArray &file, const QString &id, const QString &input)
{
    const SettingsForm form = SettingsForm::of(ConfText::fromBytes(file), syntaxOf(file));
    const FormField *field = form.field(id);
    return field ? editField(form, *field, input) : FieldEdit{u"no such field"_s};
}

QByteArray with(const QByteArray &from, const QByteArray &to)
{
    return QByteArray(WholeConf::whole).replace(from, to);
}
} // namespace

class TstSettingsForm : public QObject
{
    Q_OBJECT
private slots:
    void aWrongInputIsExplainedAndNotWritten_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("fix");
        const auto row
            = [](const QByteArray &file, const char *id, const char *input, const char *fix) {
                  QTest::addRow("%s %s %s", file == pair ? "corosync" : "cman", id, input)
                      << file << QString::fromUtf8(id) << QString::fromUtf8(input)
                      << QString::fromUtf8(fix);
              };
        for (const QByteArray &file : {WholeConf::whole, pair}) {
            row(file, "token", "45 s", "45");
            row(file, "token", "4500ms", "4.5");
            row(file, "token", "45000", "45");
            row(file, "token", "0", "0.001");
            row(file, "token", "soon", "");
            row(file, "token", "99999999999999999999", "");
            row(file, "node/1/nodeid", "01", "2");
        }
        row(WholeConf::whole, "node/0/name", "Basson", "");
        row(WholeConf::whole, "node/0/name", "", "");
        row(WholeConf::whole, "node/0/votes", "256", "255");
        row(WholeConf::whole, "node/0/method/0/0/delay", "1.5", "2");
        row(WholeConf::whole, "node/0/method/0/0/delay", "1 min", "60");
        row(WholeConf::whole, "node/0/method/0/0/ipaddr", "10.7.0.300", "");
        row(WholeConf::whole, "node/0/method/0/0/ipaddr", "https://10.7.0.3:443/", "10.7.0.3");
        row(WholeConf::whole, "node/0/method/0/0/passwd", "***", "");
        row(pair, "node/0/ring0_addr", "10.0.0.2", "");
        row(pair, "node/0/ring0_addr", "fd00::1/64", "fd00::1");
        row(pair, "node/0/name", "b", "");
        row(pair, "node/0/name", "a {", "");
    }

    void aWrongInputIsExplainedAndNotWritten()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, id);
        QFETCH(QString, input);
        QFETCH(QString, fix);
        const FieldEdit edit = entered(file, id, input);
        QCOMPARE(edit.text.toUtf8(), file);
        QVERIFY(edit.issue && !edit.issue->text.isEmpty());
        QCOMPARE(edit.issue->fixInput, fix);
        QVERIFY(fix.isEmpty() || !entered(file, id, fix).issue);
    }

    void aLintResultIsAtItsFieldWithAFixInItsUnit_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("fix");
        QTest::newRow("short token") << with("54000", "15000") << u"token"_s << u"Set to 21 s"_s;
        QTest::newRow("no totem") << with("<totem token=\"54000\"/>", "") << u"token"_s
                                  << u"Set to 21 s"_s;
        QTest::newRow("unit in the file")
            << with("54000", "54 s") << u"token"_s << u"Set to 54 s"_s;
        QTest::newRow("lanplus") << WholeConf::whole << u"node/1/method/0/0/lanplus"_s
                                 << u"Turn on"_s;
        QTest::newRow("slow heuristic")
            << with("-c1 10.8.0.1\"", "-w1 h\" tko=\"9\"") << u"heuristic/0/tko"_s << QString();
        QTest::newRow("same ID") << with("nodeid=\"2\"", "nodeid=\"1\"") << u"node/1/nodeid"_s
                                 << QString();
        QTest::newRow("no address")
            << with("10.7.0.12", "") << u"node/1/method/0/0/ipaddr"_s << QString();
        QTest::newRow("consensus")
            << QByteArray(pair).replace("3000", "5000") << u"consensus"_s << u"Set to 6 s"_s;
    }

    void aLintResultIsAtItsFieldWithAFixInItsUnit()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, id);
        QFETCH(QString, fix);
        const FormReview review = reviewOf(file, file);
        QCOMPARE(review.form.field(id)->issues.size(), 1);
        const FormIssue issue = review.form.field(id)->issues.first();
        QCOMPARE(logText(issue.fixTitle), fix);
        if (fix.isEmpty())
            return;
        const QString fixed = issue.fixInput.isEmpty()
            ? applied(QString::fromUtf8(file), issue.fixEdits)
            : entered(file, id, issue.fixInput).text;
        QVERIFY(reviewOf(fixed.toUtf8(), file).form.field(id)->issues.isEmpty());
    }

    void everyCountedResultIsSomewhereInTheForm()
    {
        const FormReview review
            = reviewOf(with("<rm>", "<typo/><rm disabled='1'>"), WholeConf::whole);
        qsizetype shown = 0;
        visitGroups(review.form.root,
                    [&](const FormGroup &group) { shown += group.issues.size(); });
        visitFields(review.form.root,
                    [&](const FormField &field) { shown += field.issues.size(); });
        QVERIFY(review.errors > 0 && review.warnings > 0);
        QCOMPARE(shown, review.errors + review.warnings);
    }

    void aChangeIsWordedAsItsSetting()
    {
        const FormReview review
            = reviewOf(with("54000", "45500")
                           .replace("version=\"7\"", "version=\"8\"")
                           .replace("\"s2\"", "\"s3\"")
                           .replace("<rm>", "<fence_daemon post_join_delay='30'/><rm>"),
                       WholeConf::whole);
        QStringList changes;
        for (const FormChange &change : review.changes)
            changes << logText(change.title) + u" | "_s + logText(change.detail);
        QCOMPARE(changes,
                 QStringList({u"Failures are detected sooner | Token timeout: 54 s → 45.5 s"_s,
                              u"Password (bmc2) | Changed"_s,
                              u"Wait for the peer at startup | 6 s → 30 s"_s}));
        QCOMPARE(review.changes.first().effect, Effect::Cluster);
        QCOMPARE(review.openedVersion + review.version, u"78"_s);
        QVERIFY(review.form.field(u"token"_s)->changed
                && !review.form.field(u"disk/tko"_s)->changed);
    }

    void noTextOfTheFormHasAPassword()
    {
        const QByteArray cman = with("ping -c1", "ipmitool -P hunter2 -H")
                                    .replace("<rm>", "<x secret='hunter2'/><rm>");
        for (const QByteArray &file : {cman, pair}) {
            const FormReview review = reviewOf(file, file == pair ? pair : WholeConf::whole);
            QString all;
            visitFields(review.form.root, [&](const FormField &field) { all += field.stored; });
            visitGroups(review.form.root, [&](const FormGroup &group) {
                for (const FormRow &row : group.rows)
                    all += logText(row.label) + logText(row.note);
            });
            for (const FormChange &change : review.changes)
                all += logText(change.title) + logText(change.detail);
            QVERIFY2(!all.contains(QRegularExpression(u"oboe|hunter2|c2Vj"_s)), qPrintable(all));
        }
    }

    void theVersionFollowsTheDraft()
    {
        for (const QByteArray &file : {WholeConf::whole, pair}) {
            const QString opened = QString::fromUtf8(file);
            const auto versioned = [&](const QString &text) {
                return withDraftVersion({.text = text}, syntaxOf(file), opened, 11);
            };
            const QString draft = versioned(entered(file, u"token"_s, u"70"_s).text);
            QCOMPARE(reviewOf(draft.toUtf8(), file).version, u"12"_s);
            const QString former = file == pair ? u"3"_s : u"54"_s;
            QCOMPARE(versioned(entered(draft.toUtf8(), u"token"_s, former).text), opened);
        }
    }

    void aPairWithoutItsDiskGetsTwoNodeMode()
    {
        const QByteArray text = entered(WholeConf::whole, u"quorum"_s, u"none"_s).text.toUtf8();
        QVERIFY(!text.contains("quorumd") && text.contains("two_node=\"1\"")
                && text.contains("expected_votes=\"1\""));
        QCOMPARE(entered(text, u"quorum"_s, u"disk"_s).recipe, FormRecipe::QuorumDisk);
    }

    void aHugeOrMalformedFileHasAReasonInsteadOfAForm()
    {
        for (const QByteArray &file :
             {WholeConf::whole.chopped(9), pair.chopped(2), QByteArray("<html/>"), QByteArray(),
              with("<rm>", "<rm><!--" + QByteArray(200'000, 'x') + "-->"),
              with("<clusternodes>",
                   "<clusternodes>" + QByteArray("<clusternode/>").repeated(500))}) {
            const SettingsForm form = SettingsForm::of(ConfText::fromBytes(file), syntaxOf(file));
            QVERIFY(!form.file && !form.unavailable.isEmpty());
        }
    }
};

BINOME_TEST(TstSettingsForm)
#include "tst_settingsform.moc"
