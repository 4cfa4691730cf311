// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/recordedmoment.h"

#include "core/collect/acceptancesresult.h"
#include "core/collect/probestream.h"
#include "core/diagnostics/redactor.h"

#include <QBuffer>

#include <algorithm>

namespace Core
{
namespace
{
void redactProbeResult(QString &text, const Redactor &redactor)
{
    text = QString::fromUtf8(redactor(text.toUtf8()));
}

void redactProbeResult(Message &message, const Redactor &redactor)
{
    for (Argument &argument : message.args) {
        if (auto *text = std::get_if<QString>(&argument))
            redactProbeResult(*text, redactor);
        else if (auto *parts = std::get_if<MessageList>(&argument))
            std::for_each(parts->begin(), parts->end(),
                          [&](Message &item) { redactProbeResult(item, redactor); });
    }
}

void redactProbeResult(std::optional<Error> &error, const Redactor &redactor)
{
    if (!error)
        return;
    redactProbeResult(error->what, redactor);
    redactProbeResult(error->detail, redactor);
}

void redactProbeResult(ProbeResult &answer, const Redactor &redactor, const QByteArrayList &sums)
{
    for (qsizetype i = 0; i < sums.size(); ++i)
        answer.output.replace(sums[i], QByteArray::number(i).rightJustified(sums[i].size(), '0'));
    answer.output = redactor(answer.output);
    answer.errors = redactor(answer.errors);
    redactProbeResult(answer.error, redactor);
}

QByteArray probeResultText(const ProbeResult &result)
{
    QByteArray text = result.output;
    if (result.exitCode != 0)
        text += "\n-- exit status " + QByteArray::number(result.exitCode) + '\n';
    text += result.errors;
    if (result.error)
        text += "\n-- " + logText(result.error->what).toUtf8() + '\n';
    return text;
}
} // namespace

RecordedMoment captureMoment(const SnapshotStore &store,
                             const QList<MachineProbe> &machineProbeList, const Clock &clock)
{
    const SnapshotPtr known = store.current();
    RecordedMoment moment{{known->clusterName, clock.now(), {}}, {}};
    for (const Machine &machine : known->machines) {
        moment.header.machines << RecordedMachine{machine.name, machine.kind, machine.address};
        moment.records << Record{{}, RecordedContact{machine.name, machine.contact}};
    }
    for (const auto &[machine, probe] : machineProbeList) {
        const ProbeResult answer = store.evidence(machine, probe.id);
        if (!answer.machine.isEmpty())
            moment.records << Record{{}, answer};
        const std::optional<LastSeen> seen = store.lastSeen(machine, probe.id);
        if (seen && seen->overdue && !answer.error)
            moment.records << Record{
                {}, missingProbeResult(machine, probe, clock, probeTimeoutError(probe))};
    }
    if (const std::optional<ProbeResult> accepted = acceptancesResult(*known, clock.now()))
        moment.records << Record{{}, *accepted};
    return moment;
}

QList<BundledText> probeOutputsOf(const QList<Record> &records)
{
    QList<BundledText> outputs;
    for (const Record &record : records) {
        const auto *answer = std::get_if<ProbeResult>(&record.what);
        if (!answer)
            continue;
        const QString name = answer->probe.text();
        if (outputs.isEmpty() || outputs.last().machine != answer->machine
            || outputs.last().name != name)
            outputs << BundledText{answer->machine, name, {}};
        outputs.last().bytes += probeResultText(*answer);
    }
    return outputs;
}

QByteArray recordingOf(RecordedMoment moment, const QByteArrayList &secrets,
                       const QByteArrayList &sums)
{
    const Redactor redactor(secrets);
    QBuffer file;
    file.open(QIODevice::WriteOnly);
    RecordingWriter writer(file, moment.header);
    for (Record &record : moment.records) {
        if (auto *contact = std::get_if<RecordedContact>(&record.what))
            redactProbeResult(contact->contact.error, redactor);
        else
            redactProbeResult(std::get<ProbeResult>(record.what), redactor, sums);
        writer.add(record);
    }
    writer.finish();
    return file.data();
}
} // namespace Core
