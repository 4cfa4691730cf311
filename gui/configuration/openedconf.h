// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/conffiles.h"
#include "core/clusterconf/conftext.h"
#include "core/clusterconf/lint.h"
#include "gui/base/clustersource.h"

namespace Gui
{
// The cluster.conf or corosync.conf of one cluster: the file read from a node, and the user's
// draft. Main thread.
class OpenedConf : public QObject
{
    Q_OBJECT
public:
    // The source must outlive this object.
    OpenedConf(ClusterSource &source, QObject *parent);

    void follow(const Core::SnapshotPtr &snapshot, bool shouldRead); // reads the file if needed
    void read();
    void reload(); // keeps the draft, for comparison
    void open(Core::ConfFiles files);
    void setText(const QString &text); // the editor's text
    void setReadOnly() { m_readOnly = true; } // until another file is opened

    ClusterSource &source() const { return m_source; }
    const Core::ClusterSnapshot &snapshot() const { return *m_snapshot; }
    QString fileName() const; // such as "cluster.conf"; depends on the cluster type
    bool isCorosync() const { return fileName() == u"corosync.conf"; }
    bool isInPmxcfs() const; // the file is managed by Proxmox VE and shared by all nodes
    Core::NodeName nodeToQuery() const; // empty if no node can be queried

    const Core::ConfFiles &files() const { return m_files; }
    const std::optional<Core::ConfFiles> &theirs() const { return m_theirs; }
    const std::optional<Core::Error> &error() const { return m_error; } // from the last read
    const Core::ConfText &file() const { return m_file; } // with its encoding
    const QByteArray &text() const { return m_text; } // the same text, encoded
    std::shared_ptr<const Core::Document> running() const // null if not read or not well-formed
    {
        return m_contents ? m_contents->running : nullptr;
    }
    bool isOpen() const { return m_open; }
    // Returns true once running() and the versions are available.
    bool areFilesRead() const { return m_contents.has_value(); }
    bool isReadOnly() const { return m_readOnly; }
    bool isChanged() const { return !m_readOnly && m_text != m_files.opened(); }

    QString stateText() const; // the running and committed versions, and the draft's state
    QList<quint32> knownVersions() const;
    quint32 highestKnownVersion() const; // 0 if no version is known
    Core::LintContext facts() const; // from the current snapshot

signals:
    // Emitted when files() has changed. `same` is true if the text is unchanged.
    void opened(bool same);
    void filesRead(); // follows opened() shortly
    void concurrentChangeFound();
    void confStateChanged(); // emitted when any of the state above changes

private:
    struct Contents { // parsed from all files
        QList<quint32> versions; // config_version of each
        std::shared_ptr<const Core::Document> running;
    };
    static Contents parseFileContents(const Core::ConfFiles &files); // any thread

    void openFromProbeOutput(const Core::NodeName &node);
    void onFilesLoaded(const Core::Expected<Core::ConfFiles> &files);
    void readFiles();
    void compareWithCommitted();

    ClusterSource &m_source;
    Core::SnapshotPtr m_snapshot;
    Core::ConfFiles m_files;
    QByteArray m_seenSum; // SHA-256 of the newest file that was read
    std::optional<Contents> m_contents; // parsed from m_files; unset during parsing
    std::optional<Core::ConfFiles> m_theirs; // changed concurrently by another user
    std::optional<Core::Error> m_error;
    Core::ConfText m_file;
    QByteArray m_text;
    bool m_open = false;
    bool m_reading = false;
    bool m_readOnly = false;
};
} // namespace Gui
