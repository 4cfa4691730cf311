// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/bundle.h"

#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/clusterconf/secretmask.h"
#include "core/diagnostics/filenames.h"

#include <QSet>
#include <QThreadPool>

namespace Core
{
namespace
{
constexpr auto readme = R"(Diagnostic bundle of Binome.

versions.txt     versions of the program and of this computer
profile.json     connection settings of the cluster
snapshot.binrec  the cluster state at that moment: binome --replay snapshot.binrec
verdicts.txt     the verdicts and problem codes of the snapshot
timeline.txt     recorded events
journal.txt      audit log of the actions run from this computer
program.log      program log
evidence/        the last output of each probe, by machine
cluster.conf/    the configuration files on the nodes

Binome can replay the snapshot on any computer, without a cluster. The same outputs are in
evidence/ as plain text.

Passwords are replaced by ***. The bundle contains host names and addresses: review it before you
share it.
)";

constexpr auto anonymizedReadme = R"(Anonymized diagnostic bundle of Binome.

versions.txt     versions of the program and of this computer
profile.json     the machines of the cluster, without paths and jump hosts
snapshot.binrec  the cluster state at that moment: binome --replay snapshot.binrec
verdicts.txt     the verdicts and problem codes of the original snapshot
evidence/        the outputs in the snapshot as plain text, by machine

Words that start with "zq" or "aq" replace names, logins and other words that are
not known to belong to the cluster's tools. The same word always has the same
replacement. IP addresses are renumbered, except for their last byte. MAC
addresses, UUIDs, checksums and serial numbers are replaced.

The events, the audit log and the program log are left out. Each comment is
replaced by "omitted" and a number, and *** stands for a password.
)";

QByteArray timestampText(const QDateTime &at)
{
    return at.toUTC().toString(Qt::ISODateWithMs).toLatin1();
}

QByteArray timeline(const QList<BundledEvent> &events)
{
    QByteArray text;
    for (const BundledEvent &bundledEvent : events)
        text += timestampText(bundledEvent.at) + ' ' + bundledEvent.event.machine.text().toUtf8()
            + ' ' + logText(bundledEvent.event.text).toUtf8() + '\n';
    return text;
}

QByteArray auditOutcomeText(const JournalEntry &entry)
{
    static constexpr const char *words[]
        = {"done", "not confirmed", "failed", "cancelled", "refused", "unknown"};
    if (!entry.outcome)
        return "not concluded";
    QByteArray text = words[size_t(entry.outcome->kind)];
    if (entry.outcome->error)
        text += ": " + logText(entry.outcome->error->what).toUtf8() + ' '
            + entry.outcome->error->detail.toUtf8();
    return text;
}

QByteArray auditEntryText(const JournalEntry &entry)
{
    QByteArray text = timestampText(entry.at) + ' ' + entry.user.toUtf8() + '@'
        + entry.host.toUtf8() + ' ' + logText(entry.title).toUtf8() + " -> "
        + auditOutcomeText(entry) + '\n';
    if (!entry.reason.isEmpty())
        text += "  reason: " + entry.reason.toUtf8() + '\n';
    for (const JournalStep &step : entry.steps)
        text += "  step: " + logText(step.title).toUtf8() + "  " + step.preview.toUtf8() + '\n';
    for (const JournalLine &line : entry.lines)
        text += "  " + timestampText(line.at) + ' ' + line.machine.text().toUtf8() + ' '
            + line.text.toUtf8() + logText(line.message).toUtf8() + '\n';
    return text;
}

QByteArray auditLogText(const Expected<QList<JournalEntry>> &journal)
{
    if (!journal)
        return "The journal cannot be read: " + logText(journal.error().what).toUtf8() + '\n';
    QByteArray text;
    for (const JournalEntry &entry : *journal)
        text += auditEntryText(entry);
    return text;
}

// Redacts the files that are added and gives them unique names.
class Folder
{
public:
    explicit Folder(const QByteArrayList &secrets) : m_redactor(secrets) { }
    void add(const QString &folder, const QString &name, const QString &suffix,
             const QByteArray &bytes)
    {
        const QString stem = folder + safeFileName(QString::fromUtf8(m_redactor(name.toUtf8())));
        QString uniqueName = stem + suffix;
        for (int i = 2; m_names.contains(uniqueName.toLower());
             ++i) // some file systems ignore case
            uniqueName = stem + u'-' + QString::number(i) + suffix;
        m_names << uniqueName.toLower();
        m_files << ArchiveFile{QStringLiteral("binome-bundle/") + uniqueName, m_redactor(bytes)};
    }
    const QList<ArchiveFile> &files() const { return m_files; }

private:
    const Redactor m_redactor;
    QSet<QString> m_names;
    QList<ArchiveFile> m_files;
};

void addSummaryFiles(Folder &folder, const Bundle &bundle, const QByteArray &readmeText)
{
    const QString text = QStringLiteral(".txt");
    folder.add({}, QStringLiteral("README"), text, readmeText);
    folder.add({}, QStringLiteral("versions"), text, bundle.versions);
    folder.add({}, QStringLiteral("profile"), QStringLiteral(".json"), bundle.profile);
    folder.add({}, QStringLiteral("verdicts"), text, bundle.verdicts);
}

QList<ArchiveFile> filesWithSnapshot(Folder folder, const Bundle &bundle)
{
    for (const BundledText &output : bundle.outputs)
        folder.add(QStringLiteral("evidence/"), output.machine.text() + u'-' + output.name,
                   QStringLiteral(".txt"), output.bytes);
    const ArchiveFile snapshot{QStringLiteral("binome-bundle/snapshot.binrec"), bundle.snapshot};
    return folder.files() + QList<ArchiveFile>{snapshot};
}
} // namespace

QList<ArchiveFile> bundleFiles(const Bundle &bundle)
{
    const QString text = QStringLiteral(".txt");
    Folder folder(bundle.secrets);
    addSummaryFiles(folder, bundle, readme);
    folder.add({}, QStringLiteral("timeline"), text, timeline(bundle.events));
    folder.add({}, QStringLiteral("journal"), text, auditLogText(bundle.journal));
    folder.add({}, QStringLiteral("program"), QStringLiteral(".log"), bundle.programLog.join('\n'));
    for (const BundledText &conf : bundle.confs)
        folder.add(QStringLiteral("cluster.conf/"), conf.machine.text() + u'-' + conf.name,
                   QStringLiteral(".xml"), masked(QString::fromUtf8(conf.bytes)).toUtf8());
    return filesWithSnapshot(folder, bundle);
}

QList<ArchiveFile> anonymizedFiles(const Bundle &bundle)
{
    Folder folder{QByteArrayList()};
    addSummaryFiles(folder, bundle, anonymizedReadme);
    return filesWithSnapshot(folder, bundle);
}

BundleContent completeBundle(const Bundle &bundle)
{
    return {bundle.at,
            bundleFiles(bundle),
            {Message::tr("Passwords are removed. Names, addresses, logins, serial numbers and logs "
                         "are included.")}};
}

Message bundleIsNotSentNote()
{
    return Message::tr("Binôme sends nothing. Review the files before you share them.");
}

QFuture<Expected<void>> saveBundle(const BundleContent &content, const QString &file)
{
    return QtFuture::makeReadyFuture().then(QThreadPool::globalInstance(), [content, file] {
        return buildZipArchive(content.files, content.at)
            .and_then([&file](const QByteArray &archive) {
                return writeAtomically(file, archive, ownerOnly);
            });
    });
}
} // namespace Core
