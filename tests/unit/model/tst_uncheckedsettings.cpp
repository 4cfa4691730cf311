// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/fitproblems.h"
#include "core/model/health/problemrows.h"
#include "core/parse/corosyncconf.h"
#include "core/parse/pacemakersimulation.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/pvepair.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
QStringList uncheckedIdsOf(const ClusterSnapshot &snapshot)
{
    QStringList subjects;
    for (const Problem &problem : PacemakerPair::freshHealth(snapshot).problems) {
        if (problem.kind == ProblemKind::SettingUnchecked)
            subjects << problem.subject;
    }
    return subjects;
}

// The real probes read these files of /etc/pve.
ClusterSnapshot pvePairWith(const QMap<QString, QByteArray> &files, const QString &shell,
                            QByteArray *output = nullptr)
{
    const Box node;
    node.write(u"/etc/pve/.members"_s, "{\n}\n");
    node.write(u"/etc/pve/storage.cfg"_s, "nfs: shared\n\tserver 10.77.0.99\n\texport /srv\n");
    node.write(u"/etc/pve/nodes/pve1/qemu-server/100.conf"_s, "scsi0: shared:vm-100-disk-0\n");
    node.write(u"/etc/pve/nodes/pve2/qemu-server/101.conf"_s, "scsi0: shared:vm-101-disk-0\n");
    for (auto file = files.cbegin(); file != files.cend(); ++file)
        node.write(u"/etc/pve/"_s + file.key(), *file);
    const QByteArray ha = node.run(u"pve-ha"_s, shell).output;
    PvePair pair;
    pair.moreHaLines = ha.sliced(ha.indexOf('\n') + 1); // the pair has its own time
    pair.storage = node.run(u"guest-storage"_s, shell).output;
    if (output)
        *output = ha + pair.storage;
    return pair.snapshot();
}

QByteArray pairsOf(const QByteArray &element, const QByteArrayList &settings)
{
    QByteArray xml = '<' + element + " id=\"set\">\n";
    for (const QByteArray &setting : settings)
        xml += "  <nvpair id=\"pair\" name=\"" + setting.split('=').first() + "\" value=\""
            + setting.split('=').last() + "\"/>\n";
    return xml + "</" + element + ">\n";
}

QByteArray inElement(const QByteArray &opening, const QByteArray &content)
{
    return '<' + opening + ">\n" + content + "</" + opening.split(' ').first() + ">\n";
}

QByteArray inResource(const QByteArray &content)
{
    return inElement("resources", inElement(R"(primitive id="web" type="nginx")", content));
}

QByteArray outputOfCibProbe(const QByteArray &sections, const QString &shell)
{
    const Box node;
    node.command(u"cibadmin"_s, "cat <<'END'\n" + inElement("configuration", sections) + "END\n");
    return node.run(u"pacemaker-fencer"_s, shell).output;
}

QStringList textsOf(const UncheckedSettings &settings)
{
    QStringList texts;
    for (const UncheckedSetting &setting : settings)
        texts << u"%1 %2=%3 %4"_s.arg(setting.scope, setting.key, setting.value, setting.owner)
                     .trimmed();
    return texts;
}

const QStringList shells{u"dash"_s, u"busybox"_s};
} // namespace

// A setting that Binôme does not know is never taken for harmless.
class TstUncheckedSettings : public QObject
{
    Q_OBJECT
private slots:
    void everyLineOfATableHasAClassAndAReason()
    {
        const QRegularExpression form(
            uR"(^(#.*|\[[a-z-]+\]|(modelled|no effect|not checked): \w.*\.|( +[\w.*-]+(=[\w|#-]+)?)+)$)"_s);
        const QFileInfoList tables = QDir(u":/schema"_s).entryInfoList({u"*.settings"_s});
        QCOMPARE(tables.size(), 3);
        for (const QFileInfo &table : tables) {
            QFile file(table.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly | QIODevice::Text));
            for (const QString &line :
                 QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts))
                QVERIFY2(form.match(line).hasMatch(), qPrintable(line));
        }
    }

    void aProxmoxSettingIsKnownOrKeepsFailoverUnknown_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("unchecked");
        const auto row = [](const char *name, const char *file, const char *text, const char *id) {
            QTest::newRow(name) << QString::fromLatin1(file) << QByteArray(text)
                                << QString::fromLatin1(id);
        };
        row("usual options", "datacenter.cfg",
            "#note: x\nkeyboard: fr\nhttp_proxy: http://u:SECRET@p\nha: shutdown_policy=migrate\n"
            "crs: ha=static,ha-rebalance-on-start=1\nfencing: watchdog\n",
            "");
        row("a new option", "datacenter.cfg", "future: SECRET\n", "datacenter/future");
        row("a new HA option", "datacenter.cfg", "ha: x=1\n", "datacenter/ha.x");
        row("a new value", "datacenter.cfg", "crs: ha=psychic\n", "datacenter/crs.ha=psychic");
        row("hardware fencing", "datacenter.cfg", "fencing: both\n", "datacenter/fencing=both");
        row("usual resources", "ha/resources.cfg",
            "vm: 100\n\tcomment x\n\tmax_restart 2\n\tstate started\n", "");
        row("a new key of two resources", "ha/resources.cfg",
            "vm: 100\n\tweight 1\n\nvm: 101\n\tweight 2\n", "ha/weight");
        row("a new rule", "ha/rules.cfg", "rack-affinity: r\n\tresources vm:100\n\tracks a\n",
            "ha/type=rack-affinity");
        row("a rule with another kind of name", "ha/rules.cfg", "order: r\n\tresources vm:100\n",
            "ha/type=order");
        row("a disabled rule", "ha/rules.cfg", "order: r\n\tdisable 1\n", "");
        row("a new affinity", "ha/rules.cfg",
            "node-affinity: r\n\tresources vm:100\n\tnodes pve1\n\taffinity weak\n",
            "ha/affinity=weak");
        row("a new key of a storage", "storage.cfg", "nfs: shared\n\tapi-token SECRET\n",
            "storage/api-token");
        row("a plugin", "storage.cfg", "array2: shared\n\tshared 1\n\ttoken SECRET\n",
            "storage/type=array2");
        row("a storage without disks", "storage.cfg", "nfs: shared\n\npbs: b\n\tfuture 1\n", "");
        row("a new key of a job", "replication.cfg", "local: 102-0\n\ttarget pve2\n\tmode x\n",
            "replication/mode");
    }

    void aProxmoxSettingIsKnownOrKeepsFailoverUnknown()
    {
        QFETCH(const QString, file);
        QFETCH(const QByteArray, text);
        QFETCH(const QString, unchecked);
        for (const QString &shell : shells) {
            QByteArray output;
            const ClusterSnapshot snapshot = pvePairWith({{file, text}}, shell, &output);
            QCOMPARE(uncheckedIdsOf(snapshot).join(u' '), unchecked);
            QCOMPARE(PacemakerPair::freshHealth(snapshot).nextFailure.state,
                     unchecked.isEmpty() ? VerdictState::Ok : VerdictState::Unknown);
            QVERIFY(!output.contains("SECRET"));
        }
    }

    void theHeadlineNamesEachSettingAsItIsWritten()
    {
        const ClusterSnapshot snapshot
            = pvePairWith({{u"datacenter.cfg"_s, "future: 1\n"},
                           {u"ha/rules.cfg"_s, "rack-affinity: r\n\tresources vm:100\n"}},
                          u"dash"_s);
        const QString headline = logText(PacemakerPair::freshHealth(snapshot).nextFailure.headline);
        QVERIFY2(headline.endsWith(u"future (also affected: type=rack-affinity)"),
                 qPrintable(headline));
    }

    void anAcceptedSettingCountsAsChecked()
    {
        ClusterSnapshot snapshot
            = pvePairWith({{u"datacenter.cfg"_s, "one: 1\ntwo: 2\n"}}, u"dash"_s);
        QVERIFY(hasUncheckedSettings(snapshot));
        QCOMPARE(failoverWithoutUncheckedSettings(snapshot).state, VerdictState::Ok);
        QList<Acceptance> decisions;
        for (const Problem &problem : PacemakerPair::freshHealth(snapshot).problems) {
            if (problem.kind != ProblemKind::SettingUnchecked)
                continue;
            QCOMPARE(PacemakerPair::freshHealth(snapshot).nextFailure.state, VerdictState::Unknown);
            decisions << Acceptance{.problem = problem.id(), .state = problem.state};
            snapshot.acceptedSettings = acceptedSettingsOf(decisions, PvePair::at());
        }
        QCOMPARE(decisions.size(), 2);
        QCOMPARE(PacemakerPair::freshHealth(snapshot).nextFailure.state, VerdictState::Ok);
    }

    void aSettingIsListedBesideAFaultThatBlocksTheFailover()
    {
        PvePair pair;
        pair.moreHaLines = "datacenter.cfg:future:\n";
        pair.thirdVote = "A,NV,NMW";
        const Health health = PacemakerPair::freshHealth(pair.snapshot());
        QCOMPARE(health.nextFailure.state, VerdictState::Warning);
        QVERIFY(problemSummaryOf(health.problems)
                    .openRowOf(u"failover.settingUnchecked:datacenter/future"_s));
    }

    void aPacemakerSettingIsKnownOrReported_data()
    {
        QTest::addColumn<QByteArray>("cib");
        QTest::addColumn<QString>("unchecked");
        const auto options = [](const QByteArrayList &settings) {
            return inElement("crm_config", pairsOf("cluster_property_set", settings));
        };
        QTest::newRow("usual options")
            << options({"dc-version=2.1", "no-quorum-policy=Freeze", "enable-startup-probes=yes",
                        "db_REPL_INFO=SECRET"})
            << "";
        QTest::newRow("a new option") << options({"future=SECRET"}) << "cluster-option future=";
        QTest::newRow("a new policy")
            << options({"no-quorum-policy=wait"}) << "cluster-option no-quorum-policy=wait";
        QTest::newRow("no probes")
            << options({"enable-startup-probes=no"}) << "cluster-option enable-startup-probes=no";
        QTest::newRow("a new meta-attribute")
            << inResource(pairsOf("meta_attributes", {"target-role=Started", "future=SECRET"}))
            << "meta-attribute future= web";
        QTest::newRow("a new default")
            << inElement("rsc_defaults", pairsOf("meta_attributes", {"future=1"}))
            << "meta-attribute future=";
        QTest::newRow("a new default of operations")
            << inElement("op_defaults", pairsOf("meta_attributes", {"timeout=60", "future=1"}))
            << "operation-option future=";
        QTest::newRow("the parameters of an agent")
            << inResource(pairsOf("instance_attributes", {"password=SECRET", "future=1"})) << "";
        QTest::newRow("a fence action that stops nothing")
            << inResource(pairsOf("instance_attributes", {"pcmk_reboot_action=metadata"}))
            << "fence-parameter pcmk_reboot_action=metadata web";
        QTest::newRow("an alert") << inElement("alerts",
                                               pairsOf("meta_attributes", {"timestamp-format=x"}))
                                  << "";
        QTest::newRow("a ticket after a comment")
            << inElement("constraints", "<!--# two\n<lines>\n-->\n<rsc_ticket id=\"t\"/>\n")
            << "cib-element rsc_ticket=";
    }

    void aPacemakerSettingIsKnownOrReported()
    {
        QFETCH(const QByteArray, cib);
        QFETCH(const QString, unchecked);
        for (const QString &shell : shells) {
            const QByteArray output = outputOfCibProbe(cib, shell);
            const Expected<PacemakerConfig> config = parsePacemakerConfig(output);
            QVERIFY2(config, output.constData());
            QCOMPARE(textsOf(config->unchecked).join(u','), unchecked);
            QVERIFY(!output.contains("SECRET"));
        }
    }

    void aPacemakerSettingKeepsFailoverUnknown()
    {
        PacemakerPair::Outputs outputs;
        QCOMPARE(PacemakerPair::freshHealth(outputs.snapshot()).nextFailure.state,
                 VerdictState::Ok);
        for (auto &probes : outputs.byNode)
            probes[u"pacemaker-fencer"_s] += "== configuration\n<configuration/>\n"
                                             "== settings\ncib-element\trsc_ticket\t\t\n";
        const Verdict failover = PacemakerPair::freshHealth(outputs.snapshot()).nextFailure;
        QCOMPARE(failover.state, VerdictState::Unknown);
        QVERIFY(logText(failover.headline).contains(u"rsc_ticket"));
    }

    void aQuorumSettingIsKnownOrReported_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("unchecked");
        QTest::newRow("usual") << "two_node: 1\nwait_for_all: 0\nallow_downscale: 0\n"_ba
                               << "";
        QTest::newRow("a new key") << "future: 1\n"_ba
                                   << "quorum future=";
        QTest::newRow("a new algorithm") << "device {\nnet {\nalgorithm: test\n}\n}\n"_ba
                                         << "quorum device.net.algorithm=test";
        QTest::newRow("heuristics") << "device {\nheuristics {\nmode: on\nexec_ping: x\n}\n}\n"_ba
                                    << "quorum device.heuristics.mode=on";
    }

    void aQuorumSettingIsKnownOrReported()
    {
        QFETCH(const QByteArray, lines);
        QFETCH(const QString, unchecked);
        const Expected<ClusterConfig> config
            = parseCorosyncConf("totem {\nfuture: 1\n}\nquorum {\n" + lines + "}\n");
        QVERIFY(config);
        QCOMPARE(textsOf(config->unchecked).join(u','), unchecked);
    }
};

BINOME_TEST(TstUncheckedSettings)
#include "tst_uncheckedsettings.moc"
