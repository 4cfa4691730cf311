// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/anonymizedbundle.h"

#include "core/base/username.h"
#include "core/config/clusterprofile.h"
#include "core/diagnostics/pseudonyms.h"
#include "core/model/facts/powerprobe.h"
#include "core/model/facts/vm.h"
#include "core/parse/drbdlog.h"
#include "core/session/recordedmoment.h"
#include "core/session/replayedverdicts.h"

#include <QBuffer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// The parts of a bundle that are anonymized. The others are left out.
struct SharedParts {
    QString versions;
    ClusterProfile profile;
    Recording recording;
};

// The kernel log is free text, but the verdicts depend on the few lines that Binôme reads.
QByteArray recognizedDrbdMessages(const QByteArray &log)
{
    QSet<qsizetype> recognized;
    for (const DrbdLogEntry &entry : parseDrbdLog(log).value_or(DrbdLog()).entries)
        recognized << entry.line;
    QByteArray kept;
    qsizetype number = 0;
    for (const QByteArray &line : log.split('\n')) {
        if (recognized.contains(++number) || line.startsWith("now "))
            kept += line + '\n';
    }
    return kept;
}

SharedParts sharedPartsOf(const Bundle &bundle)
{
    SharedParts parts{.versions = QString::fromUtf8(bundle.versions),
                      .profile = profileFromJson(bundle.profile).value_or(ClusterProfile())};
    QBuffer file;
    file.setData(bundle.snapshot);
    file.open(QIODevice::ReadOnly);
    parts.recording = readRecording(file).value_or(Recording());
    for (Record &record : parts.recording.records) {
        auto *result = std::get_if<ProbeResult>(&record.what);
        if (result && result->probe.text() == u"drbd-log")
            result->output = recognizedDrbdMessages(result->output);
    }
    return parts;
}

// Builds new values field by field, so that a field that is added later is left out.
class PartsRenaming
{
public:
    PartsRenaming(const SharedParts &parts, Pseudonyms &pseudonyms)
        : m_parts(parts), m_pseudonyms(pseudonyms), m_logins{userName()}
    {
        for (const ProfileMachine &machine : parts.profile.machines)
            m_logins << machine.user << machine.bmc.section(u'@', 0, 0);
    }

    SharedParts result()
    {
        const RecordingHeader &header = m_parts.recording.header;
        Recording recording{.header
                            = {m_pseudonyms.replacedName(header.cluster), header.started, {}}};
        for (const RecordedMachine &machine : header.machines)
            recording.header.machines
                << RecordedMachine{renamed(machine.name), machine.kind, renamed(machine.address)};
        for (const Record &record : m_parts.recording.records)
            std::visit(
                [&](const auto &what) {
                    recording.records << Record{record.at, renamed(what)};
                },
                record.what);
        return {renamed(m_parts.versions), renamed(m_parts.profile), recording};
    }

private:
    QString renamed(const QString &text) { return m_pseudonyms.replaced(text); }
    NodeName renamed(const NodeName &name) { return NodeName(renamed(name.text())); }
    QByteArray renamed(const QByteArray &text) { return renamed(QString::fromUtf8(text)).toUtf8(); }

    ClusterProfile renamed(const ClusterProfile &profile)
    {
        ClusterProfile shared{.name = m_pseudonyms.replacedName(profile.name),
                              .ipmiFromWorkstation = profile.ipmiFromWorkstation,
                              .role = profile.role};
        for (const ProfileMachine &machine : profile.machines)
            shared.machines << ProfileMachine{.name = renamed(machine.name),
                                              .kind = machine.kind,
                                              .address = renamed(machine.address),
                                              .port = machine.port,
                                              .user = m_pseudonyms.replacedName(machine.user),
                                              .elevation = machine.elevation,
                                              .legacyAlgorithms = machine.legacyAlgorithms,
                                              .bmc = renamed(machine.bmc)};
        return shared;
    }

    // A recording stores every argument as text. The sentence is one of Binôme's own.
    std::optional<Error> renamed(const std::optional<Error> &error)
    {
        if (!error)
            return std::nullopt;
        Error shared{error->kind, message(error->what.source, {}, error->what.n),
                     renamed(error->detail)};
        for (const Argument &argument : error->what.args) {
            const auto *text = std::get_if<QString>(&argument);
            const QString value = text ? *text : QString();
            shared.what.args << (m_logins.contains(value) ? m_pseudonyms.replacedName(value)
                                                          : renamed(value));
        }
        return shared;
    }

    RecordedContact renamed(const RecordedContact &recorded)
    {
        const Contact &contact = recorded.contact;
        return {renamed(recorded.machine), {contact.state, contact.since, renamed(contact.error)}};
    }

    ProbeResult renamed(const ProbeResult &result)
    {
        const std::optional<NodeName> powered = powerProbeOf(result.probe);
        return {.machine = renamed(result.machine),
                .probe = powered ? powerProbe(renamed(*powered)) : result.probe,
                .exitCode = result.exitCode,
                .output = renamed(result.output),
                .errors = renamed(result.errors),
                .duration = result.duration,
                .at = result.at,
                .error = renamed(result.error)};
    }

    const SharedParts &m_parts;
    Pseudonyms &m_pseudonyms;
    QStringList m_logins;
};

Pseudonyms pseudonymsFor(const SharedParts &parts)
{
    Pseudonyms pseudonyms;
    PartsRenaming(parts, pseudonyms).result();
    const ClusterView view = replayedView(parts.recording);
    QString keptNode;
    for (const NodeName &node : nodesOf(*view.snapshot)) {
        if (pseudonyms.replaced(node.text()) == node.text())
            keptNode = node.text();
    }
    pseudonyms.assign(keptNode);
    for (const GuestView &guest : view.guests) {
        if (isIdFromGuestName(guest.id))
            pseudonyms.replaceNumber(guest.id,
                                     idFromGuestName(pseudonyms.replaced(guest.name.text())));
    }
    return pseudonyms;
}

// The machines, resources, storages, pools and rules whose names consist of public words. The same
// words are keywords elsewhere in the output, so they cannot be replaced.
QStringList unchangedNames(const Recording &recording, Pseudonyms &pseudonyms)
{
    static const QRegularExpression declaration(
        uR"re((?:<(?:resource|group|clone) id="|<(?:service|fencedevice|failoverdomain) [^>]*?\bname=")re"
        R"re(|(?:storage|rules|groups)\.cfg:[\w-]+: |^resource |^ *pool: )([\w.-]+))re"_s,
        QRegularExpression::MultilineOption);
    QStringList names;
    for (const RecordedMachine &machine : recording.header.machines)
        names << machine.name.text();
    for (const BundledText &output : probeOutputsOf(recording.records)) {
        for (const auto &match : declaration.globalMatch(QString::fromUtf8(output.bytes)))
            names << match.captured(1);
    }
    names.removeDuplicates();
    names.removeIf([&](const QString &name) { return pseudonyms.replaced(name) != name; });
    return names;
}

MessageList anonymizationNotes(const SharedParts &original, Pseudonyms &pseudonyms)
{
    MessageList notes{
        Message::tr(
            "Names, addresses, logins and serial numbers are replaced. Passwords, comments, "
            "the events, the audit log and the program log are left out."),
        Message::tr("Guest IDs, sizes, times, versions and the vocabulary of the cluster's tools "
                    "are kept, including in their error messages.")};
    if (const QStringList kept = unchangedNames(original.recording, pseudonyms); !kept.isEmpty())
        notes << Message::tr("These names are kept, because the tools use the same words: %1.",
                             {kept.join(u", "_s)});
    QStringList machines;
    for (const RecordedMachine &machine : original.recording.header.machines) {
        const QString name = machine.name.text();
        if (const QString replacement = pseudonyms.replaced(name); replacement != name)
            machines << name + u" = "_s + replacement;
    }
    if (!machines.isEmpty())
        notes << Message::tr("New names of the machines (this list is not in the bundle): %1.",
                             {machines.join(u", "_s)});
    return notes;
}
} // namespace

BundleContent anonymizedBundle(const Bundle &bundle)
{
    const SharedParts original = sharedPartsOf(bundle);
    Pseudonyms pseudonyms = pseudonymsFor(original);
    const SharedParts shared = PartsRenaming(original, pseudonyms).result();
    const Recording &recording = shared.recording;
    BundleContent content{
        .at = bundle.at,
        .files
        = anonymizedFiles({.versions = shared.versions.toUtf8(),
                           .profile = toJson(shared.profile),
                           .snapshot = recordingOf({recording.header, recording.records}, {}, {}),
                           .verdicts = bundle.verdicts,
                           .outputs = probeOutputsOf(recording.records)}),
        .notes = anonymizationNotes(original, pseudonyms)};
    if (verdictsText(replayedView(recording).health) == bundle.verdicts)
        content.notes << Message::tr("Checked: the anonymized snapshot gives the same verdicts and "
                                     "problems as the original.");
    else
        content.notes << Message::tr("Warning: the anonymized snapshot gives other verdicts or "
                                     "problems than the original. Mention this when you send it.");
    return content;
}
} // namespace Core
