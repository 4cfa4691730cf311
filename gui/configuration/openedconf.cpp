// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/openedconf.h"

#include "core/action/configuration/activationrequest.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/base/whendone.h"
#include "core/clusterconf/confreader.h"
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/lintfacts.h"
#include "core/clusterconf/reader.h"
#include "core/model/prediction/clusterkind.h"
#include "gui/base/words.h"

#include <QThreadPool>

#include <algorithm>

namespace Gui
{
namespace
{
bool isQuorate(const Core::Machine &machine)
{
    return machine.kind == Core::MachineKind::Node && machine.quorum.value && !machine.quorum.error
        && machine.quorum.value->quorate;
}
} // namespace

OpenedConf::OpenedConf(ClusterSource &source, QObject *parent)
    : QObject(parent), m_source(source), m_snapshot(source.snapshot())
{
}

QString OpenedConf::fileName() const
{
    return Core::kindOf(*m_snapshot).words().configuration;
}

bool OpenedConf::isInPmxcfs() const
{
    return Core::kindOf(*m_snapshot).files().committed.startsWith(u"/etc/pve/");
}

// Prefers a quorate node, like the activation plan. Otherwise any reachable node, for viewing.
Core::NodeName OpenedConf::nodeToQuery() const
{
    Core::NodeName firstReachable;
    for (const Core::Machine &machine : m_snapshot->machines) {
        const bool node = machine.kind == Core::MachineKind::Node;
        const bool hasConfigFile = machine.configFile.value && !machine.configFile.error;
        if (node && hasConfigFile && isQuorate(machine))
            return machine.name;
        if (node && firstReachable.isEmpty()
            && machine.contact.state == Core::ContactState::Connected)
            firstReachable = machine.name;
    }
    return firstReachable;
}

void OpenedConf::follow(const Core::SnapshotPtr &snapshot, bool shouldRead)
{
    m_snapshot = snapshot;
    if (m_open)
        compareWithCommitted();
    else if (shouldRead && !m_error)
        read();
}

void OpenedConf::read()
{
    const Core::NodeName node = nodeToQuery();
    if (m_reading || node.isEmpty())
        return;
    const Core::ConfReader *reader = m_source.confReader();
    if (!reader) {
        openFromProbeOutput(node);
        return;
    }
    m_reading = true;
    emit confStateChanged();
    Core::whenDone(reader->read(node), this,
                   [this](const Core::Expected<Core::ConfFiles> &files) { onFilesLoaded(files); });
}

void OpenedConf::reload()
{
    m_error.reset();
    read();
}

// A recording only has the probe's output, without passwords, so the file is read-only.
void OpenedConf::openFromProbeOutput(const Core::NodeName &node)
{
    const Core::ProbeId probe(isCorosync() ? QStringLiteral("corosync-conf")
                                           : QStringLiteral("clusterconf"));
    const Core::ProbeResult seen = m_source.evidence({node, probe, 0, 0});
    if (seen.output.isEmpty() || seen.exitCode != 0 || (m_open && seen.output == m_files.opened()))
        return;
    open({node, seen.output, {}, {}});
}

void OpenedConf::onFilesLoaded(const Core::Expected<Core::ConfFiles> &files)
{
    m_reading = false;
    m_error = files ? std::nullopt : std::optional(files.error());
    const bool ours = files && files->opened() == m_text; // the draft was activated
    if (files && (!m_open || !isChanged() || ours)) {
        open(*files);
    } else if (files && files->opened() != m_files.opened()) {
        m_theirs = *files;
        m_seenSum = Core::sha256Of(files->opened());
        emit concurrentChangeFound();
    }
    emit confStateChanged();
}

void OpenedConf::open(Core::ConfFiles files)
{
    const bool same = m_open && files.opened() == m_text;
    m_files = std::move(files);
    m_seenSum = Core::sha256Of(m_files.opened());
    readFiles();
    m_theirs.reset();
    m_open = true;
    m_readOnly = !m_source.confReader(); // a recording has no reader
    m_file = Core::ConfText::fromBytes(m_files.opened());
    emit opened(same);
}

// Parses on a worker thread, because a large text takes a while.
void OpenedConf::readFiles()
{
    m_contents.reset();
    Core::whenDone(
        QtFuture::makeReadyFuture(m_files).then(QThreadPool::globalInstance(), parseFileContents),
        this, [this, files = m_files](const Contents &contents) {
            if (files != m_files) // other files were opened meanwhile
                return;
            m_contents = contents;
            emit filesRead();
        });
}

// Parses each distinct text once; usually they are all identical.
OpenedConf::Contents OpenedConf::parseFileContents(const Core::ConfFiles &files)
{
    Contents contents;
    const QByteArray running = files.local.value_or(files.opened());
    QByteArrayList read;
    for (const auto &file : {files.committed, files.pending, files.local}) {
        if (!file || read.contains(*file))
            continue;
        read << *file;
        std::optional<quint32> version;
        if (Core::looksLikeCorosync(*file)) {
            version = Core::corosyncVersion(Core::CorosyncText(QString::fromUtf8(*file)));
        } else if (const auto document = Core::Document::fromBytes(*file)) {
            version = Core::configVersionOf(*document);
            if (*file == running)
                contents.running = std::make_shared<const Core::Document>(*document);
        }
        if (version && !contents.versions.contains(*version))
            contents.versions << *version;
    }
    return contents;
}

void OpenedConf::setText(const QString &text)
{
    m_file.text = text;
    m_text = m_file.bytes();
}

// Compares the checksum that the nodes report with that of the opened file.
void OpenedConf::compareWithCommitted()
{
    if (!m_source.confReader()) {
        openFromProbeOutput(nodeToQuery());
        return;
    }
    const auto machine = m_snapshot->machines.constFind(nodeToQuery());
    if (machine != m_snapshot->machines.cend() && machine->configFile.value
        && machine->configFile.value->sha256 != m_seenSum)
        read();
}

QList<quint32> OpenedConf::knownVersions() const
{
    QList<quint32> known = m_contents ? m_contents->versions : QList<quint32>();
    const quint32 seen = Core::highestVersionKnown(*m_snapshot);
    if (seen > 0 && !known.contains(seen))
        known.prepend(seen);
    return known;
}

quint32 OpenedConf::highestKnownVersion() const
{
    const QList<quint32> known = knownVersions();
    return known.isEmpty() ? 0 : *std::max_element(known.cbegin(), known.cend());
}

QString OpenedConf::stateText() const
{
    if (!m_open)
        return m_reading ? tr("reading from %1…").arg(nodeToQuery().text()) : tr("not read yet");
    const Core::Machine machine = m_snapshot->machines.value(m_files.node);
    const auto running
        = machine.quorum.value ? std::optional(machine.quorum.value->configVersion) : std::nullopt;
    const auto committed
        = machine.configuration.value ? machine.configuration.value->version : std::nullopt;
    QStringList parts;
    if (running)
        parts << tr("running: %1").arg(*running);
    // An older committed version is stale.
    if (committed && qint64(*committed) >= qint64(running.value_or(0)))
        parts << tr("committed: %1").arg(*committed);
    if (m_files.pending)
        parts << tr("another version is pending");
    parts << (isChanged() ? tr("changed, not activated")
                          : tr("same as on %1").arg(m_files.node.text()));
    return Words::joined(parts);
}

// The same context as the plan's checks use, so that both give the same results.
Core::LintContext OpenedConf::facts() const
{
    Core::LintContext facts = Core::lintFacts(*m_snapshot);
    // An unchanged file is already in use, so its version is not checked against the known ones.
    facts.knownVersions = isChanged() ? knownVersions() : QList<quint32>();
    if (isCorosync())
        facts.runningCorosync = m_files.local.value_or(m_files.opened());
    const Core::ConfReader *reader = m_source.confReader();
    if (reader && reader->differingCopy)
        facts.otherFile = reader->differingCopy(m_files.node);
    return facts;
}
} // namespace Gui
