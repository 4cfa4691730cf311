// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/log.h"
#include "core/base/secretpatterns.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
QByteArray contentsAt(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// A machine with binome-query and the links that docs/security.md lists. Its tools and sudo are
// stubs, which log the calls that arrive and the calls that are refused.
class RestrictedMachine
{
public:
    RestrictedMachine()
    {
        const QByteArray bin = quoted(box.root() + u"/bin"_s);
        QByteArray program = contentsAt(source(u"resources/node/binome-query"_s));
        program.replace("PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                        "PATH=" + bin + "/real:/usr/bin:/bin");
        program.replace("sudo -n /usr/local/lib/binome", bin + "/sudo " + bin);
        box.command(u"binome-query"_s, program);
        box.command(u"sudo"_s,
                    "SUDO_USER=monitor \"$@\"; s=$?\n[ $s != 126 ] || echo \"$*\" >>"
                        + quoted(box.root() + u"/refused"_s) + "\nexit $s");
        const QString manual = QString::fromUtf8(contentsAt(source(u"docs/security.md"_s)));
        QString list = manual.section(u"for tool in "_s, 1).section(u';', 0, 0);
        tools = list.remove(u'\\').simplified().split(u' ');
        for (const QString &tool : std::as_const(tools)) {
            setOutput(tool, "r0");
            QFile::link(u"binome-query"_s, box.root() + u"/bin/"_s + tool);
        }
    }

    void setOutput(const QString &tool, const QByteArray &output) const
    {
        box.command(u"real/"_s + tool,
                    "echo \"${0##*/} $*$CIB_shadow\" >>" + quoted(box.root() + u"/calls"_s)
                        + "\necho " + quoted(QString::fromUtf8(output)));
    }

    Run sudo(const QString &program, const QStringList &arguments) const
    {
        QProcess process;
        process.start(u"env"_s,
                      QStringList{u"CIB_file=copy"_s, u"CIB_shadow=other"_s,
                                  box.root() + u"/bin/sudo"_s, box.root() + u"/bin/"_s + program}
                          + arguments);
        if (!process.waitForFinished())
            return {};
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    QByteArray calls() const { return contentsAt(box.root() + u"/calls"_s); }
    QByteArray refusals() const { return contentsAt(box.root() + u"/refused"_s); }

    Box box;
    QStringList tools;
};
} // namespace

class TstReadOnlyLogin : public QObject
{
    Q_OBJECT
private slots:
    void noProbeIsRefused()
    {
        const RestrictedMachine node;
        node.box.write(u"/proc/drbd"_s, "version: 9.2.0 (api:2)\n");
        node.box.write(u"/sys/module/dm_thin_pool/refcnt"_s, "1\n");
        node.box.command(u"crm_simulate"_s, "exit 0");
        node.box.command(u"ipmitool"_s, "exit 0");
        node.box.command(u"pacemakerd"_s, "exit 0");
        node.setOutput(u"cibadmin"_s, "<node id=\"2\" uname=\"peer\"/>");
        QStringList ids{u"qnetd"_s};
        for (const char *name :
             {"drbd8", "drbd9", "lvm", "iscsi", "corosync", "pacemaker", "host"}) {
            QVERIFY2(provider(name), name);
            for (const Probe &probe : provider(name)->probes({machine, MachineKind::Node, {}}))
                ids << probe.id.text();
        }
        for (const QString &id : std::as_const(ids))
            node.box.run(id, u"dash"_s);
        QCOMPARE(node.refusals(), QByteArray());
        for (const char *call :
             {"crm_mon --output", "stonith_admin --list peer", "lvs --no", "corosync-quorumtool -s",
              "drbdadm get-gi r0", "drbdsetup status", "drbdadm dump", "dmsetup status"})
            QVERIFY2(node.calls().contains(call), call);
    }

    void otherCommandsAreRefused_data()
    {
        QTest::addColumn<QStringList>("query");
        for (const char *query : {"",
                                  "sh|-c|id",
                                  "cibadmin|--erase",
                                  "cibadmin|--query|--erase",
                                  "crm_node|-R|n1",
                                  "stonith_admin|--reboot|n2",
                                  "stonith_admin|--list|n2|--reboot|n2",
                                  "stonith_admin|--list|n2 --reboot n2",
                                  "stonith_admin|--list|n2\n--reboot\nn2",
                                  "stonith_admin|--list|-Bn2",
                                  "stonith_admin|--list|",
                                  "drbdadm|down|r0",
                                  "drbdadm|get-gi|-c/tmp/conf",
                                  "drbdsetup|show|*",
                                  "corosync-cfgtool|-R",
                                  "dmesg|-C",
                                  "lvs|--config|x",
                                  "dmsetup|remove_all",
                                  "dmsetup|table|--showkeys",
                                  "iscsiadm|-m|session|-u",
                                  "./dmesg",
                                  "binome|probe|",
                                  "binome|probe|vmlist|x",
                                  "binome|probe|../x",
                                  "binome|probe|-c"})
            QTest::newRow(QByteArray(query).replace('\n', "\\n").prepend('>').constData())
                << QString::fromLatin1(query).split(u'|');
    }

    void otherCommandsAreRefused()
    {
        QFETCH(const QStringList, query);
        const RestrictedMachine node;
        const Run run = node.sudo(u"binome-query"_s, query);
        QCOMPARE(run.exitCode, 126);
        QVERIFY(run.errors.startsWith("This login is read-only"));
        QCOMPARE(node.calls(), QByteArray());
    }

    void theDrbdConfigurationIsReducedToItsFencing()
    {
        const RestrictedMachine node;
        node.setOutput(u"drbdadm"_s,
                       "  shared-secret hidden;\n  fencing resource-only;\n  fence-peer "
                       "\"/sbin/fence -P hidden\";");
        QCOMPARE(node.sudo(u"binome-query"_s, {u"drbdadm"_s, u"dump"_s}).output,
                 "  fencing resource-only;\n  fence-peer \"/sbin/fence\n"_qba);
    }

    void aForbiddenCommandIsAlsoRefusedThroughSudo()
    {
        const RestrictedMachine node;
        QCOMPARE(node.sudo(u"cibadmin"_s, {u"--erase"_s}).exitCode, 126);
        QCOMPARE(node.calls(), QByteArray());
    }

    void theLoginHasThePatternsOfTheConsole()
    {
        const QStringList lines
            = QString::fromUtf8(contentsAt(source(u"resources/node/binome-query"_s))).split(u'\n');
        const QString script = lines.filter(QRegularExpression(u"^secret_"_s)).join(u'\n')
            + uR"(; printf %s "$secret_inside")"_s;
        QProcess shell;
        shell.start(u"sh"_s, {u"-c"_s, script});
        QVERIFY(shell.waitForFinished());
        QCOMPARE(shell.readAllStandardOutput(),
                 embeddedSecretPattern().toUtf8().replace("(?:", "("));
    }

    void secretsInsideValuesAreMasked()
    {
        QByteArray cib = R"(<nvpair name="options" value="credentials=/etc/cifs,bypass=1"/>)";
        QByteArray expected = cib;
        for (const char *value :
             {"username=backup,password=hush,ro", "host=a password = 'x hush'", "user=a,pass=hush",
              "username=a%hush", "postgres://a:hush@db/x", "--password hush", "-e API_KEY=hush",
              "Uid=a;Pwd=hush", "/ping?token=hush", "Authorization: Bearer hush"}) {
            cib += "\n<nvpair name=\"options\" value=\"" + QByteArray(value) + "\"/>";
            expected += "\n<nvpair name=\"options\" value=\"***\"/>";
            QVERIFY2(!redacted(value).contains("hush"), value);
        }
        const RestrictedMachine node;
        node.setOutput(u"cibadmin"_s, cib);
        QCOMPARE(node.sudo(u"binome-query"_s, {u"cibadmin"_s, u"--query"_s}).output.trimmed(),
                 expected);
        QCOMPARE(redacted(cib), expected);
    }

    void aMaskedReportKeepsItsExitStatus()
    {
        const RestrictedMachine node;
        node.box.command(u"real/crm_mon"_s,
                         "echo '<failure exitreason=\"-o pass=hush\"/>'; exit 102");
        const Run run = node.sudo(u"binome-query"_s, {u"crm_mon"_s, u"--as-xml"_s});
        QCOMPARE(run.output, "<failure exitreason=\"***\"/>\n");
        QCOMPARE(run.exitCode, 102);
    }

    void secretsAndTheEnvironmentAreNotPassedOn()
    {
        const RestrictedMachine node;
        node.setOutput(
            u"cibadmin"_s,
            "<nvpair value=\"a\" name=\"Password\"/>\n<nvpair name=\"ip\" value=\"b\"/>\n"
            "<op op-digest=\"c\" op-secure-digest=\"d\"/>\n<op op-digest=\"e\"/>");
        QCOMPARE(node.sudo(u"binome-query"_s, {u"cibadmin"_s, u"--query"_s}).output,
                 "<nvpair value=\"***\" name=\"Password\"/>\n<nvpair name=\"ip\" value=\"b\"/>\n"
                 "<op op-digest=\"***\" op-secure-digest=\"d\"/>\n<op op-digest=\"e\"/>\n");
        QCOMPARE(node.calls(), "cibadmin --query\n");
        node.setOutput(u"drbdsetup"_s, "net {\n shared-secret \"s\";\n}");
        QCOMPARE(node.sudo(u"binome-query"_s, {u"drbdsetup"_s, u"show"_s, u"r0"_s}).output,
                 "net {\n}\n");
    }
};

BINOME_TEST(TstReadOnlyLogin)
#include "tst_readonlylogin.moc"
