// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QString question
    = u"pvesh get /nodes/pve1/qemu/100/migrate --target pve2 --output-format json"_s;

ActionPlan planGuestMigration(int vmid, const PvePair &pair = {})
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = vmid;
    return planVerb(verb, pair.snapshot());
}

// Runs the preflight query with the given pvesh output, and keeps its error and its messages.
struct PreflightRunFixture {
    explicit PreflightRunFixture(const CommandOutput &output)
    {
        FakeShell shell(PvePair().snapshot());
        shell.answers[question] = output;
        const ActionPlan plan = planGuestMigration(100);
        const Expected<void> done = plan.steps.front().execute(shell);
        for (const StepProgress &one : std::as_const(shell.progressReports))
            progressReports += logText(one.text);
        if (!done)
            error = done.error();
    }
    std::optional<Error> error;
    QString progressReports;
};
CommandOutput json(const QByteArray &members)
{
    return {0, "{\"running\":1," + members + "}\n", {}, {}};
}
} // namespace

// Before a migration, Proxmox VE is asked whether the guest can move.
class TstPreflightStep : public QObject
{
    Q_OBJECT
private slots:
    void preflightPrecedesTheMigration();
    void aFailedPreflightAbortsThePlan_data();
    void aFailedPreflightAbortsThePlan();
    void localDisksAndDependentGuestsAreReported();
    void anUnavailablePreflightDoesNotBlock_data();
    void anUnavailablePreflightDoesNotBlock();
};

void TstPreflightStep::preflightPrecedesTheMigration()
{
    const auto previews = [](const ActionPlan &plan) {
        QStringList all;
        for (const Step &step : plan.steps)
            all << step.info.preview;
        return all;
    };
    QCOMPARE(previews(planGuestMigration(100)),
             QStringList({question, u"ha-manager migrate vm:100 pve2"_s}));
    PvePair pair;
    pair.running[0] = "100\n102\n"; // outside of HA
    pair.storage += "nodes/pve1/qemu-server/102.conf:scsi0: shared:vm-102-disk-0,size=8G\n";
    const ActionPlan plain = planGuestMigration(102, pair);
    QVERIFY2(!plain.blocked(), PvePair::planSummaryText(plain).constData());
    QCOMPARE(previews(plain).mid(1),
             QStringList({QString(question).replace(u"100"_s, u"102"_s),
                          u"qm migrate 102 pve2 --online"_s}));
    QVERIFY(!plain.steps[1].info.pointOfNoReturn);
}

void TstPreflightStep::aFailedPreflightAbortsThePlan_data()
{
    QTest::addColumn<CommandOutput>("answer");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, const QByteArray &members, const char *reason) {
        QTest::newRow(name) << json(members) << QString::fromUtf8(reason);
    };
    row("a device", R"("local_resources":["hostpci0","virtiofs"])",
        "it uses local devices on pve1: hostpci0, virtiofs");
    row("an image", R"("local_disks":[{"cdrom":1,"volid":"local:iso/debian.iso"}])",
        "its CD drive contains local:iso/debian.iso, which is local to pve1; eject it");
    row("a storage", R"("not_allowed_nodes":{"pve2":{"unavailable_storages":["fast"]}})",
        "storage fast is not enabled for node pve2 in storage.cfg");
    row("a mapping", R"("not_allowed_nodes":{"pve2":{"unavailable-resources":["usb0"]}})",
        "no mapping exists on pve2 for its devices: usb0");
    row("two reasons",
        R"("local_resources":["usb1"],"not_allowed_nodes":{"pve2":{"blocking-ha-resources":[
{"sid":"vm:101","cause":"resource-affinity"}]}})",
        "an HA rule keeps it separate from vm:101; it uses local devices on pve1: usb1");
    row("a reason of tomorrow", R"("not_allowed_nodes":{"pve2":{"full-moon":1}})",
        "the reported reason is “full-moon”");
    row("no reason", R"("allowed_nodes":["pve3"],"not_allowed_nodes":{})", "no reason reported");
    QTest::newRow("a lock") << CommandOutput{255, {}, "VM is locked (backup)\n", {}}
                            << u"VM is locked (backup)"_s;
}

void TstPreflightStep::aFailedPreflightAbortsThePlan()
{
    QFETCH(const CommandOutput, answer);
    QFETCH(const QString, reason);
    const PreflightRunFixture asked(answer);
    QVERIFY(asked.error);
    QCOMPARE(asked.error->kind, ErrorKind::Refused);
    const QString words = logText(asked.error->what);
    QVERIFY2(words.startsWith(u"Proxmox VE does not allow migrating "_s), qPrintable(words));
    QVERIFY2(words.endsWith(u" to pve2: "_s + reason), qPrintable(words));
}

void TstPreflightStep::localDisksAndDependentGuestsAreReported()
{
    const PreflightRunFixture asked(
        json(R"("allowed_nodes":["pve2"],"not_allowed_nodes":{"pve2":{}},
"local_disks":[{"volid":"local-zfs:vm-100-disk-0","size":8589934592}],
"dependent-ha-resources":["vm:101"])"));
    QVERIFY2(!asked.error, asked.error ? qPrintable(logText(asked.error->what)) : "");
    QVERIFY2(asked.progressReports.contains(u"local-zfs:vm-100-disk-0 (8.0 GiB)"_s),
             qPrintable(asked.progressReports));
    QVERIFY2(asked.progressReports.contains(u"HA will also migrate these guests: vm:101"_s),
             qPrintable(asked.progressReports));
    const PreflightRunFixture plain(json(R"("local_disks":[],"local_resources":[])"));
    QVERIFY(!plain.error && plain.progressReports.isEmpty());
}

void TstPreflightStep::anUnavailablePreflightDoesNotBlock_data()
{
    QTest::addColumn<CommandOutput>("answer");
    QTest::addColumn<QString>("why");
    const auto row = [](const char *name, int exit, const char *out, const char *err) {
        QTest::newRow(name) << CommandOutput{exit, out, err, {}}
                            << QString::fromUtf8(*err ? err : "JSON");
    };
    row("no pvesh", 127, "", "sh: 1: exec: pvesh: not found");
    row("before 6.0", 255, "", "no 'get' handler for '/nodes/pve1/qemu/100/migrate'");
    row("other output", 0, "200 OK\n", "");
}

void TstPreflightStep::anUnavailablePreflightDoesNotBlock()
{
    QFETCH(const CommandOutput, answer);
    QFETCH(const QString, why);
    const PreflightRunFixture asked(answer);
    QVERIFY2(!asked.error, asked.error ? qPrintable(logText(asked.error->what)) : "");
    QVERIFY2(asked.progressReports.contains(why), qPrintable(asked.progressReports));
}

BINOME_TEST(TstPreflightStep)
#include "tst_preflightstep.moc"
