// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/diskhealth.h"
#include "core/parse/hostreport.h"
#include "core/parse/nodeconfiguration.h"
#include "core/parse/nodestorage.h"
#include "core/parse/sbd.h"
#include "core/setup/alerttargets.h"
#include "core/setup/stages.h"
#include "core/stack/corosync/corosyncrestart.h"
#include "core/stack/pve/zfsdisksurvey.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;

namespace
{
QByteArray mutated(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList pieces{"\n",   " ", "\ntime -1\n", "\naddress \n", "\xFF",
                                       "AAAA", ""};
    for (int edits = random.bounded(1, 5); edits > 0; --edits)
        text.replace(random.bounded(int(text.size()) + 1), random.bounded(200),
                     pieces.at(random.bounded(int(pieces.size()))));
    return text;
}
} // namespace

class TstSurveyMutations : public QObject
{
    Q_OBJECT
private slots:
    void survivesDamagedHostSettingsAndInterfaceFiles()
    {
        QRandomGenerator random(20'261'230);
        const QByteArray report
            = "backing 1 512 /dev/sdb\nopen-disk /dev/sdb kvm[7]\nshadowed-interface cross\n";
        const QByteArray file = "auto cross\niface cross inet manual\n bridge_ports a\n";
        const ClusterSnapshot snapshot = SetupSample::snapshot();
        SetupState state = SetupSample::state("installed");
        int accepted = 0;
        for (int round = 0; round < 200; ++round) {
            const QByteArray text = mutated(report.repeated(6) + "checked yes\n", random);
            accepted += int(parseHostSettings(text).has_value());
            for (MachineSurvey &survey : state.surveys)
                survey.facts.insert(
                    parseSurveyFacts("host-settings " + text.toBase64()
                                     + "\ninterface-file 644 /etc/network/interfaces "
                                     + mutated(file.repeated(3), random).toBase64()));
            for (const char *id : {"network", "host-settings"}) {
                const ActionPlan plan = planStage(*stageNamed(QString::fromLatin1(id)),
                                                  StageDirection::Apply, {state, snapshot});
                QVERIFY(plan.blocked() || (!plan.steps.empty() && plan.steps.back().verify));
            }
        }
        QVERIFY(accepted > 0 && accepted < 200);
    }

    void survivesDamagedConfigurationsAndDiskSurveys()
    {
        QRandomGenerator random(20'270'103);
        const QByteArray pool
            = "vdev 0 p ONLINE 0 p\nvdev 1 1 DEGRADED 0 mirror-0\n"
              "vdev 2 2 ONLINE 0 /dev/a3\nvdev 2 3 UNAVAIL 0 3\n"
              "member /dev/a3 /dev/a 3 2 99 512\ncandidate /dev/c\ndisk-probed yes\n";
        int accepted = 0;
        for (int round = 0; round < 200; ++round) {
            const QByteArray items = "package a\n\t1\nguest /etc/a.xml\n\t<a/>\nbridge b\n";
            const auto read = parseNodeConfiguration(mutated(items.repeated(20) + "end\n", random));
            accepted += int(read.has_value());
            QVERIFY(!read || parseNodeConfiguration(nodeConfigurationText(*read)).has_value());
            const auto survey
                = parseZfsDiskSurvey(mutated(pool.repeated(3), random) + "\nsurveyed yes\n", {});
            QVERIFY(survey
                    && (survey->failedGuid.isEmpty() || survey->failedGuid.toULongLong() > 0));
        }
        QVERIFY(accepted > 0 && accepted < 200);
    }

    void survivesDamagedStorageReports()
    {
        QRandomGenerator random(20'270'102);
        int accepted = 0;
        for (int round = 0; round < 200; ++round) {
            const auto damaged
                = [&random](const QByteArray &text) { return mutated(text.repeated(9), random); };
            accepted
                += int(parseNodeStorage(damaged("volume / 95 64 ro\nraid md0 U_\nlinstor 8.3\n"))
                           .has_value());
            accepted += int(
                parseDiskHealth(damaged("sda failing Z1\nbus/0:megaraid,1 asleep\n")).has_value());
            accepted
                += int(parseSbdStatus(
                           damaged("running\nwatchdog 5\ndevice /a\nheader-msgwait 9\nslot a\n"))
                           .has_value());
        }
        QVERIFY(accepted > 0 && accepted < 600);
    }

    void everyPlanIsBlockedOrVerifiable()
    {
        QRandomGenerator random(20'261'226);
        const ClusterSnapshot snapshot = SetupSample::snapshot();
        int runnable = 0;
        for (const char *moment : {"installed", "cluster", "complete"}) {
            const SetupState original = SetupSample::state(moment);
            for (int round = 0; round < 25; ++round) {
                SetupState state = original;
                const NodeName machine = state.spec.machines()[random.bounded(3)];
                const QByteArray text = mutated(SetupSample::captured(moment, machine), random);
                state.surveys.remove(machine);
                state.add(machine, CommandOutput{.out = text}, QDateTime::fromSecsSinceEpoch(0));
                const QList<Stage> &stages = platformOf(state).stages;
                const Stage &stage = stages[round % stages.size()];
                for (const auto direction : {StageDirection::Apply, StageDirection::Undo}) {
                    const ActionPlan plan = planStage(stage, direction, {state, snapshot});
                    QVERIFY(plan.blocked() || (!plan.steps.empty() && plan.steps.back().verify));
                    runnable += int(!plan.blocked());
                }
            }
        }
        QVERIFY(runnable > 0);
    }

    void survivesDamagedWatcherSurveysAndStartupCopies()
    {
        QRandomGenerator random(20'261'231);
        const QByteArray json
            = R"({"pid": 7, "clusters": [{"profile": "a"}], "targets": [{"type": "mail"}, 1]})"
            + QByteArray(900, ' ');
        const QByteArray conf = "totem {\n netmtu: 1500\n}\n" + QByteArray(400, '\n');
        int accepted = 0;
        for (int round = 0; round < 200; ++round) {
            const QByteArray value = mutated(json, random).toBase64();
            const auto watcher
                = parseWatcherState({.out = "pid 7\nconfiguration " + value + "\nstatus " + value
                                         + "\nprofile " + value + " a\nend 1\n"});
            accepted += int(watcher.has_value());
            for (const AlertTarget &target : alertTargetsOf(watcher.value_or(WatcherState())))
                QVERIFY(filesAfterTargetChange({.before = target}, *watcher));
            const auto daemons = parseStartupCopies(
                mutated("\n==> binome-startup-corosync\n" + conf + "\n==> current\n" + conf,
                        random),
                corosyncDaemons());
            QVERIFY(daemons ? daemons->size() <= 1
                            : daemons.error().kind == ErrorKind::ParseFailed);
        }
        QVERIFY(accepted > 0 && accepted < 200);
    }
};

BINOME_TEST(TstSurveyMutations)
#include "tst_surveymutations.moc"
