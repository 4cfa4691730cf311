// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/bundle.h"

#include "core/base/whendone.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/diagnostics/machinetools.h"
#include "core/diagnostics/programlog.h"

#include <QCoreApplication>
#include <QMap>

namespace Ctl
{
using namespace Core;

namespace
{
constexpr Option anonymizeOption{
    "--anonymize", "",
    QT_TRANSLATE_NOOP("Core", "Replace names and addresses, and leave out the logs.")};

// One line for each file, except that a folder has one line for all its files.
void printBundleFiles(const QList<ArchiveFile> &files)
{
    QMap<QString, QList<ArchiveFile>> entries;
    for (const ArchiveFile &file : files)
        entries[file.name.section(u'/', 1, 1, QString::SectionIncludeTrailingSep)] << file;
    for (const auto &[name, members] : entries.asKeyValueRange()) {
        Bytes size{0};
        for (const ArchiveFile &file : std::as_const(members))
            size.value += file.bytes.size();
        QString line = QStringLiteral("  %1 %2").arg(name, -16).arg(sizeText(size), 10);
        if (name.endsWith(u'/'))
            line += QStringLiteral("  ")
                + rendered(message(QT_TRANSLATE_N_NOOP("Core", "%n file(s)"), {},
                                   int(members.size())));
        printMessage(message("%1", {line}));
    }
}

int reportBundleResult(const Expected<void> &result, const BundleContent &content,
                       const QString &file)
{
    if (!result) {
        printErrorLine(rendered(result.error().what) + QStringLiteral(": ")
                       + result.error().detail);
        return NotWell;
    }
    printMessage(Message::tr("Saved to %1. Passwords were removed.", {file}));
    printBundleFiles(content.files);
    for (const Message &note : content.notes)
        printMessage(note);
    printMessage(bundleIsNotSentNote());
    return Done;
}

// An unreachable machine is recorded in the bundle, and does not make the command fail.
int runBundle(const CommandLine &line)
{
    const QStringList &arguments = line.operands();
    if (arguments.size() != 2)
        return wrongUsage(Message::tr("expected CLUSTER and FILE"), "bundle");
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(arguments.at(0), "bundle");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    keepProgramLog();
    // As for `status`, because the Failover verdict depends on the fence paths.
    OneCluster cluster(std::get<ClusterProfile>(profile), readOnlyWaitLimit, /*fencePaths=*/true);
    const auto save = [&cluster, file = arguments.at(1)](const BundleContent &content) {
        whenDone(saveBundle(content, file), &cluster,
                 [content, file](const Expected<void> &result) {
                     QCoreApplication::exit(reportBundleResult(result, content, file));
                 });
    };
    const BundleKind kind
        = line.has(anonymizeOption) ? BundleKind::Anonymized : BundleKind::Complete;
    const auto gather = [&cluster, kind, save] {
        whenDone(cluster.session().machineTools().gatherBundle(kind), &cluster, save);
    };
    QObject::connect(&cluster, &OneCluster::ready, &cluster,
                     [&cluster, gather] { cluster.session().readHistory(gather); });
    return QCoreApplication::exec();
}
} // namespace

Subcommand bundleSubcommand()
{
    return {
        .name = "bundle",
        .run = runBundle,
        .summary = QT_TRANSLATE_NOOP("Core", "save a diagnostic bundle for support"),
        .manual = "binomectl-bundle",
        .forms
        = {{"CLUSTER FILE",
            QT_TRANSLATE_NOOP(
                "Core",
                "Poll the cluster once and write a ZIP archive with the snapshot, the output of "
                "every probe, the configuration, the timeline, the audit log and the versions.")}},
        .options = {anonymizeOption},
        .notes = QT_TRANSLATE_NOOP(
            "Core", "Passwords are always removed. Binôme does not send the archive anywhere."),
        .example = "bundle production support.zip"};
}
} // namespace Ctl
