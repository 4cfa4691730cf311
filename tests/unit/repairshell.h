// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repairplan.h"
#include "core/parse/repairrecordjson.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/unit/splitsample.h"

#include <QCryptographicHash>
#include <QTest>

#include <functional>

#define VERIFY_DONE(expression)                                                                    \
    do {                                                                                           \
        const Testing::FakeRun finished = (expression);                                            \
        QVERIFY2(finished.done(), Sample::describeFakeRun(finished).constData());                  \
    } while (false)

#define VERIFY_FAILS(expression, text)                                                             \
    do {                                                                                           \
        const QByteArray reason = Sample::describeFakeRun(expression);                             \
        QVERIFY2(reason.contains(text), reason.constData());                                       \
    } while (false)

#define VERIFY_FINDING(expression, severity, id)                                                   \
    do {                                                                                           \
        const Core::ActionPlan &checked = (expression);                                            \
        QVERIFY2(Sample::has(checked, Core::Severity::severity, id),                               \
                 Sample::dumpPlan(checked).constData());                                           \
    } while (false)

namespace Sample
{
inline const QString disk100 = QStringLiteral("/dev/r1vg/vm-100-disk-1");
inline const QString disk101 = QStringLiteral("/dev/r1vg/vm-101-disk-1");
inline const QString copy101 = QStringLiteral("/var/saved/r1-node2-r1vg-vm-101-disk-1.raw");

inline void setOption(ClusterSnapshot &s, int id, const char *key, const char *value)
{
    s.machines[node(id)].drbdConfig.value->resources.first().settings[QLatin1String(key)].value
        = QString::fromLatin1(value);
}

inline void setPolicy(ClusterSnapshot &s, const char *noPrimary, const char *onePrimary)
{
    for (const int id : {1, 2}) {
        setOption(s, id, "net/after-sb-0pri", noPrimary);
        setOption(s, id, "net/after-sb-1pri", onePrimary);
    }
}

inline void logTask(ClusterSnapshot &s, int id, const GuestTask &task)
{
    Observed<GuestTasks> &tasks = s.machines[node(id)].guestTasks;
    tasks = observedFact(node(id), "guest-tasks", tasks.value.value_or(GuestTasks()) << task);
}

// Adds data, files, UUIDs and repair records to FakeShell. The contents of a device or file are
// represented by a label, which is initially the name of the node.
class RepairShell : public Testing::FakeShell
{
public:
    explicit RepairShell(ClusterSnapshot start = bothWrote()) : FakeShell(std::move(start))
    {
        patience = 300;
    }

    Expected<CommandOutput> run(const NodeName &on, const Command &asked) override
    {
        const bool discards = asked.arguments.contains(u"--discard-my-data");
        Expected<CommandOutput> output
            = discards && reverses ? connectBackwards(on, asked) : FakeShell::run(on, asked);
        if (!output || output->exitCode != 0
            || answers.contains(QString::fromUtf8(shownLine(asked))))
            return output;
        if (discards)
            overwrite(reverses ? peerOf(snap, on) : on);
        apply(on, asked);
        if (const QByteArray printed = outputOf(on, asked); !printed.isEmpty())
            output->out = printed;
        return output;
    }

    Testing::FakeRun perform(const ActionPlan &plan)
    {
        if (plan.blocked())
            return {.error = Error{ErrorKind::Refused,
                                   message("Blocked: %1", {QString::fromUtf8(dumpPlan(plan))}),
                                   {}}};
        return runPlan(plan, *this);
    }
    Testing::FakeRun repair(const RepairRequest &request = saving(2))
    {
        return perform(planRepair(request, snap));
    }
    // Runs `event` before each command that contains `text`.
    void before(const QString &text, const std::function<void()> &event)
    {
        beforeCommand = [text, event](FakeShell &, const QString &line) {
            if (line.contains(text))
                event();
        };
    }

    QByteArray read(const NodeName &on, const QString &path) const
    {
        return m_contents.value({on, path}, on.text().toUtf8());
    }
    void write(const NodeName &on, const QString &path, const QByteArray &label)
    {
        m_contents.insert({on, path}, label);
    }
    bool hasSent(const char *text) const { return !sent.filter(QLatin1String(text)).isEmpty(); }
    bool runs(int id, int guest) const
    {
        return snap.machines[node(id)].running.value.value_or(RunningGuests()).ids.contains(guest);
    }

    bool reverses = false; // DRBD's policy overrides --discard-my-data
    QByteArray runningOptions; // options printed by drbdsetup show
    QByteArray folderRow = "/dev/sda3 ext4 99 9 90000000 10% /\n";
    qint64 fileBytes = 8LL << 30; // the size of every copy and backing disk
    QMap<NodeName, QByteArray> uuids{{node(1), "A1A1A1A1A1A1A1A1"}, {node(2), "B2B2B2B2B2B2B2B3"}};

private:
    Expected<CommandOutput> connectBackwards(const NodeName &on, const Command &connect)
    {
        Command plain = connect;
        plain.arguments.removeAll(u"--discard-my-data");
        side(on, r1.text()).disk = DiskState::UpToDate;
        return FakeShell::run(peerOf(snap, on), connect).and_then([&](const CommandOutput &) {
            return FakeShell::run(on, plain);
        });
    }

    void overwrite(const NodeName &target)
    {
        const NodeName source = peerOf(snap, target);
        uuids[target] = uuids[source];
        for (const LogicalVolume &volume :
             snap.machines[source].logicalVolumes.value.value_or(LogicalVolumes())) {
            const QString device = QStringLiteral("/dev/") + pathOf(volume);
            write(target, device, read(source, device));
        }
    }

    void store(const NodeName &on, const RepairRecord &record)
    {
        RepairRecords all = snap.machines[on].repairRecords.value.value_or(RepairRecords());
        all.removeIf([&record](const RepairRecord &one) {
            return one.resource == record.resource && one.number == record.number;
        });
        snap.machines[on].repairRecords = Sample::observedFact(on, "repair-records", all << record);
    }

    void changeVolume(const NodeName &on, const QStringList &words)
    {
        for (LogicalVolume &volume : *snap.machines[on].logicalVolumes.value) {
            if (pathOf(volume) != words.last())
                continue;
            if (words.first() == u"-an")
                volume.attributes = QStringLiteral("-wi-----");
            if (words.first() == u"-L")
                volume.size = fromKiB(words.at(1).chopped(1).toLongLong());
        }
    }

    void apply(const NodeName &on, const Command &command)
    {
        const QStringList &words = command.arguments;
        for (const RepairRecord &record :
             parseRepairRecords(command.input).value_or(RepairRecords()))
            store(on, record);
        if (command.program == u"lvchange" || command.program == u"lvextend")
            changeVolume(on, words);
        if (words.value(0) == u"outdate")
            side(on, words.last()).disk = DiskState::Outdated;
        if (words.value(0) == u"invalidate")
            side(on, words.last()).disk = DiskState::Inconsistent;
        const qsizetype input = command.program == u"dd" ? 0 : 3;
        if (!words.value(input).startsWith(u"if="))
            return;
        const QString to = words.at(input + 1).mid(3);
        write(on, to, read(on, words.at(input).mid(3)));
        if (to.startsWith(u"/dev/"))
            write(peerOf(snap, on), to, read(on, to));
    }

    QByteArray outputOf(const NodeName &on, const Command &command) const
    {
        const QString path = command.arguments.value(3);
        if (command.shownAs.endsWith(u"sha256sum"))
            return QCryptographicHash::hash(read(on, path), QCryptographicHash::Sha256).toHex();
        if (command.arguments.value(0) == u"get-gi")
            return uuids[on] + ":5A41C1CC570F5207:0000000000000004:0000000000000000:1:1:0:0\n";
        if (command.program == u"drbdsetup")
            return runningOptions + "volume 0 {\n device minor 1;\n disk \"/dev/vdb\";\n}\n";
        if (command.program == u"stat" || command.program == u"blockdev")
            return QByteArray::number(fileBytes);
        if (path.startsWith(u"/sys/block/"))
            return QByteArray::number(fileBytes / 512);
        return command.program == u"df" ? folderRow : QByteArray();
    }

    QMap<std::pair<NodeName, QString>, QByteArray> m_contents;
};
} // namespace Sample
